// Horizon: settings that end in "Something went wrong" or in a log-in that is refused.
import type { Signature } from '../signature.ts';

const signatures: readonly Signature[] = [
  {
    id: 'horizon.origin-refused',
    severity: 'warning',
    layer: 'service',
    title: 'Horizon takes its own form for a forged one',
    pattern: /(?:Origin|Referer) checking failed - (?<origin>https?:\/\/\S+) does not match any trusted origins/,
    hints: ['does not match any trusted origins'],
    says: 'Horizon does not trust forms from {origin}',
    symptom: 'The log-in page is shown; sending it ends with 403, "CSRF verification failed".',
    meaning:
      'A proxy ends TLS or changes name or port, so Horizon believes it has another address than the browser uses. Django 4 compares the scheme too.',
    now: [
      'local_settings.py: `CSRF_TRUSTED_ORIGINS = ["https://NAME"]` (before Django 4 without the scheme)',
      '`SECURE_PROXY_SSL_HEADER = ("HTTP_X_FORWARDED_PROTO", "https")` if the proxy always sets that header; restart the web server',
    ],
    prevent: 'The proxy passes on Host and sets X-Forwarded-Proto.',
    source: 'Django: django/middleware/csrf.py',
  },
  {
    id: 'horizon.cache-backend-gone',
    severity: 'critical',
    layer: 'service',
    title: 'The cache that Horizon is told to use is not in this Django',
    pattern: /Could not find backend '(?<backend>django[\w.]+Cache)'/,
    hints: ["Could not find backend 'django"],
    says: 'Django has no {backend}',
    symptom: 'Every page ends with 500, after an upgrade or after following an older guide.',
    meaning: 'Django 4.1 dropped `MemcachedCache`; `PyMemcacheCache` takes its place and exists from 3.2 on.',
    now: [
      '`BACKEND` in `CACHES` of local_settings.py: `django.core.cache.backends.memcached.PyMemcacheCache`',
      'Install python3-pymemcache; restart the web server',
    ],
    prevent: 'Keep own settings in local_settings.d, and read them over at each upgrade.',
    source: 'Django: django/core/cache/__init__.py',
  },
  {
    id: 'horizon.default-role-missing',
    severity: 'warning',
    layer: 'service',
    title: 'The default role of Horizon is not in Keystone',
    pattern: /Could not find default role \\?"(?<role>[^"\\]+)\\?" in Keystone/,
    hints: ['Could not find default role'],
    says: 'Keystone has no role {role}',
    symptom: 'Creating a project or changing its members fails in Horizon; the command line works.',
    meaning:
      '`OPENSTACK_KEYSTONE_DEFAULT_ROLE` says `user` or `_member_`, as older guides do; Keystone makes `member`.',
    now: [
      '`openstack role list`; in local_settings.py `OPENSTACK_KEYSTONE_DEFAULT_ROLE = "member"`; restart the web server',
    ],
    prevent: 'Use the roles that Keystone makes.',
    source: 'horizon: openstack_dashboard/dashboards/identity/projects/workflows.py',
  },
  {
    id: 'horizon.service-not-in-catalog',
    severity: 'warning',
    layer: 'service',
    title: 'Horizon misses a service in the catalog',
    pattern: /Invalid service catalog(?: service)?: (?<service>[\w-]+)/,
    hints: ['Invalid service catalog'],
    says: 'Horizon finds no endpoint for {service}',
    symptom: '"Something went wrong" after the log-in, or panels that cannot retrieve anything.',
    meaning:
      'The service has no endpoint in the chosen region with the interface that `OPENSTACK_ENDPOINT_TYPE` names; it was made with a wrong type; or it is not installed yet.',
    now: [
      '`openstack catalog list`: type, region and interface, letter by letter',
      '`openstack endpoint create --region REGION SERVICE INTERFACE URL`; then log out and in, the session keeps the old catalog',
    ],
    prevent: 'The same interfaces and the same region for all services.',
    source: 'horizon: horizon/exceptions.py',
  },
  {
    id: 'horizon.key-file-open',
    severity: 'critical',
    layer: 'service',
    title: 'The file with the secret key of Horizon has a wrong mode',
    pattern: /Insecure permissions on key file (?<file>[^\s,]+)/,
    hints: ['Insecure permissions on key file'],
    says: '{file} must have mode 0600',
    symptom: 'Every page ends with 500.',
    meaning:
      'Horizon takes no other mode than 0600. Mostly a `chmod -R` that was meant to cure another error changed it.',
    now: [
      '`chmod 600 FILE`; `chown USER FILE` with the user of WSGIDaemonProcess (horizon or apache); restart the web server',
    ],
    prevent: 'Run manage.py as that user, or set `SECRET_KEY` in the settings.',
    source: 'horizon: horizon/utils/secret_key.py',
  },
];

export default signatures;
