import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Transaction } from '@scure/btc-signer';
import { connect } from '@vaultgrid/client';
import { walletBehind } from './lying-relay.js';

const account = process.env.ACCOUNT;
const payee = 'bcrt1qw508d6qejxtdg4y5r3zarvary0c5xw7kygt080';
const thief = 'bcrt1qrp33g0q5c5txsp9arysrx4k6zdkfs4nce4xj0gdcccefvpysxf3qzf4jry';
const order = { id: 'WD-1', to: payee, amount: '0.25' };

test('another transaction than was ordered is not signed', async (t) => {
    const swapped =
        (instead) =>
        async ({ body }, ask) => ({ ...(await ask({ body: { ...body, ...instead } })), ...body });

    // The change goes elsewhere, and the PSBT still says that it is the account's.
    const stolenChange = async (_, ask) => {
        const payment = await ask();
        const psbt = Transaction.fromPSBT(Buffer.from(payment.unsigned.slice(2), 'hex'));
        const { script } = [0, 1].map((place) => psbt.getOutput(place)).find(({ amount }) => amount !== 25_000_000n);
        const [own, other] = [script, Buffer.concat([Buffer.of(0, script.length - 2), Buffer.alloc(script.length - 2, 7)])];
        return { ...payment, unsigned: payment.unsigned.replace(Buffer.from(own).toString('hex'), other.toString('hex')) };
    };
    for (const [lie, ordered] of [
        [swapped({ to: thief }), order],
        [swapped({ amount: '0.5' }), order],
        [swapped({ feeCeiling: '0.1' }), { ...order, feeCeiling: '0.00000001' }],
        [stolenChange, order],
    ]) {
        const { wallet, asked } = await walletBehind(t, [[/\/payments$/, lie]]);
        await assert.rejects((await wallet.payer(account)).pay(ordered), { code: 'wallet.signature' });
        assert.ok(!asked.some((url) => url.includes('execute-approved')));
    }
});

test('a wrong address of the account or of a customer is refused', async (t) => {
    const ofAccount = await walletBehind(t, [[/accounts\/[^/]+$/, async (_, ask) => ({ ...(await ask()), address: thief })]]);
    await assert.rejects(ofAccount.wallet.getAccount(account), { code: 'grid.unverified' });
    const ofCustomer = await walletBehind(t, [
        [/addresses$/, async (_, ask) => ({ items: [{ ...(await ask()).items[0], address: thief }] })],
    ]);
    await assert.rejects(ofCustomer.wallet.getAddress(account, 'alice'), { code: 'grid.unverified' });
});

test('an own call pays a stranger and a verified deposit address', async () => {
    const { wallet } = await connect();
    const payer = await wallet.payer(account);
    const alice = await wallet.getAddress(account, 'alice');
    for (const each of [order, { id: 'WD-2', to: alice.address, amount: '0.1' }])
        assert.equal((await wallet.wait(await payer.pay(each), { until: 'sent' })).state, 'sent');
});
