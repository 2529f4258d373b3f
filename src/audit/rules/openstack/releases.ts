// OS: options of services in a section or a release that does not have them. oslo.config passes over such lines without
// a word, so the default counts.
// Sources: the declarations of options in the services and their libraries, Grizzly to 2026.1 (src/audit/releases)
import { flatMapped } from '../../../lib/flat-mapped.ts';
import { hit } from '../../rule.ts';
import type { Hit, Rule } from '../../rule.ts';
import { installedRelease, isBefore, vocabulariesOf } from '../../releases/openstack.ts';
import { leastRelease, osloOptions } from '../../views/oslo-options.ts';
import type { OsloOption } from '../../views/oslo-options.ts';

const SOURCE = 'oslo.config: an option that nobody has registered is passed over; the services’ own declarations';
/** More sections than this say nothing about where it belongs. */
const MOST_SECTIONS = 3;

const rules: readonly Rule[] = [
  {
    id: 'OS74', letter: 'H', effect: 'errors', source: SOURCE,
    title: 'An option in the wrong section',
    explanation: 'The service passes over the line without a word and keeps its default.',
    remediation: 'Move the line into the section that has it.',
    judgesName: true,
    evaluate: (estate) => flatMapped(osloOptions(estate), ({ file, section, option, entry, elsewhere = [] }) => {
      const places = elsewhere.map((name) => `[${name === 'default' ? 'DEFAULT' : name}]`);
      return entry !== undefined || elsewhere.length === 0 || elsewhere.length > MOST_SECTIONS ? [] : [hit(file, option, `${option.key} stands in [${section}] and belongs into ${places.join(' or ')}`)];
    }),
  },
  {
    id: 'OS75', letter: 'H', effect: 'errors', source: SOURCE,
    title: 'An option that this release does not have',
    explanation: 'The service passes over the line without a word: what it said in the old release, or will say in the next one, does not count.',
    remediation: 'Write what took its place, or remove the line.',
    versions: 'the release that is installed, or whose options stand in the same files',
    judgesName: true,
    evaluate: (estate) => {
      const release = installedRelease(estate);
      const oldest = release ?? estate.view(leastRelease);
      return flatMapped(osloOptions(estate), (each) => {
        const { file, option, entry } = each;
        if (isGone(each, oldest)) return [goneHit(each, release === undefined ? `, and other options here are newer than ${oldest}` : '')];
        return release !== undefined && entry?.since !== undefined && isBefore(release, entry.since) && !isDeclaredIn(release, each) ? [hit(file, option, `${option.key} came with ${entry.since}; ${release} is installed`)] : [];
      });
    },
  },
  {
    id: 'OS76', letter: 'L', effect: 'upkeep', source: SOURCE,
    title: 'An option that newer releases no longer have',
    explanation: 'After the upgrade the service passes over the line without a word.',
    remediation: 'Write what takes its place when you upgrade; `--assume openstack=2025.1` says which ones a release lacks.',
    judgesName: true,
    evaluate: (estate) => {
      const release = installedRelease(estate);
      const oldest = estate.view(leastRelease);
      return release === undefined ? flatMapped(osloOptions(estate), (each) => (each.entry?.gone !== undefined && !isGone(each, oldest) ? [goneHit(each, '')] : [])) : [];
    },
  },
]; // prettier-ignore

export default rules;

/** A library may add a name for any section that one section has had for long. */
function isDeclaredIn(release: string, { file, section, option }: OsloOption): boolean {
  return vocabulariesOf(file)
    .flatMap((vocabulary) => vocabulary.matches(section.toLowerCase(), option.key))
    .some(({ since = '', gone }) => gone === undefined && !isBefore(release, since));
}

function isGone({ entry }: OsloOption, release: string): boolean {
  return entry?.gone !== undefined && release !== '' && !isBefore(release, entry.gone);
}

function goneHit({ file, section, option, entry, elsewhere: [moved] = [] }: OsloOption, more: string): Hit {
  const { gone = '', instead = moved === undefined ? undefined : `${moved}/${option.key}` } = entry ?? {};
  const message = `${option.key} is gone since ${gone}${more}`;
  if (instead === undefined) return hit(file, option, message);
  const [name = '', place] = instead.split('/').toReversed();
  const successor = place === undefined ? undefined : vocabulariesOf(file)[0]?.find(place, name);
  if (successor?.gone === gone) return hit(file, option, `${message}; so is ${name} in [${place ?? ''}], which had taken its place`); // prettier-ignore
  const value = /pass|secret|key/.test(option.key) || option.value.includes('@') ? '…' : option.value;
  const head =
    place === undefined || place === section.toLowerCase() ? '' : `[${place === 'default' ? 'DEFAULT' : place}]\n`;
  return hit(file, option, { message, write: `${head}${name} = ${value}` });
}
