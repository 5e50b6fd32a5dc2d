// A week of the same two administrators: changes that are open at once, a thief's payment, a refused deposit, and the statement.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { chain, rest, until } from '../grid.mjs';
import { account, ACCOUNT, ada, approve, ben, click, order, refuseDeposit, SENDER, sign, visit } from './deciding.mjs';
import { inspectLayout } from './inspect.mjs';
import { dialog, follow, main, navigate, page, PAYEE, sees, step } from './page.mjs';

const PAYEES = Array.from({ length: 20 }, (_, place) => `Shop ${place};0x${String(place + 10).repeat(20)}`);

const rowWith = text => main.locator('tr', { hasText: text });

async function ask(open, reason) {
  await visit(ada, `keys/${account.key}`);
  await open();
  await dialog.getByLabel('Reason').fill(reason);
  await navigate(() => click('Ask the quorum'));
  await approve();
  return new URL(page.url()).hash.slice(2);
}

const askPrice = (dollars, reason) =>
  ask(async () => {
    await click('Change');
    await dialog.getByLabel('Price in USD').fill(dollars);
  }, reason);

const askRemoval = (payee, reason) => ask(() => rowWith(payee).getByRole('button', { name: 'Remove' }).click(), reason);

async function benApproves(title) {
  await visit(ben);
  await follow(title);
  await approve();
}

const isDone = path => until(`/v1/requests/${path.slice('request/'.length).split('?')[0]}`, ({ state }) => state === 'done');

step('three changes are open at once, and are approved as one request that shows them all', async () => {
  await askPrice('3100', 'monthly price');
  await ask(async () => {
    await click('Add from a file');
    const buffer = Buffer.from(`\ufeffName;Address\r\n${PAYEES.join('\r\n')}\r\n`, 'utf16le');
    await dialog.getByLabel('File').setInputFiles({ name: 'shops.csv', mimeType: 'text/csv', buffer });
  }, 'the shops');
  await askRemoval(PAYEE, 'it was robbed');

  await visit(ben);
  assert.equal(await main.locator('.needs li', { hasText: 'for the key desk' }).count(), 3);
  await inspectLayout('week-inbox');
  await visit(ben, `keys/${account.key}`);
  await navigate(() => click('Approve 3 changes as one'));
  for (const part of ['3100', 'shop-19', PAYEE]) await sees(part);
  await inspectLayout('week-combined');
  await approve();
  const all = new URL(page.url()).hash.slice(2);
  await visit(ada, all);
  await approve();
  await isDone(all);

  await visit(ada, `keys/${account.key}`);
  await sees('3,100.00 USD');
  await sees('shop-19');
  assert.equal(await main.getByRole('table', { name: 'Payees' }).getByText(PAYEE).count(), 0);
});

step('a price that a removal has overtaken is filed again, and its asker withdraws another', async () => {
  const price = await askPrice('3200', 'the market has moved');
  await askRemoval('shop-19', 'it has closed');
  await benApproves('Remove the payee shop-19');
  await until(`/v1/requests/${price.slice('request/'.length).split('?')[0]}`, ({ state }) => state === 'refused');

  await visit(ada, price);
  await inspectLayout('week-overtaken');
  await follow('This one was filed again');
  await approve();
  await benApproves('Set the price of ETH to 3200.00 USD');
  await sees('Approved and carried out');

  await askPrice('32000', 'a slip');
  await visit(ada, `keys/${account.key}`);
  await click('Withdraw');
  await sees('Withdrawn by');
});

step('a lift shows who froze and what will leave, and a thief’s payment is rejected there', async () => {
  const theft = await order('theft');
  await rest(`${ACCOUNT}/payments`, { id: 'own', to: 'supplier', amount: '0.01', purpose: 'by an own call', callerSigns: true });
  await visit(ben, `keys/${account.key}`);
  await click('Freeze');
  await dialog.getByLabel('Reason').fill('strange orders');
  await click('Sign freeze');
  await sees('The freeze holds');
  for (const person of [ada, ben]) {
    await visit(person, `request/${theft}`);
    await sees('1,600.00 USD');
    await sees('The rule that permits it');
    await approve();
  }

  const lift = await ask(() => click('Lift'), 'the backend has a new key');
  await visit(ben, lift);
  await sees('strange orders');
  await inspectLayout('week-lift');
  await rowWith('invoice theft').getByRole('button', { name: 'Reject' }).click();
  await dialog.getByLabel('Reason').fill('nobody ordered it');
  await sign('rejection');
  await rowWith('by an own call').getByRole('button', { name: 'Stop' }).click();
  await click('Stop payment');
  await until(`${ACCOUNT}/payments/own`, payment => payment.stoppedBy && payment.state === 'dropped');
  await approve();
  await isDone(lift);
  await until(`${ACCOUNT}/payments/theft`, payment => payment.rejected);
});

step('a refused deposit is blocked, and then returned', async () => {
  const [{ address }] = (await rest(`${ACCOUNT}/addresses`, { references: ['10017'] })).items;
  await chain('eth_sendTransaction', { from: SENDER, to: address, value: '0x16345785d8a0000' });
  await refuseDeposit();
  await visit(ada, `keys/${account.key}`);
  await click('Block');
  await dialog.getByLabel('Reason').fill('case 19');
  await sign('block');
  const [{ id }] = (await until(`${ACCOUNT}/deposits`, ({ items }) => items[0].state === 'blocked')).items;

  await visit(ada, `cases/${account.key}/blocked`);
  await click('Open');
  await click('Return');
  await dialog.getByLabel('Return it to').fill('supplier');
  await navigate(() => click('Ask the quorum'));
  await sees(id);
  await approve();
  await visit(ben, new URL(page.url()).hash.slice(2));
  await approve();
  await until(`${ACCOUNT}/deposits`, ({ items }) => items[0].state === 'returned');
});

step('an administrator sees the key’s payments, and downloads a statement that adds up', async () => {
  await rest(`${ACCOUNT}/reconciliations`, null);
  const [books] = (await until(`${ACCOUNT}/reconciliations`, ({ items }) => items[0].finished)).items;
  await visit(ben, 'wallet/desk');
  await sees('invoice 17');
  await inspectLayout('week-account');

  await visit(ada, 'wallet/desk/statement');
  const [file] = await Promise.all([page.waitForEvent('download'), click('Download CSV')]);
  await inspectLayout('week-statement');
  const statement = readFileSync(await file.path(), 'utf8');
  assert.match(statement, /"17","final",.*"admin\/1 admin\/2",3000,1500\.00,"USD"/);
  assert.match(statement, /"returned",\w+,"10017",/);
  assert.ok(statement.includes(`"closing",,,"ETH",${books.assets[0].closing},`), statement);
  assert.doesNotMatch(statement, /unexplained/);
});
