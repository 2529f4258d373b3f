// While hastack changes services it stops and starts them itself: Pacemaker watches, and does nothing about them.
//
// This ends by itself some minutes after it was last asked for, so that a run that was killed leaves no cluster without a
// keeper. Fencing, a mirror with what is on it, and whatever others have Pacemaker run, go on.
// Manual: Pacemaker Explained, "Rules" (date_expression, rsc_expression), "Resource Defaults"
import { markup, writeXml } from '../../formats/xml-write.ts';
import type { Script } from '../../model/resource.ts';
import { pairs } from '../../resources/pacemaker.ts';
import { AGENTS, PROVIDER } from '../shared/unit-agent.ts';

const ID = 'hastack-at-work';
const UNTIL = 'HASTACK_UNTIL';

/** Succeeds too where Pacemaker does not run, or not yet: then it does nothing either. */
export function leaveAlone(seconds: number): Script {
  const rule = markup('rule', { id: `${ID}-rule`, 'boolean-op': 'and' }, [
    markup('rsc_expression', { id: `${ID}-ours`, class: 'ocf', provider: PROVIDER, type: AGENTS.everywhere }),
    markup('date_expression', { id: `${ID}-until`, operation: 'lt', end: UNTIL }),
  ]);
  const set = markup('meta_attributes', { id: ID }, [rule, ...pairs(ID, { 'is-managed': 'false' })]);
  const xml = writeXml(markup('rsc_defaults', {}, [set]));
  return {
    text: `until=$(date -u -d '+${seconds} sec' +%FT%TZ)
sed "s/${UNTIL}/$until/" <<'END' | timeout 20 cibadmin --modify --allow-create --scope rsc_defaults --xml-pipe 2>/dev/null || :
${xml}END
`,
    timeout: 30,
  };
}

export const watchAgain: Script = {
  text: `timeout 20 cibadmin --delete --xml-text '<meta_attributes id="${ID}"/>' 2>/dev/null || :\n`,
  timeout: 30,
};
