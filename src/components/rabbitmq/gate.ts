// What RabbitMQ asks before it starts on a host that has data: do the others still know this member?
//
// A member that they were told to forget, and that comes back with what it had, is refused by RabbitMQ as long as it comes
// alone. Two of them at a time find each other, count as members again, and their old group takes over the coordinator of all
// streams: services stop hearing each other (seen with 4.0.5). So such a member does not start; `recover` sets its data aside.
// Sources: rabbit_mnesia, check_cluster_consistency; rabbit_stream_coordinator.
import type { HostContext } from '../../model/component.ts';
import type { Resource } from '../../model/resource.ts';
import { sh } from '../../remote/shell.ts';
import { file } from '../../resources/file.ts';
import { limitDropIn } from '../shared/limit-drop-in.ts';
import { AFTER_EPMD, nodeName, raisedLimits } from './config.ts';

const SCRIPT = '/usr/local/lib/hastack/rabbitmq-gate';
/** For two questions to all of them. One that is off does not answer. */
const PATIENCE_SECONDS = 16;
/** Exit status of the question, unlike those of Erlang and timeout. */
const FORGOTTEN = 42;

export function gateResources(ctx: HostContext): readonly Resource[] {
  const limits = raisedLimits(ctx);
  return [
    file({ path: SCRIPT, content: gateScript(ctx), mode: '0755' }),
    limitDropIn(ctx, {
      unit: 'rabbitmq-server',
      tree: { Unit: AFTER_EPMD, Service: { ExecStartPre: SCRIPT, ...limits } },
      isRaised: Object.keys(limits).length > 0,
    }),
  ];
}

/** Asked by Erlang itself: `rabbitmqctl` takes seconds of a processor for each, when a host that boots has none to spare. */
function gateScript(ctx: HostContext): string {
  const own = nodeName(ctx.host.name);
  const others = ctx.members('rabbitmq').flatMap(({ name }) => (name === ctx.host.name ? [] : [`'${nodeName(name)}'`]));
  const ask = `{ok, _} = application:ensure_all_started(ssl),
{ok, _} = net_kernel:start(['rabbitmq-gate', shortnames]),
Ask = fun(Module, Function, Arguments) -> erpc:multicall([${others.join(', ')}], Module, Function, Arguments, ${PATIENCE_SECONDS / 2}000) end,
Forgot = fun({{ok, true}, {ok, Nodes}}) -> not lists:member('${own}', Nodes); (_) -> false end,
Answers = lists:zip(Ask(rabbit, is_running, []), Ask(mnesia, system_info, [db_nodes])),
halt(case lists:any(Forgot, Answers) of true -> ${FORGOTTEN}; false -> 0 end).`;
  return `#!/bin/sh
# Keeps RabbitMQ from starting with the data of a member that the others have forgotten. Written by hastack; local changes are overwritten.
[ -e ${sh`${`/var/lib/rabbitmq/mnesia/${own}/schema.DAT`}`} ] || exit 0
. /etc/rabbitmq/rabbitmq-env.conf
# Without an answer it starts: whoever is alone is refused by RabbitMQ itself.
${sh`timeout -k 1 ${PATIENCE_SECONDS}`} erl -noinput -hidden +S 1:1 $CTL_ERL_ARGS -eval ${sh`${ask}`} </dev/null >/dev/null 2>&1
[ "$?" = ${FORGOTTEN} ] || exit 0
echo 'the other members have forgotten this one: hastack recover sets its data aside and lets it join anew' >&2
exit 1
`;
}
