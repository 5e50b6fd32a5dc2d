// A day at the console, in order: each test goes on from the one before. VAULTGRID_SCREENSHOTS=DIR keeps pictures of the pages.
import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { after, test } from 'node:test';
import axe from 'axe-core';
import { openBrowser, plugInSecurityKey } from './chromium.mjs';
import { approval, hex, localConsole, origin, rest, serving, shell } from './grid.mjs';

const MARKUP = '<img src=x onerror=alert(1)><b>invoice</b> &amp; 17';
const pictures = process.env.VAULTGRID_SCREENSHOTS;
const browser = await openBrowser();
const [page] = browser.pages();
const faults = [];
page.on('pageerror', error => faults.push(error.message));
page.on('console', message => /Content Security|Trusted/.test(message.text()) && faults.push(message.text()));
after(() => browser.close());

const main = page.locator('main');
const sees = text => main.getByText(text).first().waitFor();
const press = name => page.getByRole('button', { name }).press('Enter');
const choose = file => main.locator('input[type=file]').setInputFiles(file);
const shown = words => main.locator('.command', { hasText: words }).textContent();

async function navigate(how) {
  const before = await main.locator('h1').elementHandle();
  await how();
  await page.waitForFunction(heading => !heading.isConnected, before);
}

const open = path => navigate(() => page.goto(`${origin}/console#/${path}`));
const follow = name => navigate(() => page.getByRole('link', { name }).first().press('Enter'));

let hasFailed = false;

function step(name, work) {
  test(name, async context => {
    if (hasFailed) return context.skip();
    try {
      await work();
      assert.deepEqual(faults, []);
    } catch (failure) {
      hasFailed = true;
      console.log(faults, await page.locator('body').innerText());
      throw failure;
    }
  });
}

/** The page is accessible, fits and shows no slip: light at a desk, and where asked dark on a phone as well. */
async function inspect(name, { phone = Boolean(pictures) || process.env.SOAK === '1' } = {}) {
  assert.doesNotMatch(await main.innerText(), /undefined|NaN|\bnull\b|\[object|Try again/);
  assert.equal(await main.locator('img, b').count(), 0);
  if (!await page.evaluate(() => 'axe' in window)) await page.evaluate(axe.source);
  for (const [colorScheme, width] of [...phone ? [['dark', 360]] : [], ['light', 1440]]) {
    await page.emulateMedia({ colorScheme });
    await page.setViewportSize({ width, height: 900 });
    if (pictures) await page.screenshot({ path: `${pictures}/${name}-${colorScheme}.png`, fullPage: true, caret: 'initial' });
    const violations = await page.evaluate(async () => (await axe.run({ resultTypes: ['violations'], preload: false })).violations);
    assert.deepEqual(violations.map(({ id, nodes }) => `${id}: ${nodes[0].html}`), [], `${name}, ${colorScheme}`);
    assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth), `${name} is wider than ${width}`);
  }
}

let passkey, payment;

/** Files a request once more under another id, and opens its page. */
async function openAnother(like = payment, changes = {}) {
  const id = randomUUID();
  const members = JSON.parse(Buffer.from((await rest(`/v1/requests/${like}`)).request.slice(2), 'hex'));
  const request = Buffer.from(JSON.stringify({ ...members, ...changes, requestId: id }));
  await rest('/v1/requests', { request: hex(request) });
  await open(`request/${id}`);
  return number => rest(`/v1/requests/${id}/approvals`, approval(number, request));
}

step('the address that grid up prints lets a browser in, and no other does', async () => {
  await page.goto(`${localConsole.origin}/console`);
  await sees('caller.unauthenticated');
  await page.goto(localConsole.href);
  await sees('Nodes serving');
  assert.doesNotMatch(page.url(), /token/);
});

step('a browser with a client’s certificate gets in, and the keyboard leads everywhere', async () => {
  await page.goto(`${origin}/console`);
  await sees('Nodes serving');
  for (const key of ['Tab', 'Enter']) await page.keyboard.press(key);
  assert.equal(await page.locator(':focus').textContent(), 'Overview');
  await follow('Passkeys');
  assert.equal(await page.locator('h1:focus').textContent(), 'Passkeys');
});

