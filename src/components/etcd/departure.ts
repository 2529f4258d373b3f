// A stopped member is removed from etcd, which lowers the majority that the others need.
// Manual: https://etcd.io/docs/v3.5/op-guide/runtime-configuration/#remove-a-member
import type { ClusterContext } from '../../model/component.ts';
import type { Hosted } from '../../model/guard.ts';
import type { Departure, Leaving } from '../../model/departure.ts';
import { sh } from '../../remote/shell.ts';
import { DONE, asking, next } from '../shared/departure.ts';
import { CA_FILE, CERTIFICATE_FILE, KEY_FILE, peerUrl } from './config.ts';

/** Asks the member on this host. */
const ETCDCTL = sh`timeout 20 etcdctl --cacert ${CA_FILE} --cert ${CERTIFICATE_FILE} --key ${KEY_FILE} --endpoints "$(. /etc/default/etcd; echo "$ETCD_ADVERTISE_CLIENT_URLS")"`;

export const ETCD_SEATS: Hosted = {
  noun: 'etcd member',
  count: `members=$(${ETCDCTL} member list) && printf '%s\\n' "$members" | awk -F', ' '{ print $3, 1 }'`,
  fix: (host) => `run \`hastack host remove ${host}\``,
};

export function etcdDeparture(ctx: ClusterContext, { host, staying: [on] }: Leaving): Departure {
  const work = asking({
    id: 'etcd',
    on,
    read: `${ETCDCTL} member list`,
    decide: (output) => {
      // `ID, started, NAME, PEER URL, CLIENT URL, false`. A member that never started has no name.
      const members = output.split('\n').map((line) => line.split(', '));
      const [id] = members.find((fields) => fields[3] === peerUrl(ctx, host)) ?? [];
      if (id === undefined) return DONE;
      // Refused until this member has been connected to a majority for 5 s.
      const remove = `${ETCDCTL} ${sh`member remove ${id}`}`;
      const script = { text: `${remove} || { sleep 6; ${remove}; }`, timeout: 60 };
      return next({ host: on, does: `remove the member on ${host} from etcd`, script });
    },
  });
  return { tasks: [{ stage: 'leave', does: 'leave the quorum of etcd', work }] };
}
