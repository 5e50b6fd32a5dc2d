import assert from 'node:assert/strict';
import { createHash, createPrivateKey, sign, X509Certificate } from 'node:crypto';
import { after, test } from 'node:test';
import { connect } from '@vaultgrid/client';
import { honestly, identityOf, walletBehind } from './lying-relay.js';

const ether = { account: process.env.ACCOUNT, payee: `0x${'11'.repeat(20)}`, thief: `0x${'66'.repeat(20)}` };
const bitcoin = {
    account: process.env.BITCOIN,
    payee: 'bcrt1qw508d6qejxtdg4y5r3zarvary0c5xw7kygt080',
    thief: 'bcrt1qrp33g0q5c5txsp9arysrx4k6zdkfs4nce4xj0gdcccefvpysxf3qzf4jry',
};
const differs = { code: 'grid.unverified', detail: /is not what was ordered/ };
const { wallet: honest } = await connect();
const requestOf = async ({ requestId }) => (await honestly('GET', `/v1/requests/${requestId}`)).json;

async function automine(isOn) {
    const body = JSON.stringify({ jsonrpc: '2.0', id: 1, method: 'evm_setAutomine', params: [isOn] });
    await fetch(process.env.CHAIN, { method: 'POST', headers: { 'content-type': 'application/json' }, body });
}

async function approve(payment) {
    const hash = createHash('sha256')
        .update(Buffer.from((await requestOf(payment)).request.slice(2), 'hex'))
        .digest();
    assert.equal(payment.requestHash, `0x${hash.toString('hex')}`);
    for (const admin of ['admin-1', 'admin-2'].map(identityOf)) {
        const signature = sign('sha256', Buffer.concat([Buffer.from('VaultGrid/v1/approve\0'), hash]), createPrivateKey(admin));
        const approval = {
            certificate: `0x${new X509Certificate(admin.cert).raw.toString('hex')}`,
            signature: `0x${signature.toString('hex')}`,
        };
        assert.equal((await honestly('POST', `/v1/requests/${payment.requestId}/approvals`, approval)).status, 200);
    }
}

after(() => automine(true));

test('a replacement is compared, and so is an order that is repeated once it is signed', async (t) => {
    const { account, payee, thief } = ether;
    await automine(false);
    for (const [id, to] of [
        ['ours', payee],
        ['theirs', thief],
    ]) {
        const payment = await honest.send(account, { id, to, amount: '1' });
        await approve(payment);
        await honest.wait(payment, { until: 'sent' });
    }
    const dearer = { feeCeiling: '0.5' };
    const { requestId } = await honest.speedUp(account, 'theirs', dearer);
    const { wallet } = await walletBehind(t, [
        [/(speed-up|ours\/cancel)$/, async (_, ask) => ({ ...(await ask()), requestId })],
        [/payments$/, async ({ body }, ask) => ({ ...(await ask({ body: { ...body, to: thief } })), to: payee })],
    ]);
    await assert.rejects(wallet.speedUp(account, 'ours', dearer), differs);
    await assert.rejects(wallet.cancel(account, 'ours', dearer), differs);
    await assert.rejects(wallet.send(account, { id: 'theirs', to: payee, amount: '1' }), differs);
    const cancellation = await honest.cancel(account, 'ours', dearer);
    assert.ok(cancellation.requestHash);

    // Whom a speed-up has to pay is the grid's word, until its order is repeated.
    assert.equal((await requestOf(cancellation)).comparisons.length, 1);
    assert.equal((await requestOf({ requestId })).comparisons, undefined);
    await honest.send(account, { id: 'theirs', to: thief, amount: '1' });
    assert.equal((await requestOf({ requestId })).comparisons.length, 1);
});