step('a security key is enrolled with the commands that the page shows', async () => {
  await plugInSecurityKey(page);
  await page.getByLabel('Your number').fill('1');
  await press('Make a passkey');
  const [download] = await Promise.all([page.waitForEvent('download'), press('Download public key')]);
  await download.saveAs(download.suggestedFilename());
  passkey = download.suggestedFilename().replace('.pub', '');
  shell(await shown('ca issue'));
  await choose(['client.pem', `${passkey}.pem`]);
  await sees('certificate.role');
  shell(await shown('key passkeys'));
  await inspect('passkeys');

  const request = readFileSync(`${passkey}.json`);
  const { requestId } = JSON.parse(request);
  shell(await shown('request submit'));
  await open(`request/${requestId}`);
  await sees('for signatures, once 1 approved with their own keys');
  for (const number of [1, 2]) await rest(`/v1/requests/${requestId}/approvals`, approval(number, request));
  await press('Carry it out');
  await sees('Request done');
});

step('a payment is approved by the security key and by a dropped file, and becomes final', async () => {
  const order = { id: 'invoice-17', to: '0x52908400098527886E0F7030069857D2E4169EE7', amount: '1.5', purpose: MARKUP };
  const ordered = await rest('/v1/wallet/accounts/payouts/payments', order);
  assert.ok(payment = ordered.requestId, ordered.detail);
  await open('wallet/payouts');
  await sees(order.id);
  await sees('Not verified here. Check it with vaultgrid wallet show payouts.');
  await sees('Waits for approvals');
  await follow('Overview');
  await sees(MARKUP);
  await inspect('overview', { phone: true });
  await follow(`Pays 1.5 ETH to ${order.to}`);
  await sees(MARKUP);
  await sees('A hostile relay could lie on this page');
  assert.match(shell(await shown('request fetch')), new RegExp(`hash: +0x${await main.locator('.fingerprint').textContent()}\n`));
  await press('Approve as admin/1');
  await sees('admin/1 approved');
  await inspect('request', { phone: true });

  await choose('client.pem');
  await sees('client.pem is not an approval');
  const approve = (await shown('vaultgrid approve')).replaceAll('admin.', 'admin-2.');
  shell(`${approve} --admin-passphrase-file passphrase --yes`);
  const dataTransfer = await page.evaluateHandle(text => {
    const dragged = new DataTransfer();
    dragged.items.add(new File([text], 'dragged.approval'));
    return dragged;
  }, readFileSync(approve.split(' ').at(-1), 'utf8'));
  await main.locator('.drop').dispatchEvent('drop', { dataTransfer });
  await sees('admin/2 approved');
  await sees('Payment final');
  assert.match(await page.locator('#announcer').textContent(), /The payment is final/);
  await inspect('final');
});

step('a browser that has nothing but the certificate approves, and its administrator counts once', async () => {
  await page.evaluate(() => localStorage.clear());
  await open('passkeys');
  writeFileSync('utf-16.pem', `\ufeff${readFileSync(`${passkey}.pem`)}`, 'utf16le');
  await choose('utf-16.pem');
  await sees('now has the certificate');
  const approveAs = await openAnother();
  await press('Approve as admin/1');
  await sees('admin/1 approved');
  assert.equal((await approveAs(1)).approvals, 1);
  await press('Carry it out');
  await sees('approval.quorum');
});

step('enclaves that sign together take the security key as well', async () => {
  shell(`vaultgrid key passkeys joint --cluster 1 --add ${passkey}.pem --origin ${origin}/console --kind device-bound --purpose passkey --out joint.json`);
  const change = readFileSync('joint.json');
  await rest('/v1/requests/execute-approved', { request: hex(change), document: hex(readFileSync('joint.document.json')), approvals: [1, 2].map(number => approval(number, change)) });
  const signed = (await rest('/v1/requests')).items.find(request => request.session);
  const approveAs = await openAnother(signed.requestId, { policy: JSON.parse(change).nextPolicy });
  await press('Approve as admin/1');
  await sees('admin/1 approved');
  await approveAs(3);
  await press('Carry it out');
  await sees('Request done');
});

step('an enclave refuses a security key that was revoked after it approved, and the own key takes its place', async () => {
  const approveAs = await openAnother();
  await press('Approve as admin/1');
  await sees('admin/1 approved');
  await approveAs(2);
  shell(`vaultgrid ca revoke ca --certificate ${passkey}.pem; vaultgrid ca bundle ca --out revoked.pem`);
  await rest('/v1/authorities', { pem: readFileSync('revoked.pem', 'utf8') });
  await press('Carry it out');
  await sees('certificate.revoked');
  await approveAs(1);
  await press('Carry it out');
  await sees('Request done');
});

