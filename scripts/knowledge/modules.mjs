// Turns the parsed files of knowledge/ into JavaScript modules. Their types are in knowledge/types.
import { basename } from 'node:path';

import { OPTION_FILE } from './schema.mjs';
import { compileSignatures } from './signatures.mjs';
import { validated } from './source.mjs';

/** The text of each module by its file name. */
export function modulesOf(signatureSources, optionSources) {
  const { signatures, samples, shared } = compileSignatures(signatureSources);
  return {
    'signatures.js': `export const SIGNATURES = [\n${signatures.map(literal).join(',\n')}];\n`,
    'samples.js': jsonModule('SAMPLES', samples),
    'shared.js': jsonModule('SHARED', shared),
    'options.js': jsonModule('OPTIONS', optionTables(optionSources)),
  };
}

function optionTables(sources) {
  const all = {};
  for (const source of sources) {
    for (const [kind, tables] of Object.entries(validated(OPTION_FILE, source.data, { source, keys: [] }))) {
      all[kind] ??= {};
      for (const [name, table] of Object.entries(tables))
        all[kind][`${basename(source.path, '.yaml')}.${name}`] = table;
    }
  }
  return all;
}

function jsonModule(name, value) {
  return `export const ${name} = JSON.parse(${JSON.stringify(JSON.stringify(value))});\n`;
}

/** Like JSON, with regular expressions as values of objects. */
function literal(value) {
  if (value instanceof RegExp) return String(value);
  if (typeof value !== 'object' || Array.isArray(value)) return JSON.stringify(value);
  const members = Object.entries(value).map(([key, each]) => `${key}:${literal(each)}`);
  return `{${members.join(',')}}`;
}
