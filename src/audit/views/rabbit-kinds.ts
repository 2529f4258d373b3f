// The numbers and words that a setting of rabbitmq.conf takes.
import { RABBITMQ_KINDS } from '../releases/tables.ts';

/** Kinds and words, joined by |: `positive|infinity`. `natural` begins at 0, `positive` at 1. */
export function kindsOfSetting(key: string): string | undefined {
  const dot = key.lastIndexOf('.');
  return RABBITMQ_KINDS.find(dot < 0 ? '-' : key.slice(0, dot), key.slice(dot + 1))?.values;
}
