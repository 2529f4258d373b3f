// What a rule has found, as reports tell it. A message may quote a damaged line: it is masked. Pure.
import { sha256Hex } from '../lib/hash.ts';
import { masked } from '../lib/mask.ts';
import type { Position } from '../model/error.ts';
import type { Finding, Severity } from '../model/finding.ts';
import { UNTESTED, destructiveMark } from '../model/remedy.ts';
import { lineOf } from './estate.ts';
import type { AuditFile, Estate } from './estate.ts';
import type { Effect, Hit, Patch, Rule } from './rule.ts';

export interface AuditFinding extends Finding {
  readonly effect: Effect;
  readonly title: string;
  /** What the remediation puts at risk. */
  readonly destructive?: string;
  /** The exact lines to write; `remediation` starts with them, after the mark of a destructive one. */
  readonly write?: string;
  readonly patch?: Patch;
  /** Stays the same when lines move: what baselines are made of. */
  readonly fingerprint: string;
}

export interface Found {
  readonly hit: Hit;
  readonly estate: Estate;
  readonly file: AuditFile | undefined;
}

/** A class, since a getter of its own would make each of many findings slow and large. */
export class RuleFinding implements AuditFinding {
  readonly rule: string;
  readonly severity: Severity;
  readonly impact: string;
  readonly source: string;
  readonly effect: Effect;
  readonly title: string;
  readonly at: Position;
  readonly remediation: string;
  readonly remedyStatus: string = UNTESTED;
  declare readonly destructive?: string;
  declare readonly host?: string;
  declare readonly write?: string;
  declare readonly patch?: Patch;
  readonly #file: AuditFile | undefined;
  readonly #unmasked: string;

  constructor(rule: Rule, { file, hit: { at, host, message, write, patch } }: Found, severity: Severity) {
    this.rule = rule.id;
    this.severity = severity;
    this.impact = `${rule.letter}: ${rule.explanation}`;
    this.source = rule.source ?? 'judgement only: no source or drill proves it yet';
    this.effect = rule.effect;
    this.title = rule.title;
    this.#unmasked = message;
    this.at = file?.within === undefined ? at : { ...at, file: file.within };
    this.remediation = destructiveMark(rule) + remediationOf(rule, write);
    if (rule.destructive !== undefined) this.destructive = rule.destructive;
    this.#file = file;
    if (host !== undefined) this.host = host;
    if (write !== undefined) this.write = write;
    if (patch !== undefined && (file === undefined || takesPatch(file, patch)))
      this.patch = file?.view(isOfWindows) === true ? withReturns(patch) : patch;
  }

  /** Of thousands that are alike, a terminal shows few. */
  get message(): string {
    return masked(this.#unmasked);
  }

  /** The line's text, not its number; hashed, since it may hold a password. Made when asked for: few ask. */
  get fingerprint(): string {
    const { rule, at, host = '' } = this;
    const line = this.#file === undefined || at.line === undefined ? '' : lineOf(this.#file, at.line).trim();
    return sha256Hex(`${rule}\0${this.#file?.name ?? at.file}\0${host}\0${line}`).slice(0, 32);
  }

  toJSON(): object {
    return Object.assign({}, this, { message: this.message, fingerprint: this.fingerprint });
  }
}

/** Its line stands in the file as the rule has seen it. */
function takesPatch({ margin, within, isTemplate }: AuditFile, { before }: Patch): boolean {
  return margin === 0 && within === undefined && !(isTemplate && before.includes('${'));
}

/** Asked once for each file, not for each of its findings. */
function isOfWindows({ text }: AuditFile): boolean {
  return text.includes('\r\n');
}

/** A file of Windows: its lines end with a carriage return, which rules do not see and `patch` compares. */
function withReturns(patch: Patch): Patch {
  const after = patch.after.split('\n').map((line) => `${line}\r`).join('\n'); // prettier-ignore
  return { ...patch, before: patch.insert === true ? '' : `${patch.before}\r`, after };
}

/** The exact lines first, and what the rule advises when that says more. */
function remediationOf({ remediation }: Rule, write: string | undefined): string {
  if (write === undefined) return remediation;
  return remediation === `Write \`${write}\`.` ? write : `${write}\n(${remediation})`;
}
