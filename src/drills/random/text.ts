// The wording of a random drill, shared by progress lines, the summary and the HTML report. Pure.
import { listed } from '../../lib/text.ts';
import type {
  FaultRecord,
  InvariantResult,
  PowerEvent,
  RandomDrillReport,
  RandomFault,
  ScheduledFault,
} from '../../model/random-drill.ts';

export const INVARIANT_TITLES: Readonly<Record<InvariantResult['name'], string>> = {
  'no-write-lost': 'No acknowledged write lost',
  'no-instance-twice': 'No instance runs twice',
  'no-healthy-host-fenced': 'No healthy host fenced',
  'recovers-unattended': 'Healthy again unattended',
};

export function summaryText({ invariants, verdict, reason, command }: RandomDrillReport): string {
  const lines = invariants.map(
    ({ name, status, detail }) => `${status.replace('-', ' ').padEnd(15)} ${INVARIANT_TITLES[name]}: ${detail}`,
  );
  return [...lines, `${verdict}: ${reason}`, `replay: ${command}`, ''].join('\n');
}

export function faultText({
  fault,
  seconds,
  outcome = 'injected',
  detail = '',
}: ScheduledFault & Partial<FaultRecord>): string {
  const text = `${fault.host}: ${actionOf(fault)}${seconds === 0 ? '' : ` for ${seconds} s`}`;
  return outcome === 'injected' ? text : `${text} (${outcome}: ${detail})`;
}

export function powerText({ host, action, by, wasOn }: PowerEvent): string {
  if (action === 'self-reset') return `${host}: went down without a BMC command`;
  return `${host}: BMC command "${action}" from ${by}${wasOn || action === 'on' ? '' : ' while off'}`;
}

/** `12:05`: minutes and seconds since the drill began. */
export function clockText(seconds: number): string {
  return `${Math.floor(seconds / 60)}:${String(Math.floor(seconds % 60)).padStart(2, '0')}`;
}

export function messageOf(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}

function actionOf(fault: RandomFault): string {
  switch (fault.kind) {
    case 'host-power-off':
      return 'power off';
    case 'bmc-down':
      return 'BMC unreachable';
    case 'memory-pressure':
      return 'memory filled';
    case 'nic-cut':
      return `${fault.network} link cut`;
    case 'partition-one-way':
      return `packets ${fault.drops === 'inbound' ? 'from' : 'to'} ${listed(fault.peers)} dropped`;
    case 'process-killed':
      return `${fault.unit} killed`;
    case 'unit-frozen':
      return `${fault.unit} frozen`;
    case 'unit-starved':
      return `${fault.unit} denied more memory`;
  }
}
