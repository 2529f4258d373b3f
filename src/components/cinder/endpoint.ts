// Cinder's API behind the balancers. The catalogue names it as clients of 2025.1 look for it: `volumev3`.
import { wsgiEndpoint } from '../oslo/wsgi-api.ts';

export const API = 'cinder-api';

export const endpoint = wsgiEndpoint(API, {
  name: 'cinder',
  serviceType: 'volumev3',
  serviceName: 'cinderv3',
  port: 8776,
  path: '/v3',
  authenticatedPath: '/types?limit=1',
});
