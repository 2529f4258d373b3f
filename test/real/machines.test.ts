// From an empty disk to running instances on Debian's own kernel, as an operator does it: `hastack image`, then every
// command without --lab, inside the lab's network namespace. In order; takes about two hours without KVM.
//   HASTACK_TWINS=cluster.yaml npm run real -- test/real/machines.test.ts -t 'power cut'
import { appendFile, copyFile, mkdir, readFile, stat, symlink } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { consoleRun } from '../../src/lab/console.ts';
import { type Lab, twinOf } from '../../src/lab/context.ts';
import { cut } from '../../src/lab/faults.ts';
import { heal } from '../../src/lab/heal.ts';
import { inLab } from '../../src/lab/namespace.ts';
import { power } from '../../src/lab/power.ts';
import {
  blank,
  bootFrom,
  fillWithAnotherSystem,
  onConsole,
  scanHostKey,
  switchToUefi,
} from './support/installed-machines.ts';
import { MINUTES, run, say, until } from './support/lab-tools.ts';
import { HASTACK } from './support/running-twins.ts';
import { type StockClient, stockClient } from './support/stock-client.ts';
import { TestCloud } from './support/test-cloud.ts';
import { soon } from './support/twin-cloud.ts';

const MACHINES = ['uefi', 'bios'];
const FLOATING_IP = '203.0.113.150';
const CONFINED = /^libvirt-qemu +libvirt-\S+ \(enforce\) .*-accel kvm .*"image":"volume-/;

let cloud: TestCloud;
let lab: Lab;
let directory: string;
let client: StockClient | undefined;

async function shown(argv: readonly [string, ...string[]]): Promise<string> {
  say(`$ ${argv.slice(argv.indexOf(HASTACK)).join(' ')}`);
  const running = run(argv[0], argv.slice(1), { cwd: directory, maxBuffer: 2 ** 28 });
  running.child.stdin?.end();
  for (const stream of [running.child.stdout, running.child.stderr])
    stream?.on('data', (text: string) => process.stdout.write(text));
  return (await running).stdout;
}

async function hastack(command: string): Promise<string> {
  return shown(inLab(lab.names, [HASTACK, ...command.split(' ')]));
}

async function on(host: string, script: string): Promise<string> {
  const options = [
    '-F',
    'none',
    '-i',
    'id_ed25519',
    '-o',
    'ConnectTimeout=30',
    '-o',
    `UserKnownHostsFile=${knownHosts()}`,
  ];
  const login = `deployer@${twinOf(lab, host).host.sshAddress}`;
  const [program, ...words] = inLab(lab.names, ['ssh', ...options, login, 'sudo sh -es']);
  const running = run(program, words, { cwd: directory });
  running.child.stdin?.end(script);
  return (await running).stdout.trim();
}

async function healthy(): Promise<void> {
  await soon('healthy', async () => hastack('status'), 15 * MINUTES);
}

async function asAdmin(command: string): Promise<string> {
  client ??= stockClient(lab);
  return client.run(command);
}

async function hostOfGuest(): Promise<string> {
  return (await asAdmin('server show guest -f value -c OS-EXT-SRV-ATTR:host')).trim();
}

async function guestOn(host: string): Promise<string> {
  return on(host, 'ps -ww -o user:20,label:80,args --no-headers -p "$(pgrep qemu-system)"');
}

/** The guest starts its SSH server only after DHCP and the metadata service have answered. */
async function answers(): Promise<boolean> {
  const [program, ...words] = inLab(lab.names, ['timeout', '2', 'bash', '-c', `head -c 4 </dev/tcp/${FLOATING_IP}/22`]);
  return run(program, words).then(
    ({ stdout }) => stdout === 'SSH-',
    () => false,
  );
}

function otherThan(host: string): string {
  return MACHINES.find((each) => each !== host) ?? expect.unreachable();
}

function knownHosts(): string {
  return join(directory, '.hastack', lab.cluster.name, 'known_hosts');
}

