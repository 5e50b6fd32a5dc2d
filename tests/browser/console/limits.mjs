// The console when things go wrong, when the grid lies, and for a user with few rights.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { chain, enact, origin, rest, shell, until } from '../grid.mjs';
import { inspect } from './inspect.mjs';
import {
  ACCOUNT,
  answering,
  day,
  dialog,
  faults,
  follow,
  main,
  MARKUP,
  offered,
  open,
  order,
  page,
  press,
  sees,
  step,
} from './page.mjs';

step('a stopped watcher needs somebody, and its page says what to do', async () => {
  const { finalBlock } = await rest(`${ACCOUNT}/watch`);
  await chain('evm_setIntervalMining', 0);
  await chain('anvil_reorg', Number(await chain('eth_blockNumber')) - finalBlock + 1, []);
  await chain('evm_setIntervalMining', 1);
  await until(`${ACCOUNT}/watch`, watch => watch.alarm);
  await open('');
  await follow('eip155:31337: the chain has lost the blocks');

  // The chain's accounts share the watcher, and the link leads to one of them.
  const [, account] = /wallet\/(\w+)\/deposits/.exec(page.url());
  await sees(`vaultgrid wallet watch ${account} --resume`);
});

step('an account that waits for its ledger needs somebody, and its page says why', async () => {
  const ledger = { ...(await rest(`${ACCOUNT}/ledger`)), waits: 'it lacks most holders' };
  const { account, waits: cause } = ledger;
  const findings = [{ check: 'wallet', status: 'failed', subject: `account ${account}`, account, cause, wayOut: 'wait' }];
  await answering({ [`GET ${ACCOUNT}/ledger`]: ledger, 'GET /v1/checks': { findings } }, async () => {
    await open('');
    await follow(cause);
    await sees('This account pays nothing now. It lacks most holders');
  });
});

step('a list that nears its end needs somebody, and the page says what to do', async () => {
  await open('clusters');
  await sees('What expires next');
  await sees('ca/admin');

  // The grid's clock stays, so its answer is moved on.
  const { items } = await rest('/v1/expiries');
  const due = { ...items.find(({ owner }) => owner === 'vaultgrid://ca/admin'), stage: 'urgent' };
  await answering({ 'GET /v1/expiries?limit=500': { items: [due] } }, async () => {
    await open('');
    await follow('Revocation list of ca/admin');
    await sees('vaultgrid ca routine');
  });
});

step('a freeze, a limit nearly used and a failing webhook need somebody', async () => {
  const [key] = (await rest('/v1/key-safety?name=treasury')).items;
  const freezes = [{ by: 'vaultgrid://admin/1', reason: 'a leak' }];
  const total = { total: '3', unit: 'ETH', period: '1d', available: '0.1234567', percent: 96, nearlyUsed: true, frees: [] };
  const answers = {
    'GET /v1/key-safety?cached=true&limit=500': { items: [{ ...key, freezes }] },
    'GET /v1/key-limits?limit=500': { items: [{ keyId: 'treasury', totals: [total] }] },
    'GET /v1/webhooks': { items: [{ name: 'ledger', state: 'active', problem: 'the receiver answered 500' }] },
  };
  await answering(answers, async () => {
    await open('');
    await sees('treasury is frozen');
    await sees('nears its limit of 3 ETH in 1d');
    await sees('vaultgrid webhook test ledger');
  });

  await open('clusters');
  await answering({ ...answers, 'GET /v1/webhooks': { status: 503, code: 'grid.unavailable', detail: 'no answer' } }, async () => {
    await open('');
    await sees('No news of webhooks');
    await sees('0.1234 ETH can be paid now');
  });
});

step('a key without a backup needs somebody, and its pages say what it can lose', async () => {
  const [{ holdersSummary }] = (await rest('/v1/key-safety?name=treasury')).items;
  await open('');
  await sees('no backup. To do: run');
  await open('keys');
  await sees('Can lose');
  await open('keys/1/treasury');
  await sees(holdersSummary);
});

