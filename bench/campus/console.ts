// The web console in Chromium: its Instances page on a first visit, and the plan of a drain.
import { deepStrictEqual } from 'node:assert';
import { spawn } from 'node:child_process';
import { join } from 'node:path';
import process from 'node:process';
import { createInterface } from 'node:readline';
import type { Page } from 'playwright-core';
import { openTab, screenshot } from '../../test/support/chromium.ts';
import { CROWDED } from './growth.ts';
import { PROGRAM, until } from './site.ts';
import type { Site, Size } from './site.ts';

export async function timeConsole(site: Site, size: Size): Promise<void> {
  const words = ['serve', '--lab', '--json', '--listen', '127.0.0.1:18496', site.spec];
  const server = spawn(process.execPath, [PROGRAM, ...words], { stdio: ['ignore', 'pipe', 'inherit'], detached: true });
  const { page, close } = await openTab();
  try {
    const line = await new Promise<string>((resolve, reject) => {
      createInterface({ input: server.stdout }).once('line', resolve);
      server.once('exit', (code) => reject(new Error(`hastack serve: exit ${code}`)));
    });
    await page.goto((JSON.parse(line) as { readonly link: string }).link);
    // The overview asks every host first, and an operator reads it.
    await until('the overview is complete', 5, async () => {
      const { hosts } = await ask<{ hosts: readonly { state: string }[] }>(page, '/api/v1/now');
      return hosts.every(({ state }) => state !== 'asking');
    });
    await timeInstances(site, size, page);
    await timeDrain(site, size, page);
  } finally {
    await close();
    if (server.pid !== undefined && server.exitCode === null) process.kill(-server.pid, 'SIGTERM');
  }
}

async function timeInstances(site: Site, size: Size, page: Page): Promise<void> {
  const known = await site.instances('TRUE', "CONCAT(uuid, ' ', host)");
  const began = performance.now();
  await page.click('a[href*=instances]');
  await page.locator('table.fit tbody tr').first().waitFor();
  const firstSeconds = (performance.now() - began) / 1000;
  await page.getByRole('button', { name: `All ${known.length}` }).waitFor();
  site.note(`${size.name}.console`, { seconds: (performance.now() - began) / 1000, firstSeconds });
  await screenshot(page, join(site.directory, `instances-${size.name}.png`), 900);
  const { instances } = await ask<{ instances: readonly { id: string; host: string }[] }>(page, '/api/v1/instances');
  deepStrictEqual(instances.map(({ id, host }) => `${id} ${host}`).toSorted(), known);
}

async function timeDrain(site: Site, size: Size, page: Page): Promise<void> {
  type Plan = { hosts: readonly { instances: readonly string[]; refusal: string | null }[] };
  const began = performance.now();
  const { hosts } = await ask<Plan>(page, `/api/v1/maintenance?work=leave&hosts=${CROWDED.host}`);
  site.note(`${size.name}.maintenance`, { seconds: (performance.now() - began) / 1000 });
  deepStrictEqual(
    hosts.map(({ instances, refusal }) => [instances.toSorted(), refusal]),
    [[await site.instances(`host = '${CROWDED.host}'`, 'display_name'), null]],
  );
}

async function ask<T>(page: Page, path: string): Promise<T> {
  const answer = await page.request.get(new URL(path, page.url()).href, { timeout: 120_000 });
  if (!answer.ok()) throw new Error(`${path}: ${answer.status()} ${await answer.text()}`);
  return (await answer.json()) as T;
}
