// What a team forgets: certificates, backups, drills, room for the next failure.
import { acmeVips } from '../../../model/acme.ts';
import type { Done } from '../../../model/done.ts';
import type { Alert, Alerts } from './alert.ts';

const DAY = 86_400;
/** An apply renews what has less than 90 left: by now nobody has applied for two months. */
const CERTIFICATE_DAYS = 21;

export const care: Alerts = ({ cluster }) => {
  const byAcme = acmeVips(cluster).map(({ name }) => name);
  return [
    certificateEnds(byAcme),
    ...(byAcme.length > 0 ? [NOT_RENEWED] : []),
    ...FORGOTTEN,
    ...('instance-ha' in cluster.services ? [NO_ROOM] : []),
  ];
};

/** Not those by ACME, whose renewal may be due later than this would fire. */
function certificateEnds(byAcme: readonly string[]): Alert {
  const others = byAcme.length === 0 ? '' : `{file!~"haproxy-(${byAcme.join('|')})[.]pem"}`;
  return {
    name: 'CertificateEnds',
    severity: 'critical',
    expr: `(hastack_certificate_end_seconds${others} - time()) / ${DAY} < ${CERTIFICATE_DAYS}`,
    lasts: '15s',
    summary: 'the certificate {{ $labels.file }} on {{ $labels.host }} expires in {{ $value | humanize }} days',
    users: 'No impact yet. Once it expires, TLS connections fail.',
    remedy:
      'hastack rotate renews it without downtime. If it is your own certificate, replace the file and run hastack apply.',
    firedBy: 'lab shell ctl3 -- put a certificate for two days into /etc/hastack/tls',
  };
}

const NOT_RENEWED: Alert = {
  name: 'CertificateNotRenewed',
  severity: 'critical',
  expr: 'time() > hastack_acme_overdue_seconds',
  lasts: '3m',
  summary: 'the ACME certificate of {{ $labels.name }} on {{ $labels.host }} is missing, or its renewal is overdue',
  users: 'No impact while the old one is valid. Without one, browsers warn of an unknown CA.',
  remedy: 'hastack status shows why the order failed.',
  firedBy: 'an ACME server that is down',
};

const NO_ROOM: Alert = {
  name: 'NoRoom',
  severity: 'warning',
  expr: 'max by (compute) (hastack_instances_without_room) > 0',
  lasts: '1m',
  summary: 'if {{ $labels.compute }} fails, there is no failover capacity for {{ $value }} of its instances',
  users: 'No impact yet.',
  remedy: 'Add a compute host, or remove instances. hastack simulate says how many hosts may fail.',
  firedBy: 'on two compute hosts, two instances that take half of the memory of one each',
};

const FORGOTTEN: readonly Alert[] = [
  tooOld('backup', {
    name: 'BackupOld',
    hours: 26,
    summary: 'the last backup is {{ $value | humanizeDuration }} old',
    users: 'No impact. If the database is lost, so are all changes since that backup.',
    remedy: 'hastack backup --to /srv/backups, from cron.',
  }),
  tooOld('restore', {
    name: 'RestoreUnproven',
    hours: 35 * 24,
    summary: 'no restore has been tested for {{ $value | humanizeDuration }}',
    users: 'No impact. A broken backup would go unnoticed until it is needed.',
    remedy: 'hastack backup --verify restores one beside the database and compares it.',
  }),
  tooOld('drill', {
    name: 'DrillOld',
    hours: 100 * 24,
    summary: 'the last drill was {{ $value | humanizeDuration }} ago',
    users: 'No impact. Changes since then may have broken failover.',
    remedy: 'hastack drill',
  }),
];

interface TooOld extends Pick<Alert, 'name' | 'summary' | 'users' | 'remedy'> {
  readonly hours: number;
}

/** Hosts that were added later have no marks: the newest of all counts, or how long the cluster has been watched. */
function tooOld(what: Done, { hours, ...alert }: TooOld): Alert {
  const last = `(max(hastack_done_seconds{what="${what}"}) or min(hastack_done_seconds{what="watched"}))`;
  return {
    ...alert,
    severity: 'warning',
    expr: `time() - ${last} > ${hours * 3600}`,
    lasts: '15s',
    firedBy: `lab shell ctl1 -- touch -d "1 year ago" /var/lib/hastack/done/*, on every controller`,
  };
}
