// The units of the Galera component and their drop-ins.
import type { ConfigTree } from '../../formats/config-tree.ts';
import { MARK } from './formation.ts';
import { HANDS_OFF, POSITION } from './position.ts';
import { SINCE, STATE } from './settings.ts';

/**
 * A stuck joiner must not hold up a stop for 15 minutes; InnoDB survives the SIGKILL.
 * The empty ExecStartPost takes away Debian's /etc/mysql/debian-start: after every first start it alters the tables of
 * accounts in the background, and a GRANT that another member replicates meanwhile stops the whole cluster for good
 * (docs/design/0029).
 */
export const MARIADB_DROP_IN: ConfigTree = {
  Service: {
    ExecCondition: '+/usr/local/lib/hastack/galera-gate',
    EnvironmentFile: `-${MARK}`,
    // With gvwstate.dat, two joiners could restore their old Primary component beside a newly bootstrapped one (pc.recovery).
    ExecStartPre: `+/bin/rm -f ${POSITION} ${STATE} ${SINCE} ${HANDS_OFF} /var/lib/mysql/gvwstate.dat`,
    ExecStartPost: ['', `+/bin/rm -f ${MARK}`],
    TimeoutStopSec: '120',
    SendSIGKILL: 'yes',
  },
};

export function checkUnit(address: string, port: number): ConfigTree {
  return {
    Unit: { Description: 'Galera member check for HAProxy', After: 'network.target' },
    Service: {
      User: 'mysql',
      ExecStart: `/usr/local/lib/hastack/galera-check ${address} ${port}`,
      Restart: 'always',
      RestartSec: '500ms',
      NoNewPrivileges: 'yes',
      ProtectSystem: 'strict',
      ProtectHome: 'yes',
    },
    Install: { WantedBy: 'multi-user.target' },
  };
}

const REJOIN = 'Rejoin the Galera cluster, or recover it when all members are reachable';

/** Not ordered after MariaDB: it must also run while a start hangs. */
export const REJOIN_SERVICE: ConfigTree = {
  Unit: { Description: REJOIN },
  Service: { Type: 'oneshot', ExecStart: '/usr/local/lib/hastack/galera-rejoin' },
};

export const REJOIN_TIMER: ConfigTree = {
  // systemd forgets why a unit did not start unless another one names it. Under Pacemaker no target does.
  Unit: { Description: REJOIN, Before: 'mariadb.service' },
  Timer: { OnActiveSec: '5s', OnUnitInactiveSec: '5s', AccuracySec: '1s' },
  Install: { WantedBy: 'timers.target' },
};
