// What an approver reads of fees, of the paying account and of the grid's word, and that each word has one meaning.
import assert from 'node:assert/strict';
import { rest } from '../grid.mjs';
import { inspect, inspectLayout } from './inspect.mjs';
import { ACCOUNT, answering, main, open, order, page, sees, step } from './page.mjs';

const SUPPLIER = '0x70997970C51812dc3A010C7d01b50e0d17dc79C8';

const brief = main.locator('.brief');
const fact = label => brief.locator(`dt:text-is("${label}") + dd`);
const weiOf = ether => BigInt(ether.replace(/\.(\d*)|$/, (_, fraction = '') => fraction.padEnd(18, '0')));
const signedIn = async id => JSON.parse(Buffer.from((await rest(`/v1/requests/${id}`)).request.slice(2), 'hex'));

let later;

/** A payment behind an unsigned one, so that its approvals also fill gaps. */
async function openLater() {
  if (!later) {
    await order('earlier', { to: SUPPLIER });
    later = await order('later', { to: SUPPLIER, purpose: 'paper, April' });
  }
  await open(`request/${later.requestId}`);
}

async function openWithFacts(...more) {
  await openLater();
  const path = `/console/api/requests/${later.requestId}`;
  const reading = await rest(path);
  await open('requests?state=expired');
  await page.reload();
  await sees('History');
  await answering({ [`GET ${path}`]: { ...reading, facts: [...reading.facts, ...more] } }, openLater);
}

step('one figure is the most that fees can be, with raised fees and gap fillers, and its parts unfold', async () => {
  await openLater();
  const { feeCeiling, gaps, gapFee } = await signedIn(later.requestId);
  const nonces = gaps.map(range => range.split('-').map(BigInt)).reduce((sum, [first, last = first]) => sum + last - first + 1n, 0n);
  assert.deepEqual(await brief.locator('dt', { hasText: /fee/i }).allTextContents(), ['Fee at most']);
  assert.equal((await fact('Fee at most').innerText()).match(/ETH/g).length, 1);

  const figure = fact('Fee at most').locator('.amount');
  const exact = (await figure.getAttribute('title')) ?? (await figure.textContent());
  assert.equal(weiOf(/[\d.]+/.exec(exact)[0]), BigInt(feeCeiling) + nonces * BigInt(gapFee));

  await brief.getByText('How it adds up, with gap fees').press('Enter');
  assert.match(await fact('Fee at most').innerText(), /First attempt: [\d.]+ ETH\s+Fee ceiling: .+\s+Gap fees: /);
  await inspect('fees', { phone: true });
});

step('“says the grid” stands once, and each fact of the grid’s is marked for the eye and for screen readers', async () => {
  await openLater();
  assert.equal((await page.locator('body').textContent()).match(/says the grid/gi).length, 1);

  const { address } = await rest(ACCOUNT);
  const marked = ['never paid before', `treasury (${address})`, 'client/local'];
  assert.deepEqual(await brief.locator('.hearsay').allTextContents(), [
    ...marked.map(words => `The grid’s word: ${words}`),
    'says the grid',
  ]);
  assert.equal((await brief.ariaSnapshot()).match(/The grid’s word: /g).length, marked.length);
  assert.equal(await main.getByRole('heading', { name: /^(Approvals|Payment|Request) .*the grid’s word/ }).count(), 3);
  for (const mark of await main.locator('.hearsay').all()) {
    assert.equal(await mark.evaluate(element => getComputedStyle(element).borderTopStyle), 'dashed');
    assert.ok(await mark.locator('.icon').first().isVisible());
  }
});

step('of several payees only the history is the grid’s word, and a signed text that ends like it is shown whole', async () => {
  await openWithFacts(
    { label: 'payees', value: '2 in the address book; paid before, says the grid' },
    { label: 'memo', value: 'all is well, says the grid' },
  );
  assert.equal(await fact('Payees').textContent(), '2 in the address book The grid’s word: paid before');
  assert.equal(await fact('Memo').textContent(), 'all is well, says the grid');
  assert.equal(await fact('Memo').locator('.hearsay').count(), 0);
  await page.reload();
  await sees('Technical details');
});

step('an account’s name stands before its signed key, and the path is a detail, also once the request has ended', async () => {
  const { path } = await rest(ACCOUNT);
  async function assertNamed() {
    const [name, signed, ...others] = await fact('From').locator('p').all();
    assert.match((await name?.textContent()) ?? '', /^The grid’s word: treasury/);
    assert.equal(await signed.textContent(), 'the key treasury');
    assert.ok((await main.locator('details.card').textContent()).includes(`${path} of the key treasury in cluster 1`));
    assert.equal(await signed.locator('.hearsay').count(), 0);
    assert.deepEqual(others, []);
  }
  await openLater();
  await assertNamed();
  await rest(`${ACCOUNT}/payments/later/cancel`, {});
  await sees('Payment dropped');
  await openLater();
  await assertNamed();
  await inspectLayout('ended');
});

step('only a deposit is “held”: no node, share, payment or session is', async () => {
  const cluster = await rest('/v1/clusters/1');
  const [safety] = (await rest('/v1/key-safety?name=treasury')).items;
  const lack = { holdersSummary: 'has 1 of 2; 1/1 is suspended', holdersRemedy: 'find out why a node is suspended' };
  const detail = 'waits for a payment of another account of this address, which has nonce 0 and is held up';
  const reason = { name: 'earlier-payment', remedy: 'time', nonce: 0 };
  const stuck = { ...(await order('delayed', { to: SUPPLIER })), state: 'sent', detail, reason };
  const answers = {
    'GET /v1/clusters/1': { ...cluster, nodes: cluster.nodes.map(node => ({ ...node, phase: 'held' })) },
    'GET /v1/key-safety?cached=true&limit=500': { items: [{ ...safety, ...lack }] },
    [`GET ${ACCOUNT}/payments?state=sent&limit=100`]: { items: Array(6).fill(stuck) },
    [`GET ${ACCOUNT}/payments/delayed`]: stuck,
  };
  const pages = {
    '': [/1\/1 suspended/, /1\/1 is suspended/, /why a node is suspended/, /1 more payment stuck/],
    clusters: [/Node.1\/1\s+suspended/],
    'payment/treasury/delayed': [/nonce 0 and is stuck/],
    sessions: [/For requests/],
    keys: [/has its share/],
  };
  await answering(answers, async () => {
    for (const [path, expected] of Object.entries(pages)) {
      await open(path);
      const text = await main.innerText();
      assert.doesNotMatch(text, /\bheld\b/i);
      for (const words of expected) assert.match(text, words);
    }
  });
});
