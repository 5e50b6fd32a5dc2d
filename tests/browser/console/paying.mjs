// Balances, and a payment from the form to its final block.
import assert from 'node:assert/strict';
import { approveAs, chain, rest, shell, until } from '../grid.mjs';
import { assertOnFirstScreen, inspect, inspectLayout } from './inspect.mjs';
import {
  ACCOUNT,
  button,
  choose,
  day,
  dialog,
  drop,
  follow,
  main,
  MARKUP,
  offered,
  open,
  order,
  page,
  PAYEE,
  press,
  runAs,
  sees,
  shown,
  step,
} from './page.mjs';

step('amounts are rounded and summed as decimals', async () => {
  const results = await page.evaluate(async () => {
    const { grouped, rounded, sum } = await import('/console/decimals.js');
    return [
      ...['99.999999999999999999', '0.000000000000000001', '0.00012349', '9007199254740993.019', '100', '0'].map(text =>
        rounded(text),
      ),
      ...['0.99999', '1.5'].map(text => rounded(text, { up: true })),
      sum(['0.1', '0.2', '9007199254740993']),
      grouped('1234567.1234'),
    ];
  });
  assert.deepEqual(results, [
    '99.9999',
    '0.000000000000000001',
    '0.0001234',
    '9007199254740993.01',
    '100',
    '0',
    '1',
    '1.5',
    '9007199254740993.3',
    '1,234,567.1234',
  ]);
});

step('balances stand before charts, rounded, and a key press shows every digit', async () => {
  await chain('anvil_setBalance', (await rest(ACCOUNT)).address, `0x${1234_567890123456789012n.toString(16)}`);
  await until(`${ACCOUNT}/balances`, ({ items }) => items?.[0].amount.startsWith('1234'));
  await open('');
  assert.deepEqual(await main.locator('h2').allTextContents(), [
    'What needs you',
    'Balances',
    'Recent requests',
    'Clusters',
  ]);
  await sees('1,000,000');
  await press('≈ 1,234.56');
  await sees('1,234.567890123456789012');
  await inspectLayout('exact');
});

/** The grid takes each order, and the page never hears of it. */
async function losingAnswers(work) {
  await page.evaluate(() => {
    const { fetch } = window;
    window.restoreFetch = () => (window.fetch = fetch);
    window.fetch = async (path, options) => {
      const response = await fetch(path, options);
      if (path.endsWith('/payments') && options.method === 'POST') throw new TypeError('lost');
      return response;
    };
  });
  await work();
  await page.evaluate(() => restoreFetch());
}

async function review(amount) {
  await main.getByLabel('Payee').fill(PAYEE);
  await main.getByLabel('Amount').fill(amount);
  await main.getByLabel('Purpose').fill(MARKUP);
  await press('Review');
}

step('a double click, a retry and a reload order one payment', async () => {
  await follow('Pay');
  await review('1,5');
  assert.equal(await main.locator('input:invalid').getAttribute('name'), 'amount');
  await review('99999');
  await sees('chain.');
  await inspect('pay');
  const [preview] = await Promise.all([page.waitForResponse(/preview$/), review('1.5')]);
  const { feeCeiling } = await preview.json();
  await sees('Order this payment?');
  await inspect('pay-review');
  await losingAnswers(async () => {
    await button('Order payment').dblclick();
    await sees('The order may have arrived');
  });
  await losingAnswers(async () => {
    const [response] = await Promise.all([page.waitForResponse(/payments$/), press('Order payment')]);
    assert.equal(response.request().postDataJSON().feeCeiling, feeCeiling, 'the ceiling that was shown is ordered');
    await sees('The order may have arrived');
  });
  await open('pay/treasury');
  await sees('An order got no answer, but it arrived');
  const { items } = await rest(`${ACCOUNT}/payments`);
  assert.equal(items.length, 1);
  day.payment = items[0].requestId;
  await follow('1.5 ETH to');
  await sees('Waits for approvals');
  assert.deepEqual(await offered(), ['Cancel payment']);
});

step('that an order arrived is told until the user dismisses it', async () => {
  await open('pay/treasury');
  assert.match(await main.textContent(), /got no answer, but it arrived/);
  await press('Dismiss');
  await open('pay/treasury');
  assert.doesNotMatch(await main.textContent(), /got no answer/);
});

step('amount, payee, Approve and Reject are on the first screen', async () => {
  await follow('Overview');
  await sees(MARKUP);
  await follow(`Pay 1.5 ETH to ${PAYEE}`);
  await sees(MARKUP);
  await sees('never paid before');
  await sees('A hostile relay could lie on this page');
  await sees('Nobody has compared it with an order.');
  await assertOnFirstScreen('request', [
    main.getByRole('heading', { name: 'Pay 1.5 ETH' }),
    main.getByText(PAYEE).first(),
    button('Approve'),
    button('Reject'),
  ]);
  await inspect('request', { phone: true });
});

step('the payment is approved by one touch and by a dropped file, and becomes final', async () => {
  await press('Approve');
  await sees('Treasurer (admin/1) approved');
  await press('Approve');
  await choose('client.pem');
  await sees('client.pem is not an approval');
  await dialog.getByText('without the grid').press('Enter');
  await inspect('approve');
  const hash = await main.locator('.fingerprint').textContent();
  assert.match(shell(await shown('request fetch')), new RegExp(`hash: +0x${hash}\n`));
  const approve = await shown('.approval');
  runAs(2, approve);
  await drop(approve.split(' ').at(-1));
  await sees('Controller (admin/2) approved');
  await sees('Payment final');
  assert.match(await page.locator('#announcer').textContent(), /The payment is final/);
  assert.deepEqual(await offered(), []);
  await inspectLayout('final');
});

step('a payment that is in no block is sped up once, and cancelled', async () => {
  await chain('evm_setIntervalMining', 0);
  const { requestId } = await order('stuck', { purpose: 'hosting, January' });
  for (const number of [1, 2]) await approveAs(number, requestId);
  await open('payment/treasury/stuck');
  await sees('Payment sent');
  assert.deepEqual(await offered(), ['Speed up', 'Cancel payment']);
  await inspect('payment');
  await press('Speed up');
  await page.keyboard.press('Escape');
  assert.equal(await page.locator(':focus').textContent(), 'Speed up');
  await press('Speed up');
  await button('Raise the fee').dblclick();
  await dialog.waitFor({ state: 'detached' });
  await press('Cancel payment');
  await inspectLayout('cancel');
  await press('Cancel the payment');
  await dialog.waitFor({ state: 'detached' });
  const { transactions } = await until(`${ACCOUNT}/payments/stuck`, ({ state }) => state === 'sent');
  assert.deepEqual(
    transactions.map(({ cancels }) => cancels),
    [false, false, true],
  );
  await button('Cancel payment').waitFor({ state: 'detached' });
  await chain('evm_setIntervalMining', 1);
  await sees('Payment cancelled');
  assert.deepEqual(await offered(), []);
});

step('a customer’s deposit is listed', async () => {
  const { items } = await rest(`${ACCOUNT}/addresses`, { references: ['customer-17'] });
  const from = (await chain('eth_accounts')).at(-1);
  await chain('eth_sendTransaction', { from, to: items[0].address, value: `0x${250000000000000001n.toString(16)}` });
  await until(`${ACCOUNT}/deposits`, deposits => deposits.items.length > 0);
  await open('wallet/treasury');
  await follow('Deposits');
  await main.getByRole('row', { name: /customer-17 ≈.0\.25 ETH/ }).waitFor();
  await inspect('deposits');
});
