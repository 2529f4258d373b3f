// Resolves and validates the parsed files of knowledge/signatures. The format is described in knowledge/README.md.
import { basename, dirname } from 'node:path';

import { SIGNATURE, SIGNATURE_FILE } from './schema.mjs';
import { below, errorAt, validated } from './source.mjs';

const REFERENCE = /<<([a-z]+\.[a-z-]+)>>/g;

/** The signatures in the order of their files, their samples by file, and the shared values by name. */
export function compileSignatures(sources) {
  const files = sources.map((source) => ({ source, ...validated(SIGNATURE_FILE, source.data, { source, keys: [] }) }));
  const shared = sharedValues(files);
  const entries = entriesById(files);
  const signatures = [];
  const samples = {};
  for (const entry of entries.values()) {
    const { matches, nearMisses, ...signature } = validated(SIGNATURE, resolved(entry, entries, shared), entry.place);
    checkNames(signature, entries, entry.place);
    signatures.push(signature);
    (samples[entry.place.source.path] ??= []).push({ id: signature.id, matches, nearMisses });
  }
  return { signatures, samples, shared };
}

function sharedValues(files) {
  const values = {};
  const places = new Map();
  for (const { source, shared } of files) {
    for (const [key, value] of Object.entries(shared)) {
      const name = `${basename(dirname(source.path))}.${key}`;
      const place = { source, keys: ['shared', key] };
      if (name in values) throw errorAt(place, `${name} is declared twice; rename one`);
      values[name] = value;
      places.set(name, place);
    }
  }
  // Texts first, in the order of their declaration: lists of steps may use texts of any file.
  const isList = ([name]) => Number(Array.isArray(values[name]));
  const done = {};
  for (const [name, place] of [...places].toSorted((a, b) => isList(a) - isList(b)))
    done[name] = expanded(values[name], done, place);
  return done;
}

function entriesById(files) {
  const entries = new Map();
  for (const { source, defaults, signatures } of files) {
    for (const [index, fields] of signatures.entries()) {
      const place = { source, keys: ['signatures', index] };
      const other = entries.get(fields.id)?.place.source.path;
      if (other !== undefined) throw errorAt(below(place, 'id'), `${fields.id} is also in ${other}; rename one`);
      entries.set(fields.id, { place, fields: { ...defaults, ...fields } });
    }
  }
  return entries;
}

/** Samples are literal: they are neither expanded nor inherited. Nor is `tested` inherited. */
function resolved({ place, fields }, entries, shared) {
  const { extends: baseId, matches, nearMisses, ...own } = fields;
  if (baseId === undefined) return { ...expanded(own, shared, place), matches, nearMisses };
  const entry = entries.get(baseId);
  if (entry === undefined || 'extends' in entry.fields)
    throw errorAt(below(place, 'extends'), 'name a signature that exists and extends no other');
  const { tested: _, ...base } = resolved(entry, entries, shared);
  const values = { ...shared, 'base.pattern': validated(SIGNATURE, base, entry.place).pattern.source };
  return { ...base, ...expanded(own, values, place), matches, nearMisses };
}

function expanded(value, shared, place) {
  if (typeof value === 'string') return expandedText(value, shared, place);
  if (typeof value !== 'object' || value === null) return value;
  const inner = (each, key) => expanded(each, shared, below(place, key));
  if (Array.isArray(value)) return value.flatMap(inner);
  return Object.fromEntries(Object.entries(value).map(([key, each]) => [key, inner(each, key)]));
}

function expandedText(text, shared, place) {
  const whole = shared[/^<<(.+)>>$/.exec(text)?.[1]];
  if (Array.isArray(whole)) return whole;
  return text.replaceAll(REFERENCE, (reference, name) => {
    if (typeof shared[name] === 'string') return shared[name];
    const fix = name in shared ? 'is a list; write it as an item of its own' : 'is unknown; declare it under `shared`';
    throw errorAt(place, `${reference} ${fix}`);
  });
}

function checkNames({ instead = [], says, pattern, general }, entries, place) {
  const unknown = instead.find((id) => !entries.has(id));
  if (unknown !== undefined) throw errorAt(below(place, 'instead'), `no signature has the id ${unknown}`);
  const groups = [...pattern.source.matchAll(/\(\?<(\w+)>/g)].map(([, group]) => group);
  // The engine supplies these for derived and general signatures.
  if (pattern.source === '(?!)') groups.push('seconds', 'router', 'hosts');
  if (general !== undefined) groups.push('program');
  for (const [, group] of says.matchAll(/\{(\w+)\}/g)) {
    if (!groups.includes(group)) throw errorAt(below(place, 'says'), `the pattern has no group (?<${group}>…)`);
  }
}
