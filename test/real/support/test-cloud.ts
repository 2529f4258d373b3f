// A whole cloud for a test: twins of its own, or the running twins whose spec HASTACK_TWINS names.
// Commands run on a copy of the spec, so the original is never edited. HASTACK_KEEP_TWINS=1 leaves new twins running.
import { copyFile, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { dirname, join, resolve } from 'node:path';
import { type Document, parseDocument } from 'yaml';
import type { Lab } from '../../../src/lab/context.ts';
import { guestImage } from '../../../src/lab/guest-image.ts';
import { startExternalCeph, writeCephPlaceholders } from './external-ceph.ts';
import { run, say } from './lab-tools.ts';
import { TWINS } from './running-twins.ts';
import { writeDirectoryFiles } from './slapd.ts';
import { labOf } from './stock-client.ts';

export const ROOT = resolve(import.meta.dirname, '../../..');
const HASTACK = join(ROOT, 'hastack');

interface Options {
  /** Another build of hastack. */
  readonly program?: string | undefined;
  /** Words after the spec. */
  readonly after?: readonly string[];
  readonly exitCodes?: readonly number[];
}

export class TestCloud {
  readonly original: string;
  readonly #copy: string;
  #changed = false;

  private constructor(original: string) {
    this.original = original;
    this.#copy = join(dirname(original), `test-${process.pid}.yaml`);
  }

  /** `spec`: the text for new twins. */
  static async open(spec: string): Promise<TestCloud> {
    const cloud = new TestCloud(TWINS === undefined ? await writeSpec(spec) : resolve(TWINS));
    await copyFile(cloud.original, cloud.#copy);
    return cloud;
  }

  /** Boots new twins; nothing is deployed yet. */
  async up(program?: string): Promise<void> {
    if (TWINS !== undefined) return;
    await this.hastack('lab up', { program });
    const lab = await this.lab();
    await copyFile(await guestImage(lab), join(dirname(this.original), 'guest.raw'));
    if (lab.cluster.existingCeph !== undefined) await startExternalCeph(lab, dirname(this.original));
  }

  async lab(): Promise<Lab> {
    return labOf(this.original);
  }

  /** Runs a command on the twins and returns its standard output, which is also shown unless it is JSON. */
  async hastack(command: string, { program = HASTACK, after = [], exitCodes = [] }: Options = {}): Promise<string> {
    const words = [...command.split(' '), ...(command.startsWith('lab ') ? [] : ['--lab']), this.#copy, ...after];
    say(`$ ${program} ${words.join(' ')}`);
    const running = run(program, words, { cwd: dirname(this.#copy), maxBuffer: 2 ** 28 });
    running.child.stdin?.end();
    running.child.stderr?.on('data', (text: string) => process.stdout.write(text));
    if (!words.includes('--json')) running.child.stdout?.on('data', (text: string) => process.stdout.write(text));
    const { stdout } = await running.catch((failure: { code: number; stdout: string; stderr: string }) => {
      if (exitCodes.includes(failure.code)) return failure;
      throw new Error(
        `hastack ${command}: exit ${failure.code}\n${failure.stdout.slice(-4000)}${failure.stderr.slice(-4000)}`,
      );
    });
    return stdout;
  }

  /** Edits `cloud:` and applies it. */
  async change(edit: (spec: Document) => void): Promise<void> {
    const spec = parseDocument(await readFile(this.#copy, 'utf8'));
    edit(spec);
    await writeFile(this.#copy, spec.toString());
    this.#changed = true;
    await this.hastack('apply --cloud --yes');
  }

  /** Runs a command on a spec that is edited for this command only. */
  async withEdit(edit: (text: string) => string, command: string): Promise<string> {
    const text = await readFile(this.#copy, 'utf8');
    await writeFile(this.#copy, edit(text));
    try {
      return await this.hastack(command);
    } finally {
      await writeFile(this.#copy, text);
    }
  }

  /** Removes twins of its own. Twins that stay get their original `cloud:` back, so a test can run again. */
  async close(): Promise<void> {
    if (TWINS === undefined && process.env['HASTACK_KEEP_TWINS'] !== '1') {
      await this.hastack('lab down');
      return rm(dirname(this.original), { recursive: true });
    }
    say(`the twins keep running: HASTACK_TWINS=${this.original}`);
    await copyFile(this.original, this.#copy);
    if (this.#changed) await this.hastack('apply --cloud --yes');
    await rm(this.#copy);
  }
}

async function writeSpec(text: string): Promise<string> {
  // scripts/test.mjs names a directory, where it finds the twins of a test that was killed.
  const directory = await mkdtemp(join(process.env['HASTACK_TEST_LABS'] ?? '/var/tmp', 'cloud-'));
  // The guest image is built by the lab: until it is up, guest.raw is blank too.
  for (const image of ['blank.raw', 'guest.raw']) await writeFile(join(directory, image), Buffer.alloc(2 ** 20));
  writeDirectoryFiles(directory);
  writeCephPlaceholders(directory);
  await writeFile(join(directory, 'backups.key'), 'the key of the twins\n');
  await writeFile(join(directory, 'san.conf'), 'target_prefix = iqn.2027-01.org.example.secret:\n');
  await writeFile(join(directory, 'cluster.yaml'), text);
  return join(directory, 'cluster.yaml');
}
