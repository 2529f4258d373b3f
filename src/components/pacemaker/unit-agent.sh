#!/bin/sh
# Written by hastack. A systemd unit as a resource of Pacemaker. Exit codes: 0 running, 1 failed, 7 stopped, 3 unknown action.
unit=${OCF_RESKEY_unit:-}
started_here=/run/hastack-started-here
# systemd keeps this link while a unit runs or is on its way. To ask it costs ten times as much.
runs="/run/systemd/units/invocation:${unit%.service}.service"
state() {
  case $(systemctl show --property=ActiveState,Job,Result -- "$unit") in
    *Job=[1-9]* | *Result=exec-condition*) echo waiting ;;
    *ActiveState=inactive*) echo inactive ;;
    *ActiveState=failed*) echo failed ;;
  esac
}

# A resource that has left the configuration is called without parameters, and a failed stop would get the host fenced.
# Its unit is left as it is.
case $1/$unit in
  monitor/) exit 7 ;;
  stop/) exit 0 ;;
esac

case $1 in
  start)
    systemctl reset-failed -- "$unit" 2>/dev/null
    if [ "$OCF_RESOURCE_TYPE" = moving-unit ]; then
      mkdir -p "$started_here" && : >"$started_here/$unit" && systemctl start -- "$unit" && [ -L "$runs" ] && exit 0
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
    rm -f -- "$started_here/$unit"
    systemctl stop -- "$unit" || exit 1
    # It waits no longer.
    systemctl reset-failed -- "$unit" 2>/dev/null ;;
  monitor)
    [ ! -L "$runs" ] || exit 0
    case $(state) in
      inactive) exit 7 ;;
      # Another unit may want it where it cannot run.
      waiting) [ "$OCF_RESOURCE_TYPE" != moving-unit ] || [ -e "$started_here/$unit" ] || exit 7 ;;
      # The first look at a host asks only what runs there.
      failed) [ "${OCF_RESKEY_CRM_meta_interval:-0}" = 0 ] && exit 7; exit 1 ;;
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
    <action name="stop" timeout="1800s"/>
    <action name="monitor" interval="20s" timeout="60s"/>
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
