// The resource agent by which Pacemaker starts, watches and stops a systemd unit.
//
// Pacemaker has a class for units of its own. It waits until a start is over, and until then it decides nothing else for the
// whole cluster: a database that copies its data for an hour would keep it from fencing anybody. This agent gives the order
// and is done; a unit that is on its way counts as running. What systemd restarts by itself it still restarts, at once.
// One that waits is on its way too: for another unit, or at its gate, as MariaDB for its peers. Taken for failed, it would be stopped
// just when it may go on (measured after power cuts: minutes of that).
//
// Under its second name a start is over when the unit has started: for those on a mirror, which come one after the other. The class of
// Pacemaker 3.0.0 takes a unit for failed whose start waits for another one, and has systemd read all units anew for each.
// Manual: Open Cluster Framework Resource Agent API 1.1; Pacemaker Explained, "Resource Agents"
import { markup } from '../../formats/xml-write.ts';
import type { Markup } from '../../formats/xml-write.ts';
import type { ManagedUnit } from '../../model/component.ts';
import { pairs } from '../../resources/pacemaker.ts';

export const PROVIDER = 'hastack';
export const AGENTS = { everywhere: 'unit', moving: 'moving-unit' } as const;
export const agentPath = (name: keyof typeof AGENTS): string => `/usr/lib/ocf/resource.d/${PROVIDER}/${AGENTS[name]}`;
/** Has a file for each moving unit that it has started, until it stops it. */
export const STARTED_HERE = '/run/hastack-started-here';

/** Seconds between two looks. systemd itself sees a dead process at once; this is for units that it has given up. */
const LOOK_EVERY = 20;
/** A database may take a quarter of an hour to stop; systemd ends who takes longer. */
const STOP_SECONDS = 1800;

export const UNIT_AGENT = `#!/bin/sh
# Written by hastack. A systemd unit as a resource of Pacemaker. Exit codes: 0 running, 1 failed, 7 stopped, 3 unknown action.
unit=$OCF_RESKEY_unit
# systemd keeps this link while a unit runs or is on its way. To ask it costs ten times as much.
runs="/run/systemd/units/invocation:\${unit%.service}.service"
state() {
  case $(systemctl show --property=ActiveState,Job,Result -- "$unit") in
    *Job=[1-9]* | *Result=exec-condition*) echo waiting ;;
    *ActiveState=inactive*) echo inactive ;;
    *ActiveState=failed*) echo failed ;;
  esac
}

case $1 in
  start)
    systemctl reset-failed -- "$unit" 2>/dev/null
    if [ "$OCF_RESOURCE_TYPE" = ${AGENTS.moving} ]; then
      mkdir -p ${STARTED_HERE} && : >"${STARTED_HERE}/$unit" && systemctl start -- "$unit" && [ -L "$runs" ] && exit 0
      exit 1
    fi
    systemctl start --no-block -- "$unit" || exit 1
    # One that does not come is given time: Pacemaker tries again at once.
    for _ in 1 2 3 4 5 6 7 8 9 10 11 12 13 14 15 16 17 18 19 20; do
      case $(state) in
        inactive) sleep 0.5 ;;
        failed) exit 1 ;;
        *) exit 0 ;;
      esac
    done
    exit 1 ;;
  stop)
    rm -f -- "${STARTED_HERE}/$unit"
    systemctl stop -- "$unit" || exit 1
    # It waits no longer.
    systemctl reset-failed -- "$unit" 2>/dev/null ;;
  monitor)
    [ ! -L "$runs" ] || exit 0
    case $(state) in
      inactive) exit 7 ;;
      # Another unit may want it where it cannot run.
      waiting) [ "$OCF_RESOURCE_TYPE" != ${AGENTS.moving} ] || [ -e "${STARTED_HERE}/$unit" ] || exit 7 ;;
      # The first look at a host asks only what runs there.
      failed) [ "\${OCF_RESKEY_CRM_meta_interval:-0}" = 0 ] && exit 7; exit 1 ;;
    esac ;;
  meta-data) cat <<'END'
<?xml version="1.0"?>
<resource-agent name="unit" version="1.0">
  <version>1.1</version>
  <longdesc lang="en">Starts, watches and stops a systemd unit.</longdesc>
  <shortdesc lang="en">systemd unit</shortdesc>
  <parameters>
    <parameter name="unit" unique-group="unit" required="1">
      <longdesc lang="en">Name of the unit</longdesc>
      <shortdesc lang="en">unit</shortdesc>
      <content type="string"/>
    </parameter>
  </parameters>
  <actions>
    <action name="start" timeout="60s"/>
    <action name="stop" timeout="${STOP_SECONDS}s"/>
    <action name="monitor" interval="${LOOK_EVERY}s" timeout="60s"/>
    <action name="meta-data" timeout="10s"/>
    <action name="validate-all" timeout="10s"/>
  </actions>
</resource-agent>
END
    ;;
  validate-all) [ "$(systemctl show --property=LoadState --value -- "$unit")" = loaded ] || exit 5 ;;
  *) exit 3 ;;
esac
exit 0
`;

/** One of it on each of its hosts. Unless told how many, Pacemaker reckons with one for every compute host too. */
export function unitResource(unit: ManagedUnit): Markup {
  const id = idOf(unit);
  const operation = (action: string, options: Readonly<Record<string, string>>): Markup =>
    markup('op', { id: `${id}-${action}`, name: action, ...options });
  return markup('clone', { id: cloneId(unit) }, [
    markup(
      'meta_attributes',
      { id: `${id}-meta` },
      pairs(`${id}-meta`, { ...META, 'clone-max': String(unit.hosts.length) }),
    ),
    markup('primitive', { id, class: 'ocf', provider: PROVIDER, type: AGENTS.everywhere }, [
      markup('instance_attributes', { id: `${id}-unit` }, pairs(`${id}-unit`, { unit: unit.name })),
      markup('operations', {}, [
        operation('start', { interval: '0s', timeout: '60s' }),
        // A unit that does not stop is shown. Its host is not switched off for it: it serves others.
        operation('stop', { interval: '0s', timeout: `${STOP_SECONDS}s`, 'on-fail': 'block' }),
        operation('monitor', { interval: `${LOOK_EVERY}s`, timeout: '60s' }),
      ]),
    ]),
  ]);
}

export function cloneId(unit: ManagedUnit): string {
  return `${idOf(unit)}-clone`;
}

function idOf({ name }: ManagedUnit): string {
  return name.replaceAll(/[^A-Za-z0-9_.-]/g, '-');
}

/** However often it failed, it is tried again a minute later. */
const META = { interleave: 'true', 'failure-timeout': '60s' };
