// Answers that come late, change or fail, and text that is made to mislead.
import assert from 'node:assert/strict';
import { rest } from '../grid.mjs';
import {
  ACCOUNT,
  answering,
  fileAnother,
  main,
  offered,
  open,
  order,
  page,
  PAYEE,
  press,
  sees,
  shown,
  step,
} from './page.mjs';

const TOO_LATE = { status: 504, code: 'grid.unavailable', detail: 'the grid did not answer in time' };
const TOO_MANY = { status: 429, code: 'caller.limit', detail: 'too many calls' };

const statusPath = id => `/v1/requests/${id}`;
const readingPath = id => `/console/api/requests/${id}`;

/** Opens a new request, of which the grid tells this status and the relay this reading. */
async function openChanged({ status, reading }) {
  const id = await fileAnother();
  const answers = {
    [`GET ${statusPath(id)}`]: { ...(await rest(statusPath(id))), ...status },
    [`GET ${readingPath(id)}`]: { ...(await rest(readingPath(id))), ...reading },
  };
  await answering(answers, () => open(`request/${id}`));
  return id;
}

/** Has the console send an order that the relay refuses in this way. */
const sendInVain = (name, sent, refusal) =>
  answering({ [`POST /v1/wallet/accounts/${name}/payments`]: refusal }, () =>
    page.evaluate(
      async ([account, members]) => {
        const { send } = await import('/console/wallet/ordering.js');
        await send(account, members).catch(() => null);
      },
      [{ name }, sent],
    ),
  );

const nextId = name =>
  page.evaluate(async account => (await (await import('/console/wallet/ordering.js')).nextOrder(account)).id, { name });

step('a request that is swapped under its id while it is read can’t be approved', async () => {
  const [id, other] = [await fileAnother(), await fileAnother(undefined, { purpose: 'swapped in' })];
  const swapped = {
    [`GET ${statusPath(id)}`]: { ...(await rest(statusPath(other))), requestId: id, changed: new Date().toISOString() },
    [`GET ${readingPath(id)}`]: await rest(readingPath(other)),
  };
  await open(`request/${id}`);
  await answering(swapped, () => sees(/swapped in|another request under this id/));
  assert.deepEqual(await offered(), []);
});

step('no passkey approves a request whose document the grid keeps back', async () => {
  await openChanged({ reading: { isRead: false } });
  assert.doesNotMatch(await main.textContent(), /One touch approves/);
  await press('Approve');
  await sees('Approve with your own key');
});

step('the expiry is the one that is signed, and approvers are marked as the grid’s word', async () => {
  const id = await openChanged({ status: { expires: '2001-01-01T00:00:00Z' } });
  const expires = await main.locator('dt:text-is("Expires") + dd time').getAttribute('datetime');
  assert.equal(Date.parse(expires), Date.parse((await rest(statusPath(id))).expires));
  assert.match(await main.locator('section', { hasText: /^Approvals/ }).textContent(), /all of it is the grid’s word/);
});

step('a long name in typed data leaves room for the values', async () => {
  const facts = [{ label: `message.${'W'.repeat(60)}`, value: PAYEE }];
  const size = page.viewportSize();
  await page.setViewportSize({ ...size, width: 360 });
  await openChanged({ reading: { facts } });
  const value = await main.locator('.brief dd').first().boundingBox();
  await page.setViewportSize(size);
  assert.ok(value.width > 80 && value.x + value.width <= 360, JSON.stringify(value));
});

step('a request that can’t be read hides no other', async () => {
  const id = await fileAnother();
  await answering({ [`GET ${readingPath(id)}`]: TOO_MANY }, async () => {
    await open('requests');
    assert.match(await main.textContent(), /Pay 1\.5 ETH/);
    assert.match(await main.locator('tr', { has: page.locator(`[href$="${id}"]`) }).textContent(), /not read/);
  });
});

step('fillers are spelled out, and an address keeps its first letter and all its characters', async () => {
  const bitcoin = 'bc1qw508d6qejxtdg4y5r3zarvary0c5xw7kv8f3t4 looks like';
  const texts = await page.evaluate(async warning => {
    const { h } = await import('/console/ui/dom.js');
    const { address, said, sentence } = await import('/console/ui/text.js');
    const parts = [said('a\u3164\u2800\ufe0f\u034f'), sentence(warning), address('abc\u{e0041}\nd')];
    return parts.map(part => h('p', {}, part).textContent);
  }, bitcoin);
  assert.deepEqual(texts, ['a\\u{3164}\\u{2800}\\u{fe0f}\\u{34f}', bitcoin, 'abc\\u{e0041}\\u{a}d']);
});

step('an order without an answer keeps its id through a refused retry, and through another tab’s order', async () => {
  await sendInVain('retried', { id: 'first' }, TOO_LATE);
  await sendInVain('retried', { id: 'first' }, TOO_MANY);
  await sendInVain('shared', { id: 'first' }, TOO_LATE);
  await sendInVain('shared', { id: 'another' }, TOO_MANY);

  // These accounts are made up, and a grid that lacks a whole cluster can't confirm that it has no such account.
  const unknown = { status: 404, code: 'resource.unknown', detail: 'there is no such payment' };
  const answers = {
    'GET /v1/wallet/accounts/retried/payments/first': unknown,
    'GET /v1/wallet/accounts/shared/payments/first': unknown,
  };
  await answering(answers, async () =>
    assert.deepEqual([await nextId('retried'), await nextId('shared')], ['first', 'first']),
  );
});

step('an order is offered again in its own asset, also while none of that is available', async () => {
  const { items } = await rest(`${ACCOUNT}/balances`);
  const { contract } = items.find(({ asset }) => asset === 'USDC');
  const balances = items.map(balance => (balance.contract === contract ? { ...balance, available: '0' } : balance));
  await sendInVain('treasury', { id: 'again', to: PAYEE, amount: '900', asset: contract }, TOO_LATE);
  await answering({ [`GET ${ACCOUNT}/balances`]: { items: balances } }, () => open('pay/treasury'));
  assert.equal(await main.getByLabel('Asset').inputValue(), contract);
  await press('Dismiss');
  assert.notEqual(await nextId('treasury'), 'again');
});

step('a command has no word of the grid’s', async () => {
  const account = { ...(await rest(ACCOUNT)), name: 'treasury?;reboot;', alarm: 'a payment is lost' };
  await answering({ [`GET ${ACCOUNT}`]: account }, () => open('wallet/treasury'));
  assert.doesNotMatch(await main.textContent(), /reboot|Try again/);
  assert.equal(await shown('repair'), 'vaultgrid wallet repair treasury');
});

step('a payment that was signed while its cancellation was confirmed doesn’t pass for dropped', async () => {
  const payment = await order('raced', {});
  const cancel = `${ACCOUNT}/payments/raced/cancel`;
  await open('payment/treasury/raced');
  await press('Cancel payment');
  await sees('It is dropped at once');
  await rest(cancel, {});
  await answering({ [`POST ${cancel}`]: { ...payment, state: 'sent' } }, async () => {
    await press('Cancel the payment');
    await sees('may still be paid');
  });
});
