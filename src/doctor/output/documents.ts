// A diagnosis for other programs: JSON and SARIF. Pure.
import { sha256Hex } from '../../lib/hash.ts';
import { sarifDocument } from '../../lib/sarif.ts';
import { remedyStatus } from '../../model/remedy.ts';
import type { DoctorReport } from '../diagnose.ts';
import { isoTime } from '../diagnose.ts';
import { sentence } from '../sentence.ts';
import { severityOf } from '../episodes.ts';
import type { Episode } from '../episodes.ts';
import type { Incident } from '../incidents.ts';
import type { Signature } from '../signature.ts';
import { liveFinding } from './live.ts';

/** The keys are a contract: see schema.ts. */
export function jsonText(report: DoctorReport): string {
  const { health, findings, undecided, unexplained, noise, files, configuration } = report;
  const incidents = report.incidents.map(incidentJson);
  const similar = report.similar.map(({ id, title, meaning }) => ({ rule: id, title, meaning }));
  const remarks = { guesses: report.alike.map(eventJson), similar, harmless: report.suspected.map(eventJson) };
  const whole = { health, findings, undecided, incidents, unexplained, ...remarks, noise, configuration, files };
  return `${JSON.stringify(whole, null, 2)}\n`;
}

function incidentJson({ id, severity, over, first, last, times, cause, story }: Incident) {
  return {
    id,
    severity,
    over: over === undefined ? null : { since: isoTime(over.time), by: over.by },
    first: first === undefined ? null : isoTime(first),
    last: last === undefined ? null : isoTime(last),
    times: times.map(isoTime),
    cause: eventJson(cause),
    story: story.map(eventJson),
  };
}

function eventJson(episode: Episode) {
  const { signature, host, first, last, count, evidence } = episode;
  const [line] = evidence;
  return {
    rule: signature.id,
    severity: severityOf(episode),
    host: host ?? null,
    first: first === undefined ? null : isoTime(first),
    last: last === undefined ? null : isoTime(last),
    count,
    says: sentence(episode),
    at: line === undefined ? null : { file: line.file, line: line.line },
  };
}

export function sarifText(report: DoctorReport, signatures: readonly Signature[], version: string): string {
  const rules = signatures.map(({ id, title, meaning, now, severity, ...rest }) => ({
    id,
    title,
    explanation: meaning,
    remediation: [...now, `Remedy: ${remedyStatus(rest)}`].join('\n'),
    severity,
  }));
  const live = (report.health?.problems ?? []).map((problem) => ({ ...liveFinding(problem), hosts: problem.hosts }));
  const results = [...live, ...report.findings].map((finding) => ({
    finding,
    fingerprint: sha256Hex([finding.rule, finding.at.file, ...finding.hosts].join('\0')).slice(0, 32),
  }));
  return sarifDocument({ rules, results, version });
}
