// What `hastack init` prints after it has written a spec: the next steps, and what is still off.
import { indent, table } from '../lib/text.ts';
import { isThere } from '../spec/wizard/addresses.ts';
import { backupFiles } from '../spec/wizard/backup-text.ts';
import { MAIL_PASSWORD_FILE, hasBmcs } from '../spec/wizard/protection-questions.ts';
import type { Given } from '../spec/wizard/question.ts';
import type { Gap } from '../spec/wizard/still-off.ts';

/** `file` is quoted for a shell. */
export function nextText(given: Given, file: string): string {
  const steps = [
    ...(isThere(given.mailUser)
      ? [[`create ${MAIL_PASSWORD_FILE}`, 'beside the spec, with the SMTP password and mode 600']]
      : []),
    ...backupFiles(given).map(({ name, holds }) => [`create ${name}`, `beside the spec, mode 600: ${holds}`]),
    [`hastack check ${file}`, 'validates the spec'],
    [`hastack rehearse ${file}`, 'deploys it to twins on this machine and tests failover'],
    ...(hasBmcs(given) ? [[`hastack state bmc ${file}`, 'asks for the BMC password']] : []),
    [`hastack check --hosts ${file}`, 'checks the servers, read-only'],
  ];
  return `the cloud has no image yet: uncomment images under cloud after the rehearsal\nnext:\n${indent(table(steps))}\n`;
}

export function offText(gaps: readonly Gap[]): string {
  const lines = gaps.flatMap(({ message, impact, remediation }) => [message, indent(impact), indent(remediation)]);
  return `still off:\n${indent(lines.join('\n'))}\n`;
}
