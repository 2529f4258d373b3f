// Who logs in with which password, over all files of services: Keystone's users, those of RabbitMQ and of the databases.
import type { Option } from '../../formats/document.ts';
import { flatMapped } from '../../lib/flat-mapped.ts';
import type { AuditFile, Estate } from '../estate.ts';
import { iniOption } from '../estate.ts';

export interface LogIn {
  readonly file: AuditFile<'oslo'>;
  /** Where the password stands. */
  readonly option: Option;
  /** `Keystone`, `RabbitMQ`, `the database`. */
  readonly where: string;
  readonly user: string;
  readonly password: string;
}

/** User and password by the names that services gave them, the oldest last. */
const PAIRS = [
  ['username', 'password'],
  ['admin_user', 'admin_password'],
  ['admin_username', 'admin_password'],
  ['nova_admin_username', 'nova_admin_password'],
  ['neutron_admin_username', 'neutron_admin_password'],
  ['quantum_admin_username', 'quantum_admin_password'],
] as const;
/** Other things have a user and a password too: boards, arrays, directories. */
const KEYSTONE =
  /^(?:auth_url|auth_uri|auth_host|identity_uri|www_authenticate_uri|auth_type|auth_plugin|(?:admin_|nova_admin_|neutron_admin_)?(?:tenant|project)_(?:name|id)|admin_tenant_name)$/;
/** What is put in place later, or was hidden before the file was handed on. */
const NO_PASSWORD = /^$|[$%{<]|^\*+$|^x{3,}$|^(?:secret|password|pass|redacted|hidden|masked|.*_(?:PASS|DBPASS))$/i;

export function logIns(estate: Estate): readonly LogIn[] {
  return estate.view(allLogIns);
}

function allLogIns(estate: Estate): readonly LogIn[] {
  return estate
    .of('oslo')
    .flatMap((file) => [...ofKeystone(file), ...ofUrls(file), ...ofOldBroker(file)])
    .filter(({ user, password }) => user !== '' && !NO_PASSWORD.test(password) && !/[$%{<]/.test(user));
}

function ofKeystone(file: AuditFile<'oslo'>): readonly LogIn[] {
  return file.document.sections.flatMap(({ name, options }) => {
    if (!options.some(({ key }) => KEYSTONE.test(key))) return [];
    return PAIRS.flatMap(([userKey, passwordKey]) => {
      const user = iniOption(file.document, name, userKey);
      const option = iniOption(file.document, name, passwordKey);
      return user === undefined || option === undefined ? [] : [{ file, option, where: 'Keystone', user: user.value, password: option.value }]; // prettier-ignore
    });
  });
}

function ofUrls(file: AuditFile<'oslo'>): readonly LogIn[] {
  return file.document.sections.flatMap(({ options }) =>
    flatMapped(options, (option) => {
      const found = /^(?<scheme>rabbit|mysql)(?:\+\w+)?:\/\/(?<user>[^:@/]+):(?<password>[^@/]*)@/.exec(option.value)?.groups; // prettier-ignore
      if (found === undefined) return [];
      const { scheme, user = '', password = '' } = found;
      return [{ file, option, where: scheme === 'rabbit' ? 'RabbitMQ' : 'the database', user, password }];
    }),
  );
}

function ofOldBroker(file: AuditFile<'oslo'>): readonly LogIn[] {
  return ['DEFAULT', 'oslo_messaging_rabbit'].flatMap((section) => {
    const user = iniOption(file.document, section, 'rabbit_userid');
    const option = iniOption(file.document, section, 'rabbit_password');
    return user === undefined || option === undefined ? [] : [{ file, option, where: 'RabbitMQ', user: user.value, password: option.value }]; // prettier-ignore
  });
}
