import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { after, test } from 'node:test';
import { connect } from '@vaultgrid/client';

const account = process.env.ACCOUNT;
const { wallet, events } = await connect({ address: `${process.env.VAULTGRID_GRID},https://other-site.invalid` });
const newAddress = () => `0x${randomBytes(20).toString('hex')}`;

async function rpc(method, ...params) {
    const body = JSON.stringify({ jsonrpc: '2.0', id: 1, method, params });
    const response = await fetch(process.env.CHAIN, { method: 'POST', headers: { 'content-type': 'application/json' }, body });
    return (await response.json()).result;
}

async function whileMining(waiting) {
    const mining = setInterval(() => rpc('evm_mine'), 200);
    return waiting.finally(() => clearInterval(mining));
}

after(() => rpc('evm_setAutomine', true));

test('an own call pays ether once', async () => {
    const [payer, order] = [await wallet.payer(account), { id: 'WD-1001', to: newAddress(), amount: '1.50' }];
    const paid = await whileMining(wallet.wait(await payer.pay(order)));
    assert.equal(paid.state, 'final');
    assert.equal((await payer.pay(order)).hash, paid.hash);
    assert.equal(BigInt(await rpc('eth_getBalance', order.to, 'latest')), 1_500_000_000_000_000_000n);
});

test('a payment that the rules refuse gives its id back', async () => {
    const payer = await wallet.payer(account);
    await assert.rejects(payer.pay({ id: 'large', to: newAddress(), amount: '6' }), { code: 'policy.rules' });
    assert.equal((await wallet.getPayment(account, 'large')).idIsFree, true);
});

test('a token that is paid to a verified address arrives in the feed', async () => {
    const { next } = await events.list({ after: 'now' });
    const [alice, bob] = await wallet.getAddresses(account, ['alice', 'bob']);
    assert.notEqual(alice.address, bob.address);
    await (await wallet.payer(account)).pay({ id: 'to-alice', to: alice.address, amount: '2.5', asset: 'USDC' });

    const credit = async () => {
        for await (const { data } of events.follow({ after: next, account, types: ['deposit.final'] }))
            if (data.deposit.reference === 'alice') return data.deposit;
    };
    const deposit = await whileMining(credit());
    assert.equal(deposit.amount, '2.5');
    assert.deepEqual((await wallet.listDeposits(account, { state: 'final', reference: 'alice' })).items, [deposit]);
});

test('a payment is sped up and cancelled by own calls', async () => {
    await rpc('evm_setAutomine', false);
    const payer = await wallet.payer(account);
    const sent = await wallet.wait(await payer.pay({ id: 'slow', to: newAddress(), amount: '1' }), { until: 'sent' });
    const faster = await payer.sign(await wallet.speedUp(account, 'slow', { replaces: sent.hash }));
    assert.notEqual(faster.hash, sent.hash);
    const cancelling = await wallet.wait(await payer.sign(await wallet.cancel(account, 'slow')), { until: 'sent' });
    assert.equal((await whileMining(wallet.wait(cancelling))).state, 'cancelled');
});

test('a batch is ordered for one approval, and cancelled', async () => {
    const order = { id: 'B-1', payouts: ['P-1', 'P-2'].map((id) => ({ id, to: newAddress(), amount: '10', asset: 'USDC' })) };
    assert.equal((await wallet.previewBatch(account, order)).totals[0].amount, '20');
    const { requestId } = await wallet.sendBatch(account, order);
    assert.equal((await wallet.getBatch(account, 'B-1')).requestId, requestId);
    assert.equal((await wallet.listPayments(account, { state: 'unsigned' })).items.length, 2);
    assert.equal((await wallet.cancelBatch(account, 'B-1')).state, 'ended');
});

test('an account is opened, listed and verified', async () => {
    const name = `${account}-cold`;
    const opened = await wallet.openAccount({ name, chain: 'local', cluster: '1', keyId: account, path: "m/44'/60'/0'/0/7" });
    assert.deepEqual((await wallet.listAccounts({ after: account, limit: 1 })).items, [opened]);
    assert.equal((await wallet.getBalances(name))[0].amount, '0');
});

test('refusals have their codes', async () => {
    await assert.rejects(wallet.getAccount('nobody'), { name: 'VaultGridError', code: 'resource.unknown', isRetriable: false });
    await assert.rejects(wallet.getPayment(account, '../balances'), { code: 'input.malformed' });
    await assert.rejects(events.follow({ after: 'yesterday' }).next(), { code: 'page.invalid' });
    await assert.rejects(events.follow({ type: ['deposit.final'] }).next(), { code: 'input.malformed' });
    assert.ok((await events.list({ after: null })).next);
});