for (const [chain, { account, payee, thief }] of Object.entries({ ether, bitcoin })) {
    test(`${chain}: a request that differs from its order is refused and withdrawn`, async (t) => {
        const order = { id: 'WD-1', to: payee, amount: '0.1' };
        const dollars = { ...order, asset: 'USDC' };
        const lies = [
            [order, { to: thief }],
            [order, { amount: '0.2' }],
            [{ ...order, feeCeiling: '0.01' }, { feeCeiling: '0.05' }],
            [{ ...order, to: 'acme' }, { to: thief }],
        ];
        if (chain === 'ether')
            lies.push(
                [order, { asset: 'USDC' }],
                [{ ...order, data: '0x01' }, { data: undefined }],
                [dollars, { to: thief }],
                [dollars, { amount: '1' }],
                [dollars, { asset: undefined }],
            );
        let swap;
        const lie = async ({ body }, ask) => ({ ...(await ask({ body: { ...body, ...swap } })), to: payee, amount: '0.1' });
        const { wallet } = await walletBehind(t, [[/payments$/, lie]]);
        for (const [ordered, instead] of lies) {
            swap = instead;
            await assert.rejects(wallet.send(account, ordered), differs, JSON.stringify(instead));
            assert.notEqual((await requestOf(await honest.getPayment(account, 'WD-1'))).state, 'open');
        }
        assert.ok((await honest.send(account, order)).requestHash);
    });

    test(`${chain}: a batch pays each payout once and nobody else`, async (t) => {
        const [first, ...others] = ['P-1', 'P-2', 'P-3'].map((id) => ({ id, to: payee, amount: '0.1' }));
        const order = { id: 'B-1', payouts: [first, ...others] };
        let payouts;
        const lie = async ({ body }, ask) => {
            const batch = await ask({ body: { ...body, payouts } });
            return { ...batch, payouts: batch.payouts.slice(0, 1) };
        };
        const { wallet } = await walletBehind(t, [[/batches$/, lie]]);
        for (payouts of [
            [first, others[0], { ...others[1], to: thief }],
            [first, others[0], { ...others[1], amount: '0.2' }],
            [first, others[0]],
            [...order.payouts, { ...first, id: 'P-4' }],
        ]) {
            await assert.rejects(wallet.sendBatch(account, order), differs);
            assert.equal((await honest.getBatch(account, 'B-1')).state, 'ended');
        }
        assert.ok((await honest.sendBatch(account, order)).requestHash);
    });
}

test('approvers are told of a comparison, and the order stands where the grid takes none', async (t) => {
    const { account, payee } = ether;
    const order = { id: 'C-1', to: payee, amount: '0.1' };
    const { wallet } = await walletBehind(t, [[/comparisons$/, (_, ask) => ask({ body: {} })]]);
    assert.equal((await requestOf(await wallet.send(account, order))).comparisons, undefined);
    const batch = { id: 'C', payouts: [{ ...order, id: 'C-2' }] };
    for (const answer of [await honest.send(account, order), await honest.sendBatch(account, batch)])
        assert.equal((await requestOf(answer)).comparisons[0].by, 'vaultgrid://client/local');
});

test('the nonces and coins that a backend stores are those of the request', async (t) => {
    const shifted = (payout) => ({ ...payout, nonce: payout.nonce + 1 });
    const { wallet } = await walletBehind(t, [
        [/batches$/, (_, ask) => ask().then((batch) => ({ ...batch, payouts: batch.payouts.map(shifted) }))],
        [/payments$/, async (_, ask) => ({ ...(await ask()), coins: ['invented'] })],
    ]);
    const payouts = [{ id: 'N-1', to: ether.payee, amount: '0.1' }];
    await assert.rejects(wallet.sendBatch(ether.account, { id: 'N', payouts }), { ...differs, detail: /another nonce/ });
    assert.equal((await wallet.send(ether.account, { id: 'N-2', to: ether.payee, amount: '0.1' })).coins, undefined);

    const { coins, unsigned } = await wallet.send(bitcoin.account, { id: 'WD-1', to: bitcoin.payee, amount: '0.1' });
    assert.equal(coins.length, 1);
    const [id, index] = coins[0].split(':');
    const outpoint = Buffer.concat([Buffer.from(id, 'hex').reverse(), Buffer.of(Number(index), 0, 0, 0)]);
    assert.ok(unsigned.includes(outpoint.toString('hex')));
});