step('what screening holds is shown with its reason as text, and with the ways out', async () => {
  await open('wallet/treasury/waiting');
  await sees('Nothing of this key waits for a screener');

  // The key of this grid has no screener, so the answer is made up.
  const { key } = await rest(ACCOUNT);
  const refused = {
    state: 'refused',
    account: 'treasury',
    screeners: ['screen'],
    effects: ['3 ETH came to an address'],
    asked: new Date().toISOString(),
    deposit: { id: 'f00d', reference: 'mallory' },
    verdicts: [{ by: 'client/screen', clears: false, reason: MARKUP }],
  };
  const listing = limit => [`GET /v1/clusters/1/screenings/${key}?state=refused&limit=${limit}`, { items: [refused] }];
  await answering(Object.fromEntries([25, 500].map(listing)), async () => {
    await open('');
    await follow('1 deposit held in');
    await sees(MARKUP);
    await sees('vaultgrid wallet screening release treasury f00d');
    assert.equal(await main.locator('img, b').count(), 0);
    await inspect('refused');
  });
});

// An honest grid refuses such names, purposes and reasons, so here its answers are changed on their way.
step('hostile names, purposes and reasons stay text', async () => {
  const hostile = `${MARKUP}\u202e\u0007\u200f`;
  const spelledOut = `${MARKUP}\\u{202e}\\u{7}\\u{200f}`;
  const { requestId } = await rest(`${ACCOUNT}/payments/doubted`);
  await page.evaluate(text => {
    const members = ['purpose', 'reason', 'payee', 'caller', 'detail', 'reference', 'asset'];
    const { json } = Response.prototype;
    Response.prototype.json = async function () {
      const answer = JSON.stringify(await json.call(this));
      return JSON.parse(answer, (name, value) =>
        members.includes(name) ? text : name === 'to' ? value + text : value,
      );
    };
  }, hostile);

  for (const path of [
    `request/${requestId}`,
    'wallet/treasury/deposits',
    'payment/treasury/doubted',
    'wallet/treasury',
  ]) {
    await open(path);
    await sees(spelledOut);
    assert.doesNotMatch(await main.textContent(), /[\p{Cc}\p{Cf}]/u);
    assert.equal(await main.locator('img, b').count(), 0);
  }
  await page.reload();
  await sees('Balances');
});

step('a user who may only look is offered nothing that the grid would refuse', async () => {
  const { requestId } = await order('last', {});
  writeFileSync(
    'rights.txt',
    'administrators of cluster 1\ngrant see to client/local on cluster 1\ngrant all to client/other on grid\n',
  );
  shell('vaultgrid rights change rights.txt --purpose looking --out rights.json');
  await enact('rights');

  await open('');
  assert.deepEqual(await page.getByRole('link', { name: /^(Pay|Audit log|Devices)$/ }).allTextContents(), []);
  await open('payment/treasury/last');
  await sees('Payment unsigned');
  assert.deepEqual(await offered(), []);
  await open(`request/${requestId}`);
  await press('Approve');
  await sees(`vaultgrid approve ${requestId}`);
  assert.equal(await dialog.locator('.drop').count(), 0);
  await open('audit');
  await sees('Your rights don’t cover this page');
});

step('the browser itself makes no markup of a string', async () => {
  await Promise.all([
    page.waitForEvent('console'),
    assert.rejects(
      page.evaluate(text => {
        document.body.innerHTML = text;
      }, MARKUP),
      /TrustedHTML/,
    ),
  ]);
  faults.length = 0;
});

step('a form of another site is refused, though the browser brings the certificate', async () => {
  const form = `<!doctype html><form method="post" action="${origin}/v1/requests/${day.payment}/execute"><button>Send</button></form>`;
  const site = createServer((_, response) => response.end(form))
    .listen(0, '127.0.0.1')
    .unref();
  await once(site, 'listening');
  await page.goto(`http://localhost:${site.address().port}`);
  const [response] = await Promise.all([page.waitForResponse(/execute$/), press('Send')]);
  assert.equal(response.status(), 403);
});
