// What a signature says about itself: for `--explain` and for its page in docs/reference/signatures. Pure.
import { remedyStatus } from '../model/remedy.ts';
import { LAYERS } from './signature.ts';
import type { Signature } from './signature.ts';

export function signaturePage(signature: Signature): string {
  const { audit = [], hastack, atLeast } = signature;
  const looksLike =
    signature.derived === undefined
      ? [`    ${signature.pattern.source}`]
      : ['Found by following boots, times and states through the logs, not by one line.'];
  return [
    `# ${signature.id}: ${signature.title}`,
    '',
    `Severity: ${signature.noise === true ? 'none, it is counted as noise' : signature.severity} · ${LAYERS[signature.layer]}${atLeast === undefined ? '' : ` · reported from ${atLeast} lines in a row`}`,
    '',
    '## What users see',
    '',
    signature.symptom,
    '',
    '## What it means',
    '',
    signature.meaning,
    '',
    '## What to do now',
    '',
    `Remedy: ${remedyStatus(signature)}.`,
    '',
    ...signature.now.map((step, index) => `${index + 1}. ${step}`),
    '',
    '## So that it does not come back',
    '',
    signature.prevent,
    '',
    ...(audit.length === 0
      ? []
      : [`Rules of \`hastack audit\` about it: ${audit.map((id) => `[${id}](../rules/${id}.md)`).join(', ')}`, '']),
    ...(hastack === undefined ? [] : [`With hastack: \`${hastack}\``, '']),
    '## How it looks in a log',
    '',
    ...looksLike,
    '',
    ...endLines(signature),
    '## Source',
    '',
    signature.source,
    '',
  ].join('\n');
}

function endLines({ ends }: Signature): readonly string[] {
  if (ends === undefined) return [];
  if (ends === 'never') return ['It stays critical, whatever is restarted.', ''];
  if (ends === 'silence') return ['It is over when its log has gone on without it for an hour.', ''];
  return [
    `It is over after${ends.optional === true ? ' a start of its program, or after' : ''}:`,
    '',
    `    ${ends.pattern.source}`,
    '',
  ];
}

export function signaturesIndex(signatures: readonly Signature[]): string {
  const rows = signatures.map(
    ({ id, severity, noise, title }) => `| [${id}](${id}.md) | ${noise === true ? 'noise' : severity} | ${title} |`,
  );
  return [
    '# Signatures of `hastack doctor`',
    '',
    '| signature | severity | what it is |',
    '| --- | --- | --- |',
    ...rows,
    '',
  ].join('\n');
}
