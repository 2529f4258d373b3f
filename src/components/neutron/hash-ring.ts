// A hash ring assigns each OVN event to one Neutron API worker, and keeps a dead or frozen worker for up to three minutes.
// Its timeouts are constants, and shorter ones would empty the ring during a database outage. Instead, the surviving
// workers replay the "port up" events that Nova waits for (api.py).
// Source: neutron 26.0 (2025.1), neutron/common/ovn/constants.py HASH_RING_*, hash_ring_manager.py
import type { FailureRule, Interruption } from '../../model/failure.ts';
import { seconds } from '../../model/seconds.ts';

/** Neutron names its log after this file. */
export const API_WITH_REPLAY = '/usr/local/lib/hastack/neutron-api';

/** The owner of an event gets between this time and twice as long to handle it. */
export const REPLAY_SECONDS = 5;

const replayed: Interruption = {
  terms: [
    {
      name: 'another API worker activates the new ports that the hash ring assigned to the lost host',
      seconds: seconds(0, 1.5 * REPLAY_SECONDS, 2 * REPLAY_SECONDS),
      source: 'neutron-api-uwsgi.ini HASTACK_PORT_REPLAY_SECONDS',
    },
  ],
  improve: 'with more hosts that run Neutron, fewer new ports are delayed',
};

/** A process that was killed is started again under its old entry, and looks at every port then. */
export const HASH_RING: FailureRule['interruption'] = { 'process-frozen': replayed, 'host-power': replayed };
