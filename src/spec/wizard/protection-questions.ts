// Questions about fencing, alerts, backups and SSH. BMC and mail addresses have no example defaults: a forgotten example
// would send passwords and alerts to somebody else's machine.
import { plural } from '../../lib/text.ts';
import { holdsLogin, repository } from '../schema/backups.ts';
import { address as ipAddress, cidr } from '../schema/values.ts';
import { mailAddress, mailServer as smtpServer } from '../services/monitoring.ts';
import { addressText, addressesIn, isThere, ownerOf, quoted } from './addresses.ts';
import { ENOUGH } from './layouts.ts';
import { NONE, isNone } from './question.ts';
import type { Given, Question, Taken } from './question.ts';
import { chosen, countOf, isPair, layoutOf, namesIn } from './server-questions.ts';

export const MAIL_PASSWORD_FILE = 'mail.password';

export const hasBmcs = (given: Given): boolean => isThere(given.bmcAddresses);
export const hasWatchdog = (given: Given): boolean => given.watchdog === 'yes';
export const hasMail = (given: Given): boolean => isThere(given.mail);

export const bmcAddresses: Question = {
  asks: 'The BMC addresses of the servers (iDRAC, iLO, IPMI), in the order of their names?',
  help: (given) =>
    isPair(given)
      ? 'A DRBD pair cannot fail over without fencing.'
      : 'With them, a failed server is fenced and its instances restart on another. Or none.',
  applies: (given) => countOf(given) >= ENOUGH || isPair(given),
  needs: 'three or more servers, or --layout drbd-pair',
  usual: (given) => (isPair(given) ? '' : NONE),
  take: (answer, given) => {
    if (answer !== '' && !isNone(answer)) return takeBmcs(answer, given);
    if (!isPair(given)) return { value: NONE };
    return { wrong: 'a DRBD pair needs BMCs', write: 'write their addresses, or start again with --layout together' };
  },
};

function takeBmcs(answer: string, given: Given): Taken {
  const write = 'write one for each server, as a range such as 10.10.9.11-13 or with commas';
  const addresses = addressesIn(answer);
  if (addresses === undefined) return { wrong: `${quoted(answer)} is not a list of IPv4 addresses`, write };
  for (const [index, address] of addresses.entries()) {
    if (addresses.indexOf(address) < index) return { wrong: `${address} is there twice`, write };
    const owner = ownerOf(address, given);
    if (owner !== undefined)
      return { wrong: `${address} is the address of ${owner}`, write: "write the BMC's own address" };
  }
  if (addresses.length === countOf(given)) return { value: addressText(addresses) };
  return {
    wrong: `${plural(addresses.length, 'address', 'addresses')} for ${plural(countOf(given), 'server')}`,
    write,
  };
}

const BMC_KINDS = [
  { value: 'redfish', label: 'Redfish', hint: 'iDRAC, iLO, XClarity, OpenBMC and most others' },
  { value: 'ipmi', label: 'IPMI 2.0 over LAN', hint: 'BMCs without Redfish' },
];

export const bmcKind: Question = {
  asks: 'Which protocol do the BMCs use?',
  applies: hasBmcs,
  needs: '--bmc-addresses',
  usual: () => 'redfish',
  choices: () => BMC_KINDS,
  take: (answer) => chosen(answer, BMC_KINDS),
};

export const bmcUser: Question = {
  asks: 'A BMC user that may switch the power?',
  help: '`hastack state bmc` asks for the password later.',
  applies: hasBmcs,
  needs: '--bmc-addresses',
  usual: () => 'admin',
  take: (answer) => takeUser(answer, 64),
};

const WATCHDOG = [
  { value: 'yes', label: 'Yes', hint: 'each server needs /dev/watchdog; most mainboards have one' },
  { value: 'no', label: 'No', hint: 'instances stay down until their server returns' },
];

export const watchdog: Question = {
  asks: 'Restart the instances of a failed server with watchdog fencing instead?',
  help: 'A server that loses the others for 20 s resets itself. If their only switch fails, all of them do.',
  applies: (given) => countOf(given) >= ENOUGH && layoutOf(given) === 'together' && !hasBmcs(given),
  needs: 'three or more servers with --layout together, and no --bmc-addresses',
  usual: () => 'no',
  choices: () => WATCHDOG,
  take: (answer) => chosen(answer, WATCHDOG),
};

