// What clients of the console's API rely on, a line each: every route with its role, and the keys it takes and answers.
import { z } from 'zod';
import type { Route } from '../../src/server/route.ts';
import { schemaSurface } from './surface.ts';

export function routeSurface(routes: readonly Route[]): readonly string[] {
  return routes
    .flatMap((route) => {
      const name = `${route.method} ${route.path}`;
      const schemas = 'events' in route ? route.events : { input: route.input, answer: route.answer };
      const keys = Object.entries(schemas).flatMap(([part, schema]) =>
        schemaSurface(z.toJSONSchema(schema, { io: 'input', unrepresentable: 'any' }), part),
      );
      return [`${name} for ${route.role}`, ...keys.map((key) => `${name} ${key}`)];
    })
    .toSorted();
}
