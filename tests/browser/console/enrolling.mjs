// The same two administrators on their phones, at a host with the organisation's own certificate, behind the lying relay.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { createServer } from 'node:net';
import { after } from 'node:test';
import { PHONE_HOST, plugInSecurityKey } from '../chromium.mjs';
import { chain, origin, shell, startPhoneHost, until } from '../grid.mjs';
import { account, ACCOUNT, ada, approve, ben, click, order, refuseDeposit, SENDER, sign, visit } from './deciding.mjs';
import { inspectLayout } from './inspect.mjs';
import { dialog, follow, main, navigate, page, sees, settled, step } from './page.mjs';

const LANDLORD = '0x27b1fdb04752bbc536007a920d24acb045561c26';

const host = { window: { width: 360, height: 640 } };
after(() => host.stop?.());

let waiting;

async function freePort() {
  const server = createServer().listen(0, PHONE_HOST.address);
  await once(server, 'listening');
  const { port } = server.address();
  await once(server.close(), 'close');
  return port;
}

// Loading the page anew costs far more than a change of its address.
async function open(path) {
  const address = `${host.address.origin}/console/#/${path}`;
  if (!page.url().startsWith(host.address.origin)) return visit(host, path);
  await page.setViewportSize(host.window);
  const showAgain = () => page.evaluate(() => dispatchEvent(new Event('hashchange')));
  await navigate(() => (page.url() === address ? showAgain() : page.goto(address)));
}

const openKey = () => open(`keys/${account.key}`);

/** The one browser becomes a person's phone, which has their passkey alone. */
async function signIn(person, path) {
  await plugInSecurityKey(page, person.passkeys);
  if (page.url().startsWith(host.address.origin)) await page.evaluate(() => localStorage.clear());
  await open(path);
  await Promise.all([page.waitForEvent('load'), click('Sign in with your passkey')]);
  await main.locator('h1').waitFor();
  await settled();
}

async function enrol(person, link) {
  const passkeys = await plugInSecurityKey(page);
  await open(new URL(link).hash.slice(2));
  const [filed] = await Promise.all([page.waitForResponse(/phone\/enrol$/), click('Make a passkey')]);
  const { requestId, code } = await filed.json();
  await sees(code);
  if (person === ada) await inspectLayout('phones-code');
  Object.assign(person, { code, passkeys: await passkeys() });
  return `request/${requestId}`;
}

/** Sends the open form and approves its request. The other person then does so on their phone. */
async function enactWith(other, reason) {
  await dialog.getByLabel('Reason').fill(reason);
  await navigate(() => click('Ask the quorum'));
  await approve();
  await signIn(other, new URL(page.url()).hash.slice(2));
  await approve();
  await sees('Approved and carried out');
}

async function release() {
  await click('Release');
  await dialog.getByLabel('Reason').fill('case 18: known to us');
  await sign('release');
}

step('a phone is enrolled by one link and one approved request', async () => {
  Object.assign(host, await startPhoneHost(`https://${PHONE_HOST.name}:${await freePort()}`, PHONE_HOST.address));
  await chain('eth_sendTransaction', { from: SENDER, to: account.address, value: '0xde0b6b3a7640000' });
  waiting = await order('19');

  await visit(ada, `keys/${account.key}`);
  await click('Enrol a phone');
  await dialog.getByLabel('Address of the host').fill(host.address.href);
  await click('Make a link');
  const link = await dialog.getByRole('textbox', { name: 'Your link' }).inputValue();
  await dialog.getByRole('img', { name: 'QR code' }).screenshot({ path: 'link.png' });
  assert.equal(shell('zbarimg --quiet --raw link.png').trim(), link);
  await inspectLayout('phones-link');
  const request = await enrol(ada, link);

  await open(new URL(link).hash.slice(2));
  await sees('This link was used');
  await open('');
  await click('Sign in with your passkey');
  await sees('still waits for the quorum');
  for (const person of [ada, ben]) {
    await visit(person, request);
    await sees(ada.code);
    await approve();
  }
  await sees('Approved and carried out');
});

step('the quorum is warned of a second phone at the same host', async () => {
  const own = '--admin-cert admin-2.pem --admin-key admin-2.key --admin-passphrase-file passphrase';
  const { link } = JSON.parse(shell(`vaultgrid key enrol desk --origin ${host.address.origin} ${own} --json`));
  const request = await enrol(ben, link);

  await visit(ben, request);
  await approve();
  await signIn(ada, request);
  await sees(`passkeys at ${PHONE_HOST.name} make a quorum`);
  await inspectLayout('phones-warning');
  await approve();
  await sees('Approved and carried out');
  for (const person of [ada, ben]) person.stop();
});

step('two phones release a deposit, add a payee, and pay what has waited since before their enrolment', async () => {
  await open(`request/${waiting}`);
  await approve();
  await refuseDeposit();
  await open('');
  await follow('A deposit of 1 ETH is held');
  await inspectLayout('phones-key');
  await release();
  await click('Add a payee');
  await dialog.getByLabel('Address').fill(LANDLORD);
  await dialog.getByLabel('Name').fill('landlord');
  await enactWith(ben, 'a new office');

  await openKey();
  await sees('landlord');
  await release();
  await until(`${ACCOUNT}/deposits`, ({ items }) => items[0].state === 'final');

  await open(`request/${waiting}`);
  await approve();
  await until(`${ACCOUNT}/payments/19`, payment => ['included', 'final'].includes(payment.state));
});

step('one phone freezes the key, and two lift the freeze', async () => {
  await openKey();
  await click('Freeze');
  await dialog.getByLabel('Reason').fill('odd payouts');
  await click('Sign freeze');
  await sees('The freeze holds');
  await openKey();
  await click('Lift');
  await enactWith(ada, 'a false alarm');
});

step('the quorum removes a phone', async () => {
  await openKey();
  await main.locator('tr', { hasText: ada.code }).getByRole('button').click();
  await enactWith(ben, 'to be sold');
  await openKey();
  await sees(ben.code);
  assert.equal(await main.getByText(ada.code).count(), 0);

  host.stop();
  await page.setViewportSize(ada.window);
  await page.goto(`${origin}/console#/passkeys`);
  await main.locator('h1').waitFor();
});
