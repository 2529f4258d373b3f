// A graphical Debian guest, built by examples/desktop-image.sh, as a student's desktop. SCREENSHOTS=DIR keeps a picture.
//   HASTACK_DEPLOY=desktops npm run real -- test/real/desktop-guest.test.ts
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { DESKTOP_TAG } from '../../src/model/portal.ts';
import { spiceScreenshot, visit } from '../support/portal-visitor.ts';
import type { Visitor } from '../support/portal-visitor.ts';
import { ORIGIN, classroom } from './support/classroom.ts';
import type { Classroom } from './support/classroom.ts';
import { MINUTES, run } from './support/lab-tools.ts';
import { SPEC, TWINS } from './support/running-twins.ts';
import { passwordOf } from './support/slapd.ts';
import { labOf, stockClient } from './support/stock-client.ts';
import type { StockClient } from './support/stock-client.ts';
import { ROOT } from './support/test-cloud.ts';

const NAME = 'xfce';
const SCREENSHOTS = process.env['SCREENSHOTS'];
/** The guest's processor is emulated. */
const SLOWLY = { timeout: 15 * MINUTES, interval: 3000 };
/** Inside the terminal's window, once it is open. */
const TERMINAL = [640, 500] as const;
/** On the top panel, between the window buttons and the tray. */
const PANEL = [700, 10] as const;

describe.skipIf(TWINS === undefined)('a graphical Debian guest', { timeout: 30 * MINUTES }, () => {
  let room: Classroom;
  let admin: StockClient;
  let anna: Visitor;
  const undo: string[] = [];

  beforeAll(async () => {
    const build = ['scripts/debian-guest.sh', 'examples/desktop-image.sh'];
    const file = (await run('sh', build, { cwd: ROOT, maxBuffer: 2 ** 26 })).stdout.trim();
    admin = stockClient(await labOf(SPEC));
    room = await classroom();
    const flavor = await admin.json(`flavor create --ram 1024 --disk 3 ${NAME}`);
    undo.push(`flavor delete ${NAME}`);
    const image = await admin.json(`image create ${NAME} --public --disk-format qcow2 --import --file`, file);
    undo.push(`image delete ${NAME}`);
    await admin.wait(`image show ${NAME}`, 'active');
    const hers = await room.sessionIn(room.hers.project);
    const network = await admin.json<readonly { ID: string }[]>(`network list --project ${room.hers.project}`);
    const wanted = { imageRef: image['id'], flavorRef: flavor['id'], networks: [{ uuid: network[0]?.ID }] };
    const { server } = await hers.request<{ server: { id: string } }>('compute', {
      method: 'POST',
      path: '/servers',
      version: '2.52',
      body: { server: { name: NAME, tags: [DESKTOP_TAG], ...wanted } },
    });
    undo.push(`server delete --wait ${server.id}`);
    await admin.wait(`server show ${server.id}`, 'ACTIVE');
    anna = await visit(room.browser, ORIGIN);
  }, 60 * MINUTES);

  afterAll(async () => {
    for (const command of undo.toReversed()) await admin.run(command);
    admin.close();
    await room.close();
  });

  it('runs what she types, and shows the result in the browser and in a SPICE client', async () => {
    const { page, pixel } = anna;
    await anna.logIn('anna', passwordOf('anna'));
    await anna.press(`Open: ${NAME}`);
    const hasDesktop = async (): Promise<boolean> => {
      const [[panel = 0] = [], [red = 0, , blue = 0] = []] = [await pixel(...PANEL), await pixel(...TERMINAL)];
      return panel > 230 && blue > red + 40;
    };
    await expect.poll(hasDesktop, SLOWLY).toBe(true);
    await page.keyboard.press('Control+Alt+t');
    await expect.poll(async () => pixel(...TERMINAL), SLOWLY).toEqual([0, 0, 0]);
    // The escape sequence sets the terminal's background, so every character of it must arrive.
    const command = String.raw`head -n 1 /etc/os-release; printf '\e]11;#284664\a'`;
    await anna.press('Type text');
    await page.getByRole('dialog').getByRole('textbox').fill(command);
    await anna.confirm('Type');
    // The page types a character every 40 ms.
    await page.waitForTimeout(command.length * 200);
    await page.keyboard.press('Enter');
    const typed = [0x28, 0x46, 0x64];
    await expect.poll(async () => pixel(...TERMINAL), SLOWLY).toEqual(typed);
    if (SCREENSHOTS !== undefined) await page.screenshot({ path: join(SCREENSHOTS, 'portal-xfce.png') });
    await anna.press('Desktops');
    const spice = await spiceScreenshot(await anna.viewerFile(NAME), room.client);
    expect(spice(...TERMINAL)).toEqual(typed);
    expect(anna.errors).toEqual([]);
  });
});