describe('machines', { timeout: 90 * MINUTES }, () => {
  beforeAll(async () => {
    cloud = await TestCloud.open(await readFile(new URL('specs/machines.yaml', import.meta.url), 'utf8'));
    directory = dirname(cloud.original);
    await cloud.up();
    lab = await cloud.lab();
    for (const ending of ['', '.pub'])
      await copyFile(lab.paths.identity + ending, join(directory, `id_ed25519${ending}`));
  }, 45 * MINUTES);
  afterAll(async () => {
    client?.close();
    await cloud.close();
  });

  it("boot with Debian's kernel, AppArmor and a watchdog, and lose their carrier when a link is cut", async () => {
    const inside = async (text: string): Promise<string> => (await consoleRun(lab, 'bios', text)).stdout;
    expect(
      await inside('uname -r; aa-enabled; cat /sys/class/watchdog/watchdog0/identity; systemctl is-system-running'),
    ).toMatch(/^\S+deb13\S+\nYes\ni6300ESB timer\nrunning\n$/);
    await cut(lab, { host: 'bios', network: 'management' });
    await soon('no carrier', async () => expect(await inside('cat /sys/class/net/eno1/carrier')).toBe('0\n'), MINUTES);
    await heal(lab);
    await soon('carrier', async () => expect(await inside('cat /sys/class/net/eno1/carrier')).toBe('1\n'), MINUTES);
  });

  it('are installed from the ISO, by BIOS and by UEFI, which leaves their second disk alone', async () => {
    const image = async (flags: string): Promise<string> =>
      shown([HASTACK, ...`image --console ttyS0 ${flags}`.split(' ')]);
    await image('--limit uefi,bios --to careful');
    const [erasing = ''] = /^\S+\.iso/.exec(await image('--limit uefi --erase --to erasing')) ?? [];
    const disks = MACHINES.map((host) => twinOf(lab, host).paths);
    for (const host of MACHINES) await power(lab, host, 'off');
    for (const { spare } of disks) await fillWithAnotherSystem(spare);
    await switchToUefi(lab, 'uefi');
    for (const { disk } of disks) await blank(disk);
    await fillWithAnotherSystem(twinOf(lab, 'uefi').paths.disk);
    const written = async (file: string): Promise<number> => (await stat(file)).mtimeMs;
    const spares = await Promise.all(disks.map(async ({ spare }) => written(spare)));
    const inUse = await written(twinOf(lab, 'uefi').paths.disk);
    for (const host of MACHINES) await bootFrom(lab, host, join(directory, 'careful', `test-machines-${host}.iso`));

    await onConsole(lab, 'uefi', /is not empty[^]*serial SYSTEM/, 20);
    await onConsole(lab, 'uefi', /serial DATA/, 1);
    expect(await written(twinOf(lab, 'uefi').paths.disk)).toBe(inUse);
    await bootFrom(lab, 'uefi', join(directory, erasing));

    for (const host of MACHINES) await onConsole(lab, host, /SSH host key: \S+/, 75);
    expect(await Promise.all(disks.map(async ({ spare }) => written(spare)))).toEqual(spares);
  });

  it('show their host key on the console, and accept the key of the operator', async () => {
    await mkdir(dirname(knownHosts()), { recursive: true, mode: 0o700 });
    const [controller] = (await readFile(lab.paths.knownHosts, 'utf8')).match(/^10\.10\.1\.11 .*\n/m) ?? [''];
    await appendFile(knownHosts(), controller);
    for (const host of MACHINES) {
      const [, onScreen] = await onConsole(lab, host, /SSH host key: (\S+)/, 1);
      const { line, fingerprint } = await soon('sshd answers', async () => scanHostKey(lab, host));
      expect(fingerprint).toBe(onScreen);
      await appendFile(knownHosts(), line);
      expect(await on(host, 'hostname; [ -d /sys/firmware/efi ] && echo uefi || echo bios')).toBe(`${host}\n${host}`);
      await on(
        host,
        'data=$(lsblk -dnpo NAME,SERIAL | sed -n "s/ *DATA$//p"); blkdiscard --force "$data"; blockdev --rereadpt "$data"',
      );
    }
    await consoleRun(
      lab,
      'ctl1',
      `useradd --create-home --password '*' deployer; echo 'deployer ALL=(ALL) NOPASSWD: ALL' >/etc/sudoers.d/deployer
cp -r /root/.ssh /home/deployer/; chown -R deployer: /home/deployer/.ssh`,
    );
    // Where the stock client looks for the administrator's login.
    await symlink('../credentials', join(lab.stateDir, 'credentials'));
  });

  it('pass check --hosts', async () => void (await hastack('check --hosts')));
  it('are deployed by the first apply', async () => {
    await hastack('apply');
    // The twin's OSD has a sixteenth of the others' size, and CRUSH then finds no third replica for some placement groups.
    await on('ctl1', 'ceph osd crush reweight-subtree ctl1 0.125');
  });

  it('pass verify', async () => void (await hastack('verify')));

  it('run a guest with a volume, confined and under KVM', async () => {
    for (const command of [
      'flavor create --ram 128 --disk 1 guest',
      `image create --file ${join(directory, 'guest.raw')} guest`,
      'network create guest',
      'subnet create --network guest --subnet-range 192.168.9.0/24 guest',
      'network create --external --provider-network-type flat --provider-physical-network external outside',
      'subnet create --network outside --subnet-range 203.0.113.0/24 --no-dhcp --allocation-pool start=203.0.113.100,end=203.0.113.149 outside',
      'router create guest',
      'router set --external-gateway outside guest',
      'router add subnet guest guest',
      'security group create guest',
      'security group rule create --protocol tcp --dst-port 22 guest',
      'port create --network guest --security-group guest guest',
      `floating ip create --port guest --floating-ip-address ${FLOATING_IP} outside`,
      'volume create --size 1 guest',
      'server create --flavor guest --image guest --port guest --block-device-mapping vdb=guest --wait guest',
    ])
      await asAdmin(command);
    expect(await guestOn(await hostOfGuest())).toMatch(CONFINED);
    await until('the guest answers', 300, answers);
  });

  it("negative control: Nova's own CPU comparison refuses an identical host", async () => {
    const target = otherThan(await hostOfGuest());
    const skip = async (value: boolean): Promise<string> =>
      on(
        target,
        `sed -i 's/^\\(skip_cpu_compare_on_dest = \\).*/\\1${value}/' /etc/nova/nova*.conf; systemctl restart nova-compute`,
      );
    await skip(false);
    onTestFinished(async () => void (await skip(true)), 5 * MINUTES);
    await soon(
      'the migration is refused',
      async () => {
        await asAdmin('server migrate --live-migration guest').catch(() => undefined);
        expect(await on(target, 'tail -n 300 /var/log/nova/nova-compute.log')).toContain(
          "CPU doesn't have compatibility",
        );
      },
      8 * MINUTES,
    );
    expect(await hostOfGuest()).not.toBe(target);
  });

  it('are drained and rebooted by maintenance, which migrates the guest with a volume', async () => {
    await healthy();
    const host = await hostOfGuest();
    const bootId = async (): Promise<string> => on(host, 'cat /proc/sys/kernel/random/boot_id');
    const before = await bootId();
    await hastack(`maintenance --reboot --yes ${host}`);
    expect(await bootId()).not.toBe(before);
    expect(await hostOfGuest()).toBe(otherThan(host));
    expect(await guestOn(otherThan(host))).toMatch(CONFINED);
    await until('the guest answers', 30, answers);
  });

  it('fail status and hand over their routers when the external link dies', async () => {
    onTestFinished(async () => heal(lab));
    // One of the two is the active gateway.
    for (const host of MACHINES) {
      await cut(lab, { host, network: 'external' });
      const started = performance.now();
      await until('the floating IP answers', 60, answers);
      say(`the floating IP answers ${((performance.now() - started) / 1000).toFixed(1)} s after ${host} lost its link`);
      await expect(hastack('status')).rejects.toMatchObject({
        stdout: expect.stringContaining(`eno2 of ${host} has no link`),
      });
      await heal(lab);
      await healthy();
    }
  });

  it('come back from a power cut with their instances', async () => {
    const host = await hostOfGuest();
    await power(lab, host, { action: 'reset', bootSeconds: 0 });
    await healthy();
    await soon('the guest runs', async () => expect(await guestOn(host)).toMatch(CONFINED), 15 * MINUTES);
    // The metadata agent starts several Python processes, which share the one CPU with the booting guest.
    await until('the guest answers', 900, answers);
  });

  it('end with an empty plan, no failed unit, no AppArmor denial and no address on the external network', async () => {
    await hastack('plan --detailed-exitcode');
    for (const host of MACHINES) {
      expect(await on(host, 'systemctl list-units --failed --no-legend'), host).toBe('');
      expect(
        await on(host, `journalctl --quiet _TRANSPORT=audit + _TRANSPORT=kernel | grep 'apparmor="DENIED"' || :`),
        host,
      ).toBe('');
      expect(await on(host, 'ip -o address show dev br-ex; ip -o address show dev eno2'), host).toBe('');
      expect(await on(host, 'sysctl -n net.netfilter.nf_conntrack_max'), host).toBe('1048576');
    }
  });
});