step('addresses and public keys are marked as not verified', async () => {
  await follow('Wallet');
  await main.getByRole('cell', { name: 'Not verified here. Check it with vaultgrid wallet show payouts.' }).waitFor();
  await follow('Keys');
  await follow('reserve');
  await sees('Not verified here. Check it with vaultgrid hsm getpk reserve.');
});

step('history, keys, nodes and sessions are shown, with who failed', async () => {
  const tour = [
    ['Requests', MARKUP], ['Wallet', 'eip155:31337'], ['payouts', MARKUP],
    ['Keys', '1 passkey'], ['treasury', origin], ['Keys', 'reserve'], ['reserve', 'Versions of its shares'], ['Clusters', 'detached'],
    ['Sessions', 'Node 4/1'], ['Ceremony: refresh', '4/1 silent'], ['Sessions', 'Signing: ed25519'], ['Signing: threshold', 'Attempt 1'],
  ];
  for (const [place, [name, text]] of tour.entries()) {
    await follow(name);
    await sees(text);
    if (tour.findIndex(([first]) => first === name) === place) await inspect(name.split(':')[0].toLowerCase());
  }
});

step('a call that only looks like an allowance, and a text with a tab, show their words', async () => {
  async function file(name, order) {
    shell(`vaultgrid request new ${order} --cluster 1 --key treasury --path m/44h/60h/0h/0/0 --purpose ${name} --out ${name}.json`);
    shell(`vaultgrid request submit ${name}.json`);
    await open(`request/${JSON.parse(readFileSync(`${name}.json`)).requestId}`);
  }
  const spender = '0x3C44CdDdB6a900fa2b585dd299e03d12FA4293BC';
  const data = `0x095ea7b3${spender.slice(2).padStart(64, '0')}${'f'.repeat(64)}8021`;
  writeFileSync('tagged.tx', JSON.stringify({ chainId: 1, nonce: 0, to: `0x${'11'.repeat(20)}`, data, gas: 90000, gasPrice: 2e9 }));
  await file('tagged', 'sign-ethereum --transaction tagged.tx');
  await sees(`It looks like this: UNLIMITED: lets ${spender} take`);
  await sees('Warning: if it does what it looks like: UNLIMITED APPROVAL');
  await inspect('guess', { phone: true });

  writeFileSync('text.txt', `Hello\t${MARKUP}`);
  await file('text', 'sign-personal --in text.txt');
  await sees(`Hello\\u{9}${MARKUP}`);
});

step('the audit log is verified', async () => {
  await follow('Audit log');
  await press('Verify the log');
  await sees(/\d\d entries verified/);
  await inspect('audit');
});

step('a device is told what is missing, and registers with the command on the page', async () => {
  const { identity, wallet, manage } = JSON.parse(readFileSync('device.json'));
  async function ask(name, answer) {
    await main.getByLabel('Identity').fill(name);
    await press('Ask for a token');
    await sees(answer);
  }
  await follow('Devices');
  await main.getByLabel('Wallet').fill(wallet);
  await ask(identity, 'dpk.unreachable');
  await serving(manage, async () => {
    await ask(MARKUP, 'input.malformed');
    await ask('pump.example', 'Prove that you control pump.example');
    await ask(randomUUID(), '0.01 ETH');
    await ask(identity, 'Run this on the device');
    await inspect('devices');
    shell(await shown('dpk register'));
    await ask(identity, 'is listed');
  });
});

step('the browser itself makes no markup of a string', async () => {
  await Promise.all([page.waitForEvent('console'), assert.rejects(page.evaluate(text => { document.body.innerHTML = text; }, MARKUP), /TrustedHTML/)]);
  faults.length = 0;
});

step('a form of another site is refused, though the browser brings the certificate', async () => {
  const form = `<!doctype html><form method="post" action="${origin}/v1/requests/${payment}/execute"><button>Send</button></form>`;
  const site = createServer((_, response) => response.end(form)).listen(0, '127.0.0.1').unref();
  await once(site, 'listening');
  await page.goto(`http://localhost:${site.address().port}`);
  const [response] = await Promise.all([page.waitForResponse(/execute$/), press('Send')]);
  assert.equal(response.status(), 403);
});
