// PC: resources of Pacemaker that do not start, do not come back, or stay where nothing serves them.
// Manuals: Pacemaker Explained, fence_ipmilan(8), ocf_linbit_drbd(7)
import type { PacemakerResource } from '../../../formats/pacemaker-document.ts';
import { lastOption } from '../../estate.ts';
import { hit } from '../../rule.ts';
import type { Rule } from '../../rule.ts';
import { eachCluster, isWhole, propertyOf, resourceDefaults } from '../../views/pacemaker.ts';

const EXPLAINED = 'Pacemaker Explained';
const YES = /^(?:true|1|yes|on|y)$/i;
const DEFAULT_WATCHDOG_SECONDS = 5;

const rules: readonly Rule[] = [
  {
    id: 'PC36', letter: 'C', effect: 'outage', source: 'ocf:linbit:drbd: "you really should enable notify when using this RA"; https://github.com/ClusterLabs/pcs/issues/656',
    title: 'DRBD without notifications, or not promotable',
    explanation: 'The agent refuses to start: no node gets the disk, and nothing that lies on it runs.',
    remediation: 'Run `pcs resource promotable RESOURCE promoted-max=1 promoted-node-max=1 clone-max=2 clone-node-max=1 notify=true`; if it is a clone already, `pcs resource meta CLONE promotable=true notify=true`.',
    missesLines: true,
    evaluate: (estate) => eachCluster(estate, (file) => file.document.resources.filter(({ agent }) => agent === 'ocf:linbit:drbd').flatMap((resource) => {
      const { clone, meta, attributes } = resource;
      const quiet = YES.test(lastOption(attributes, 'ignore_missing_notifications')?.value ?? '');
      const told = YES.test((lastOption(clone?.meta ?? [], 'notify') ?? lastOption(meta, 'notify'))?.value ?? '');
      return told || quiet || (clone === undefined && !isWhole(file) && file.document.constraints.length === 0) ? [] : [hit(file, clone ?? resource, clone === undefined ? `${resource.id} is no promotable clone` : `${clone.id} has no notify=true`)];
    })),
  },
  {
    id: 'PC37', letter: 'M', effect: 'outage', source: 'fence_ipmilan(8): lanplus (off by default), which means IPMI 1.5',
    title: 'Fencing speaks an IPMI that boards no longer answer',
    explanation: 'Boards of today take IPMI 2.0 only. The device fails when a node has to be switched off, and its services stay down.',
    remediation: 'Run `pcs stonith update DEVICE lanplus=1`, and ask the BMC for its state with `fence_ipmilan --lanplus --action=status` and its address and account.',
    evaluate: (estate) => eachCluster(estate, (file) => file.document.resources.filter(({ agent, attributes }) => agent === 'stonith:fence_ipmilan' && !YES.test(lastOption(attributes, 'lanplus')?.value ?? '')).map((device) => hit(file, lastOption(device.attributes, 'lanplus') ?? device, `${device.id} has no lanplus=1`))),
  },
  {
    id: 'PC38', letter: 'H', effect: 'outage', source: `${EXPLAINED}: colocation; OpenStack HA guide: the address runs where HAProxy runs`,
    title: 'The floating address is not tied to the proxy',
    explanation: 'When HAProxy dies on the node with the address, the address stays there: users reach nothing, although another node serves.',
    remediation: 'Run `pcs constraint colocation add ADDRESS with HAPROXY-clone`.',
    evaluate: (estate) => eachCluster(estate, (file) => {
      const { resources, constraints } = file.document;
      const proxy = resources.find(({ agent }) => /haproxy/i.test(agent));
      if (proxy === undefined) return [];
      const together = (one: PacemakerResource): boolean => constraints.some((constraint) => constraint.kind === 'colocation' && [one, proxy].every((each_) => names(each_).some((name) => constraint.resources.includes(name))));
      return resources.filter(({ agent }) => agent.endsWith(':IPaddr2')).filter((address) => !together(address) && (address.group === undefined || address.group !== proxy.group)).map((address) => hit(file, address, `${address.id} may be where ${proxy.id} is not`));
    }),
  },
  {
    id: 'PC39', letter: 'C', effect: 'outage', source: 'Pacemaker watchdog.c: "Shutting down: ... too short"; Pacemaker Explained: fencing-watchdog-timeout, stonith-watchdog-timeout',
    title: 'The cluster waits less than the watchdog needs',
    explanation: 'Pacemaker stops itself on every node.',
    remediation: 'Run `pcs property set stonith-watchdog-timeout=SECONDS`, with twice SBD_WATCHDOG_TIMEOUT.',
    evaluate: (estate) => eachCluster(estate, (file) => {
      const limit = propertyOf(file, 'stonith-watchdog-timeout');
      const sbd = estate.of('env').filter(({ document }) => document.options.some(({ key }) => key.startsWith('SBD_')));
      const needs = Math.max(0, ...sbd.map(({ document }) => Number(lastOption(document.options, 'SBD_WATCHDOG_TIMEOUT')?.value ?? DEFAULT_WATCHDOG_SECONDS)));
      const waits = Number(/^(\d+)(?:s|sec)?$/.exec(limit?.value ?? '')?.[1]);
      return limit === undefined || !(waits > 0 && waits < needs) ? [] : [hit(file, limit, `${limit.key} is ${limit.value}, the watchdog takes ${needs} s`)];
    }),
  },
  {
    id: 'PC40', letter: 'M', effect: 'outage', source: `${EXPLAINED}: migration-threshold, failure-timeout (0: failures are never forgotten)`,
    title: 'A failure bans a node for ever',
    explanation: 'After so many failures the resource never runs there again until somebody cleans up: one day no node is left.',
    remediation: 'Run `pcs resource meta RESOURCE failure-timeout=600s`.',
    evaluate: (estate) => eachCluster(estate, (file) => file.document.resources.flatMap((resource) => {
      const all = [...(resource.clone?.meta ?? []), ...resource.meta];
      const most = lastOption(all, 'migration-threshold');
      const forgets = lastOption(all, 'failure-timeout') ?? file.view(resourceDefaults).get('failure-timeout');
      return most === undefined || /^(?:0|INFINITY|1000000)$/.test(most.value) || (forgets !== undefined && !/^0\w*$/.test(forgets.value)) ? [] : [hit(file, most, `${resource.id}: after ${most.value} ${most.value === '1' ? 'failure' : 'failures'}`)];
    })),
  },
  {
    id: 'PC41', letter: 'H', effect: 'data', source: 'Pacemaker Explained: SBD_WATCHDOG_TIMEOUT must be the same on all nodes; sbd(8): devices are shared by all; comparison of the hosts',
    title: 'Nodes have different settings of SBD',
    explanation: 'A node takes another one for off while that still writes, or looks for its order to die on another disk.',
    remediation: 'Write the same SBD_DEVICE and SBD_WATCHDOG_TIMEOUT on all nodes.',
    evaluate: (estate) => ['SBD_DEVICE', 'SBD_WATCHDOG_TIMEOUT'].flatMap((key) => {
      const [first, ...others] = estate.of('env').flatMap((file) => {
        const option = lastOption(file.document.options, key);
        return option === undefined ? [] : [{ file, option }];
      });
      return others.filter(({ option }) => option.value !== first?.option.value).map(({ file, option }) => hit(file, option, `${key} is ${option.value} here and ${first?.option.value ?? ''} in ${first?.file.path ?? ''}`));
    }),
  },
]; // prettier-ignore

export default rules;

/** What constraints may call a resource: itself, its clone, its group. */
function names({ id, clone, group }: PacemakerResource): readonly string[] {
  return [id, clone?.id, group].filter((name) => name !== undefined);
}
