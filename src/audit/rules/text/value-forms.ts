// TY: values that cannot be what their key needs, in whichever file they stand: URLs, and words with a blank in their quotes.
// Sources: RFC 3986; XML 1.0 section 3.3.3
import type { XmlElement } from '../../../formats/xml-read.ts';
import { flatMapped } from '../../../lib/flat-mapped.ts';
import type { AuditFile } from '../../estate.ts';
import { hit } from '../../rule.ts';
import type { Hit, Rule } from '../../rule.ts';
import { checked } from '../../views/oslo-checks.ts';
import type { Checks } from '../../views/oslo-checks.ts';
import { valueLines } from '../../views/value-lines.ts';
import { xmlFaults } from '../../views/libvirt-xml.ts';

const SCHEME = String.raw`(?<![\w/.-])(?:https?|ldaps?|rabbit|amqps?|mysql(?:\+pymysql)?)`;
const HOST = String.raw`https?://[\w.-]{1,255}`;
const MOST_PORT = 65_535;
/** The value is never quoted: it may hold a password. */
const SLIPS: readonly (readonly [RegExp, string])[] = [
  [new RegExp(String.raw`${SCHEME}(?::/|//|;//|::/{1,2}|:\\\\)\w`), 'the scheme must end with a colon and two slashes'],
  [/\bhttps?:\/\/https?:/, 'the scheme stands twice'],
  [/\bhttps?:\/\/(?:\/\w| [\w-]{1,63}[.:]\w|:(?:5000|35357|877\d|9292|9696))/, 'no host follows the scheme'],
  [new RegExp(String.raw`${HOST}(?:::|;|: |:\d{1,5}:)\d{2,5}(?![\w.:@])`), 'host and port must have one colon between them'],
  [new RegExp(String.raw`${HOST}/v?[\d.]{0,4}:\d{4,5}\b`), 'the port must stand before the path'],
  [/\bhttps?:\/\/[a-z][\w.-]{0,255}\.\d{4,5}(?:\/|["'\s]|$)/, 'a dot stands where the colon of the port belongs'],
  [new RegExp(String.raw`${HOST}:\d{2,5}v[23]\b`), 'a slash is missing behind the port'],
]; // prettier-ignore
const PORTS = /(?:@|:\/\/)[\w.-]{1,255}:(\d{5,12})(?=[/,"'\s]|$)/g;

const SCHEMES: Checks = [
  [/^(?:(?:sql_|slave_)?connection|transport_url)$/, (item, [first]) => (item === first && /^[\w.-]+:[^/@]*@/.test(item) ? 'has no scheme: it must begin like mysql+pymysql:// or rabbit://' : undefined)],
  [/^(?:url|identity_uri|\w+_endpoint|(?:admin|neutron|nova|heat)\w*_url|base_url|backend_url)$/, (item, [first]) => (item === first && /^[\w.-]+:\d{3,5}(?:\/|$)/.test(item) ? 'has no scheme in front of its host' : undefined)],
]; // prettier-ignore

/** One word and a blank, in quotes. */
const PADDED = /^(?:[ \t]+\S+[ \t]*|\S+[ \t]+)$/;
const PADDED_VALUE = /^ ?(["'])(?: +[\w.:/-]+ *|[\w.:/-]+ +)\1\s*$/;
const XML_ATTRIBUTE = /[ \t]([\w-]{1,40})=(["'])([^"'<>\n]{1,200})\2/g;

/** As the schemas of libvirt 9.0 have them, and the bus `nvme` of later releases. */
const WORDS: readonly (readonly [parent: string, element: string, attribute: string, words: string])[] = [
  ['', 'disk', 'device', 'disk cdrom floppy lun'],
  ['disk', 'driver', 'cache', 'none writeback writethrough directsync unsafe default'],
  ['disk', 'driver', 'discard', 'unmap ignore default'],
  ['disk', 'driver', 'io', 'threads native io_uring default'],
  ['', 'interface', 'type', 'bridge network direct ethernet hostdev user vhostuser vdpa vds client server mcast udp internal null'],
  ['', 'graphics', 'type', 'vnc spice sdl rdp desktop egl-headless dbus'],
  ['', 'graphics', 'autoport', 'yes no'],
  ['', 'cpu', 'mode', 'custom host-model host-passthrough maximum'],
  ['', 'clock', 'offset', 'utc localtime timezone variable absolute'],
  ['', 'hostdev', 'managed', 'yes no'],
  ['', 'filesystem', 'accessmode', 'passthrough mapped squash'],
  ['disk', 'target', 'bus', 'virtio scsi sata ide usb fdc sd xen uml nvme'],
]; // prettier-ignore

const rules: readonly Rule[] = [
  {
    id: 'TY11', letter: 'H', effect: 'outage', source: 'RFC 3986: scheme://host:port/path; RFC 793: a port has 16 bits',
    title: 'A malformed URL',
    explanation: 'The program refuses it, or calls another host or port than is meant.',
    remediation: 'Write SCHEME://HOST:PORT/PATH.',
    evaluate: (estate) => [...estate.files.flatMap(malformedUrls), ...checked(estate, SCHEMES)],
  },
  {
    id: 'TY12', letter: 'H', effect: 'outage', source: 'XML 1.0 section 3.3.3 and YAML 1.2 section 7.3: blanks inside quotes belong to the value; https://github.com/cirrax/puppet-libvirt/issues/47',
    title: 'A space inside the quotes of a word',
    explanation: 'The space belongs to the value: the program does not know the word, or does not find what has that name.',
    remediation: 'Remove the space.',
    evaluate: (estate) => [
      ...[...estate.of('libvirtXml'), ...estate.of('pacemaker')].filter(({ text }) => /^\s*</.test(text)).flatMap(paddedAttributes),
      ...estate.files.flatMap((file) => valueLines(file, /["']/).filter(({ key, value }) => PADDED_VALUE.test(value) && !/OPT|ARG|FLAGS|prefix|format|pass|extra/i.test(key)).map((each) => hit(file, each, `${each.key} has a space inside its quotes`))),
    ],
  },
  {
    id: 'LV26', letter: 'H', effect: 'instances', source: 'libvirt 9.0: schemas/domaincommon.rng',
    title: 'An attribute of a guest has a value that libvirt does not know',
    explanation: 'libvirt refuses the definition: the guest is not made, or not changed.',
    remediation: 'Write one of the values that the finding names; `virt-xml-validate FILE` checks the rest.',
    evaluate: (estate) => xmlFaults(estate, ({ all, parent }) => [
      ...WORDS.flatMap(([above, name, key, words]) => all(name).filter((element) => above === '' || parent(element)?.name === above).flatMap((element) => {
        const value = valueOf(element, key);
        return /^[\w-]+$/.test(value) && !words.split(' ').includes(value) ? [[element, `${key} of <${name}> is \`${value}\`; it may be ${words.replaceAll(' ', ', ')}`] as const] : [];
      })),
      ...all('mac').filter((element) => /^[\da-f:-]+$/i.test(valueOf(element, 'address')) && !/^(?:[\da-f]{1,2}:){5}[\da-f]{1,2}$/i.test(valueOf(element, 'address'))).map((element) => [element, 'a MAC address must be six pairs of digits with colons between them'] as const),
    ]),
  },
]; // prettier-ignore

export default rules;

function malformedUrls(file: AuditFile): readonly Hit[] {
  return flatMapped(valueLines(file, /[/\\]/), (each) => {
    const { key, value } = each;
    if (!/[/\\]/.test(value)) return [];
    const isTooHigh = [...value.matchAll(PORTS)].some(([, port]) => Number(port) > MOST_PORT);
    const fault = SLIPS.find(([slip]) => slip.test(value))?.[1] ?? (isTooHigh ? 'the port is above 65535' : undefined);
    return fault === undefined ? [] : [hit(file, each, `in ${key}, ${fault}`)];
  });
}

function paddedAttributes(file: AuditFile): readonly Hit[] {
  // Pacemaker writes the status of a CIB itself, with blanks around its lists.
  const [configured = ''] = file.text.split(/<(?:status|node_state|lrm_rsc_op)[\s>]/, 1);
  return configured.split('\n').flatMap((line, index) =>
    [...(line.includes('<qemu:') ? [] : line.matchAll(XML_ATTRIBUTE))]
      .filter(([, key, , value = '']) => PADDED.test(value) && key !== 'description')
      .map(({ 1: key = '', 3: value = '', index: at }) => hit(file, { line: index + 1, column: at + 2 }, /value|pass/.test(key) ? `${key} has a space inside its quotes` : `${key} is "${value}", with a space`)),
  ); // prettier-ignore
}

function valueOf({ attributes }: XmlElement, key: string): string {
  return attributes.find((each) => each.key === key)?.value ?? '';
}
