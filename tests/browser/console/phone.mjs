// A phone, which has no shell: from no passkey to an approval by touch.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { enact, shell } from '../grid.mjs';
import { inspect, inspectLayout } from './inspect.mjs';
import { choose, dialog, follow, main, open, order, page, press, sees, shown, step } from './page.mjs';

const PRINTER = '0x90F79bf6EB2c4f870365E785982E1f101E93b906';

/** During the work, a finger is the browser's only pointer. */
async function onPhone(work) {
  const tools = await page.context().newCDPSession(page);
  await tools.send('Emulation.setTouchEmulationEnabled', { enabled: true });
  try {
    await work();
  } finally {
    await tools.send('Emulation.setTouchEmulationEnabled', { enabled: false });
    await tools.detach();
  }
}

const assertNoCommand = async () => assert.equal(await page.locator('.command').filter({ visible: true }).count(), 0);

async function assertTold(answer, words) {
  await press(answer);
  assert.match(await dialog.innerText(), words);
  await assertNoCommand();
}

async function close() {
  await page.keyboard.press('Escape');
  await dialog.waitFor({ state: 'detached' });
}

step('a phone without a passkey is told how to get one, and those steps end in an approval by touch', () =>
  onPhone(async () => {
    await page.evaluate(() => localStorage.removeItem('passkeys'));
    const { requestId } = await order('by-phone', { to: PRINTER });
    await open(`request/${requestId}`);
    await assertTold('Reject', /Get a passkey.*To reject this request now.*cancel the payment/s);
    await inspectLayout('phone-reject');
    await close();
    await assertTold('Approve', /Get a passkey.*ends the key’s open requests, this one too/s);
    assert.equal(await dialog.getByRole('list', { name: 'How to get a passkey' }).getByRole('listitem').count(), 4);
    await inspect('phone-approve', { phone: true });

    await follow('Go to Passkeys');
    await page.getByLabel('Your number').fill('2');
    await press('Make a passkey');
    const [download] = await Promise.all([page.waitForEvent('download'), press('Download public key')]);
    await download.saveAs(download.suggestedFilename());
    const file = download.suggestedFilename().replace('.pub', '');
    await assertNoCommand();
    await main.getByText('What to send to the officer').press('Enter');
    shell(await shown('ca issue'));
    await choose(`${file}.pem`);
    await sees('What to send to an administrator');
    const [listing, filing] = [await shown('key passkeys'), await shown('request submit')];

    await open(`request/${requestId}`);
    await assertTold('Approve', /has a passkey, but the key’s policy doesn’t list it/);

    // No passkey approves a change of a policy, so here the phone isn't sent to get one.
    shell(`${listing}; ${filing}`);
    await open(`request/${JSON.parse(readFileSync(`${file}.json`)).requestId}`);
    await assertTold('Approve', /This takes your own key.*signatures only.*on the computer/s);
    await dialog.getByText('Use my own key instead').press('Enter');
    await sees('vaultgrid approve');
    await enact(file);

    await open(`request/${(await order('by-touch', { to: PRINTER })).requestId}`);
    await press('Approve');
    await sees(/admin\/2\)? approved/);
    await assertTold('Approve', /has answered already/);

    // This comes last: a picture of a whole page gives the browser its mouse back.
    await open('passkeys');
    await assertNoCommand();
    await inspectLayout('phone-passkeys');
  }),
);