export const mail: Question = {
  asks: 'A mail address for alerts?',
  help: 'It enables monitoring with Prometheus. Separate several with commas. Or none.',
  usual: () => NONE,
  take: (answer) => {
    if (isNone(answer)) return { value: NONE };
    const list = namesIn(answer);
    if (list.length > 0 && list.every((each) => mailAddress.safeParse(each).success && isPrintable(each)))
      return { value: list.join(', ') };
    return {
      wrong: `${quoted(answer)} is not a list of mail addresses`,
      write: 'write it like ops@example.org, or none',
    };
  },
};

export const mailServer: Question = {
  asks: 'The SMTP server, with its port?',
  help: 'Such as mail.example.org:587. Port 465 uses TLS, other ports STARTTLS.',
  applies: hasMail,
  needs: '--mail',
  take: (answer) => {
    const port = Number(answer.split(':').at(-1));
    return smtpServer.safeParse(answer).success && port > 0 && port <= 65_535
      ? { value: answer }
      : { wrong: `${quoted(answer)} is not a server with its port`, write: 'write it like mail.example.org:587' };
  },
};

export const mailUser: Question = {
  asks: 'The SMTP user, if the server requires a login?',
  help: `You put the password in ${MAIL_PASSWORD_FILE} afterwards. Or none.`,
  applies: hasMail,
  needs: '--mail',
  usual: () => NONE,
  take: (answer) => (isNone(answer) ? { value: NONE } : takeUser(answer, 255)),
};

const MAIL_TLS = [
  { value: 'yes', label: 'Yes', hint: 'with a certificate that the servers trust' },
  { value: 'no', label: 'No', hint: 'alerts reach it unencrypted' },
];

export const mailTls: Question = {
  asks: 'Does that relay offer STARTTLS?',
  applies: (given) => hasMail(given) && !isThere(given.mailUser) && !/:(465|587)$/.test(given.mailServer),
  needs: 'a --mail-server without --mail-user, on another port than 465 and 587',
  usual: () => 'yes',
  choices: () => MAIL_TLS,
  take: (answer) => chosen(answer, MAIL_TLS),
};

export const backups: Question = {
  asks: 'A restic repository outside the cluster, for backups?',
  help: 'rest:https://HOST/NAME, s3:https://HOST/BUCKET, sftp:USER@HOST:/PATH, or a path that the controllers mount. Or none.',
  usual: () => NONE,
  take: (answer) => {
    if (isNone(answer)) return { value: NONE };
    if (holdsLogin(answer)) return { wrong: 'the address holds a login', write: 'leave it out: it goes into a file' };
    if (repository.safeParse(answer).success && isPrintable(answer)) return { value: answer };
    // Not quoted: a mistyped address may hold a password.
    return {
      wrong: 'that is not a restic repository',
      write: `write ${repository.meta()?.title}; or none`,
    };
  },
};

export const operators: Question = {
  asks: "Limit SSH to the operators' addresses or networks?",
  help: 'Include this machine, as the servers see it. They can reach all internal ports too. Separate several with commas. Or none.',
  usual: () => NONE,
  take: (answer) => {
    if (isNone(answer)) return { value: NONE };
    const list = namesIn(answer);
    if (list.length > 0 && list.every((each) => ipAddress.safeParse(each).success || cidr.safeParse(each).success))
      return { value: list.join(', ') };
    return {
      wrong: `${quoted(answer)} is not a list of addresses or networks`,
      write: 'write it like 10.10.1.250, 10.20.0.0/24; or none',
    };
  },
};

/** `longest`: the schema's limit. */
function takeUser(answer: string, longest: number): Taken {
  if (answer.length <= longest && isPrintable(answer)) return { value: answer };
  return { wrong: `${quoted(answer)} is not a user name`, write: `use at most ${longest} printable characters` };
}

function isPrintable(text: string): boolean {
  return !/[\p{C}\p{Zl}\p{Zp}]/u.test(text);
}
