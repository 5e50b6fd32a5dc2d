// Two administrators at their own approvers, behind the lying relay: one at a desk, one in a window of a phone's size.
// Once the key is there, nobody types a command.
import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import { writeFileSync } from 'node:fs';
import { after } from 'node:test';
import { chain, enact, hex, lie, rest, shell, signedBy, startApprover, until } from '../grid.mjs';
import { assertOnFirstScreen, inspect, inspectLayout } from './inspect.mjs';
import { button, dialog, follow, main, MARKUP, navigate, offered, page, PAYEE, sees, settled, step } from './page.mjs';

const ACCOUNT = '/v1/wallet/accounts/desk';
const SUPPLIER = '0xde709f2102306220921060314715629080e2fb77';
const SENDER = '0x976EA74026E726554dB657fA54763abd0C3a0aa9';
const RULES = `
token eip155:31337/coin ETH 18
price ETH 3000 USD ${new Date().toISOString().slice(0, 10)}
list book ${PAYEE}
deposits screened by local
permit transfer to book each 10000 USD fee 0.1 ETH
`;

const ada = { number: 1, window: { width: 1440, height: 800 } };
const ben = { number: 2, window: { width: 360, height: 640 } };
const stop = () => [ada, ben].forEach(person => person.stop?.());
after(stop);

let account;

// enrolling.mjs goes on with this key and these people.
export { account, ACCOUNT, ada, approve, ben, click, order, refuseDeposit, SENDER, sign, visit };

async function visit(person, path = '') {
  await page.setViewportSize(person.window);
  await page.goto('about:blank');
  await page.goto(`${person.address.origin}/console/#/${path}`);
  await main.locator('h1').waitFor();
  await settled();
}

const click = name => button(name).click();

async function sign(what) {
  await click(`Sign ${what}`);
  await dialog.waitFor({ state: 'detached' });
}

async function approve() {
  await click('Approve');
  await sign('approval');
}

/** Ada sends the open form and approves its request, which Ben finds in his inbox. */
async function enactProposal(reason, name, ...shown) {
  await dialog.getByLabel('Reason').fill(reason);
  await navigate(() => click('Ask the quorum'));
  for (const text of shown) await sees(text);
  await inspectLayout(name);
  await approve();
  await sees('You have approved it');
  await visit(ben, 'requests');
  await navigate(() => main.locator('tr', { hasText: reason }).getByRole('link').click());
  await approve();
  await sees('Approved and carried out');
}

async function order(id) {
  const payment = await rest(`${ACCOUNT}/payments`, { id, to: 'supplier', amount: '0.5', purpose: `invoice ${id}` });
  assert.ok(payment.requestId, payment.detail);
  return payment.requestId;
}

async function refuseDeposit() {
  const screenings = `/v1/clusters/1/screenings/${account.key}`;
  const [{ id }] = (await until(screenings, waiting => waiting.items.length > 0)).items;
  const seconds = Math.floor(Date.now() / 1000);
  const statement = Buffer.concat([
    Buffer.from('VaultGrid/v1/verdict\0'),
    Buffer.from(`${id.slice(2)}00${seconds.toString(16).padStart(16, '0')}`, 'hex'),
    createHash('sha256').update(MARKUP).digest(),
  ]);
  const time = new Date(seconds * 1000).toISOString().replace('.000', '');
  const verdict = { sheet: id, clears: false, time, reason: MARKUP, ...signedBy('client', statement) };
  const judged = await rest(`${screenings}/verdicts`, verdict);
  assert.equal(judged.state, 'refused', judged.detail);
}

