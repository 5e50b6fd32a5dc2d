import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { test } from 'node:test';
import { connect } from '@vaultgrid/client';

const { ACCOUNT: account, SCREENER: files } = process.env;
const [cleared, listed, doubtful] = [1, 2, 3].map(() => `0x${randomBytes(20).toString('hex')}`);
const payer = await (await connect()).wallet.payer(account);
const { wallet } = await connect({ certificateFile: `${files}.pem`, keyFile: `${files}.key` });

const [asked, troubles, stop] = [[], [], new AbortController()];
let isProviderDown = true;

function judge(sheet, status) {
    asked.push([status.payment, sheet.lines[0].amount]);
    const names = (address) => sheet.parties.some((party) => party.toLowerCase() === address);
    if (names(doubtful) && isProviderDown) throw new Error('the provider is down');
    return names(listed) ? { verdict: 'refuse', reason: 'listed:\n<b>\u202e\u{1f600}' } : { verdict: 'clear' };
}

const running = (await wallet.screener(account)).run(judge, { signal: stop.signal, onTrouble: (error) => troubles.push(error) });

async function settle(order) {
    let payment;
    for (let tries = 0; tries < 10 && (payment?.state ?? 'unsigned') === 'unsigned'; tries++) payment = await payer.pay(order);
    return payment;
}

test('a cleared payment is signed after one question', async () => {
    assert.ok((await settle({ id: 'cleared', to: cleared, amount: '2.5', asset: 'USDC' })).hash);
    assert.deepEqual(asked, [['cleared', 2_500_000n]]);
});

test('a refusal ends a payment, whatever its reason has in it', async () => {
    const { state, screening } = await settle({ id: 'listed', to: listed, amount: '1' });
    assert.deepEqual([state, screening.reason], ['dropped', 'listed: <b>??']);
});

test('an exception is no verdict, and the screener is asked again', async () => {
    const order = { id: 'doubtful', to: doubtful, amount: '1' };
    const { state, screening } = await payer.pay(order);
    assert.deepEqual([state, screening.state, troubles[0].message], ['unsigned', 'waiting', 'the provider is down']);
    isProviderDown = false;
    assert.ok((await settle(order)).hash);
});

test('a signal ends the screener', () => (stop.abort(), running));

test('one decision of a reviewer clears an own call while the screener is stopped', async () => {
    const { KEY, REVIEWER } = process.env;
    const grid = await connect({ certificateFile: `${REVIEWER}.pem`, keyFile: `${REVIEWER}.key` });
    const reviewer = (await grid.key(KEY)).reviewer();
    const order = { id: 'reviewed', to: cleared, amount: '1' };
    await payer.pay(order);
    const [waiting] = (await reviewer.list()).items;
    await reviewer.decide(waiting, 'clear', 'a known customer');
    await assert.rejects(reviewer.decide(waiting, 'refuse', 'too late'), { code: 'state.conflict' });
    assert.ok((await settle(order)).hash);
});