step('an administrator’s certificate is enough to get into their approver', async () => {
  writeFileSync('desk.txt', RULES);
  shell(`vaultgrid key create desk --custody shared --scheme ecdsa --holders 1/1,2/1,3/1 --faulty 1 \\
    --quorum 2 --admin admin-1.pem --admin admin-2.pem --allow-path 'm/44/60/*/0/*' \\
    --rules desk.txt --permit client.pem --purpose desk --out desk.json`);
  await enact('desk');
  shell('vaultgrid wallet open desk --chain local --cluster 1 --key desk; vaultgrid wallet watch desk');
  account = await rest(ACCOUNT);
  await chain('eth_sendTransaction', { from: SENDER, to: account.address, value: '0x29a2241af62c0000' });

  for (const person of [ada, ben]) {
    Object.assign(person, await startApprover(person.number));
    await page.goto(person.address.href);
    await page.getByText(`admin/${person.number}`).first().waitFor();
    assert.doesNotMatch(page.url(), /token/);
  }
});

step('two approvers release a deposit that the screener has refused', async () => {
  await refuseDeposit();
  for (const person of [ada, ben]) {
    assert.equal((await rest(`${ACCOUNT}/deposits`)).items[0].state, 'held');
    await visit(person, person === ada ? '' : `cases/${account.key}/refused`);
    if (person === ada) {
      await follow('A deposit of 3 ETH is held');
      await inspect('approver-key');
    } else {
      await click('Open');
    }
    await click('Release');
    await dialog.getByText('Release this deposit?').waitFor();
    await dialog.getByText(SENDER).waitFor();
    await dialog.getByLabel('Reason').fill('case 17: a namesake');
    if (person === ada) await inspectLayout('approver-release');
    await sign('release');
  }
  await until(`${ACCOUNT}/deposits`, ({ items }) => items[0].state === 'final');
});

step('two approvers add a payee', async () => {
  await visit(ada, 'keys');
  await follow('desk');
  await click('Add a payee');
  await dialog.getByLabel('Address').fill(SUPPLIER);
  await dialog.getByLabel('Name').fill('supplier');
  await inspectLayout('approver-payee-form');
  await enactProposal('a new supplier', 'approver-payee', SUPPLIER);
});

step('one approver freezes the key, two approve a payment, and it is paid once they have lifted the freeze', async () => {
  const id = await order('17');
  await visit(ben, `keys/${account.key}`);
  await click('Freeze');
  await dialog.getByLabel('Reason').fill('the backend leaks');
  await click('Sign freeze');
  await sees('The freeze holds');
  await inspectLayout('approver-receipts');

  await visit(ada, `request/${id}`);
  await sees('The key signs nothing until');
  await assertOnFirstScreen('approver-payment', [main.locator('h1'), main.locator('.recipient .address'), button('Approve')]);
  await approve();
  await visit(ben, `request/${id}`);
  await approve();
  await until(`${ACCOUNT}/payments/17`, payment => /frozen/.test(payment.detail));

  await visit(ada);
  await inspectLayout('approver-inbox');
  await follow('Frozen: desk');
  await click('Lift');
  await enactProposal('the leak is closed', 'approver-lift', /the freeze of .+ is lifted/i, 'Lift a freeze of the key desk');
  await until(`${ACCOUNT}/payments/17`, payment => ['included', 'final'].includes(payment.state));
  assert.equal(BigInt(await chain('eth_getBalance', SUPPLIER, 'latest')), 5n * 10n ** 17n);
});

step('the page never shows one request and signs another', async () => {
  const id = await order('18');
  const real = await rest(`/v1/requests/${id}`);
  const harmless = Buffer.from(real.request.slice(2), 'hex').toString().replace('invoice 18', 'only a test');

  // The relay shows other bytes beside the true hash, and has the true ones back when Ada signs.
  lie({ request: hex(Buffer.from(harmless)) });
  await visit(ada, `request/${id}`);
  await sees('only a test');
  await click('Approve');
  await inspectLayout('approver-confirmation');
  lie({});
  await click('Sign approval');
  await sees('Nothing was signed');
  await sees('The request has changed');
  assert.deepEqual(await offered(), []);
  assert.equal((await rest(`/v1/requests/${id}`)).approvals, 0);

  await visit(ben, `request/${id}`);
  await click('Reject');
  await dialog.getByLabel('Reason').fill('the relay lies');
  await sign('rejection');
  await sees('Rejected by');
});
