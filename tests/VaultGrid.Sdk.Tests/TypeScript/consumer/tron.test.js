import assert from 'node:assert/strict';
import { test } from 'node:test';
import { connect } from '@vaultgrid/client';
import { tronSigner } from '@vaultgrid/client/tron';
import { providers, TronWeb } from 'tronweb';
import { walletBehind } from './lying-relay.js';

const { KEY: name, ACCOUNT: path } = process.env;
const [usdt, client] = ['TR7NHqjeKQxGTCi8q8ZY4pL8otSzgjLj6t', 'TSnj8A1Gydm251NcMxy1UBJ4hsaZ7RZWYt'];

// In the place of a node: it tells a block, and keeps what is broadcast.
const sent = [];
providers.HttpProvider.prototype.request = async (url, body) =>
    url.endsWith('broadcasttransaction')
        ? (sent.push(body), { result: true })
        : { blockID: '0000000000001a2b0011223344556677'.padEnd(64, '0'), block_header: { raw_data: { number: 0x1a2b, timestamp: Date.now() } } };

const signer = await tronSigner(await (await connect()).key(name), path);
const tronWeb = signer.attach(new TronWeb({ fullHost: 'http://tron.invalid' }));

async function build(amount, from, more) {
    const parameters = [{ type: 'address', value: client }, { type: 'uint256', value: amount }];
    const options = { feeLimit: 30e6, txLocal: true, ...more };
    return (await tronWeb.transactionBuilder.triggerSmartContract(usdt, 'transfer(address,uint256)', options, parameters, from)).transaction;
}

test('tronweb signs as far as the rules permit, and recovers the account', async () => {
    assert.equal(tronWeb.trx.ecRecover(await tronWeb.trx.sign(await build(250e6))), signer.address);
    await assert.rejects(tronWeb.trx.sign(await build(1001e6)), { code: 'policy.rules' });
});

test("another account's transaction is signed only on demand", async () => {
    const foreign = await build(1e6, client);
    await assert.rejects(tronWeb.trx.sign(foreign), { code: 'input.malformed', detail: /not of the account/ });
    assert.equal(tronWeb.trx.ecRecover(await signer.signTransaction(foreign, { otherAccount: true })), signer.address);
});

const stranger = 'TLrtXaP4Yp1AGqrwQLGoHD5yGh4tTAvPbe';
const sign = async (built) => signer.signTransaction(await built, { otherAccount: true });
const signs = async (built) => assert.equal(tronWeb.trx.ecRecover(await sign(built)), signer.address);
const refuses = (built) => assert.rejects(sign(built), { code: 'policy.rules' });

test("a payee with Tron's prefix is paid within the limit, unless that is a loss", async () => {
    const words = (to, amount) => [TronWeb.address.toHex(to), amount.toString(16)].map((word) => word.padStart(64, '0'));
    const pay = (to, amount) => build(0, signer.address, { rawParameter: words(to, amount).join('') });
    await signs(pay(client, 1000e6));
    await refuses(pay(client, 1001e6));
    await refuses(pay(usdt, 1e6));
});

test('staking and lending keep to type, receiver and limits', async () => {
    const builder = tronWeb.transactionBuilder;
    await signs(builder.freezeBalanceV2(7000e6, 'ENERGY'));
    await refuses(builder.freezeBalanceV2(7001e6, 'ENERGY'));
    await refuses(builder.unfreezeBalanceV2(1e6, 'ENERGY'));
    await refuses(builder.delegateResource(1e6, stranger, 'ENERGY'));
    await refuses(builder.delegateResource(7001e6, client, 'ENERGY'));
    await signs(builder.delegateResource(7000e6, client, 'ENERGY'));
    await signs(builder.undelegateResource(7000e6, client, 'ENERGY'));
    await refuses(builder.delegateResource(3001e6, client, 'ENERGY'));
});

test("enclaves check that a payee is the key's own address at its path", async () => {
    const rawParameter = [TronWeb.address.toHex(signer.address), '1'].map((word) => word.padStart(64, '0')).join('');
    await signer.signTransaction(await build(0, signer.address, { rawParameter }), { payeePath: path });
    await assert.rejects(signer.signTransaction(await build(1), { payeePath: path }), { code: 'policy.rules' });
});

test('an active permission is used only for the account that the rules name', async () => {
    await signs(build(1e6, client, { permissionId: 2 }));
    await refuses(build(1001e6, client, { permissionId: 2 }));
    await refuses(build(1e6, stranger, { permissionId: 2 }));
});

test('a handler that throws at a warning keeps the signature back', async (t) => {
    const warned = async (_, ask) => ({ ...(await ask()), warnings: ['it is lost'] });
    const key = await (await walletBehind(t, [[/execute-approved$/, warned]])).grid.key(name);
    key.onWarning = assert.fail;
    await assert.rejects((await tronSigner(key, path)).signTransaction(await build(1e6)), /it is lost/);
});

test("a contract's send signs here", async () => {
    const inputs = [{ name: 'to', type: 'address' }, { name: 'amount', type: 'uint256' }];
    const token = tronWeb.contract([{ type: 'function', name: 'transfer', inputs, outputs: [], stateMutability: 'nonpayable' }], usdt);
    const id = await token.transfer(client, 5e6).send({ feeLimit: 30e6, txLocal: true });
    assert.deepEqual([sent.at(-1).txID, tronWeb.trx.ecRecover(sent.at(-1))], [id, signer.address]);
});

test("the manual's program pays", { skip: path.includes("'") }, async () => {
    process.env.TRON_NODE = 'http://tron.invalid';
    assert.equal(tronWeb.trx.ecRecover(await (await import('./tron-page.js')).signUsdt(client, 7_000_000n)), signer.address);
});

test('JSON that contradicts its bytes, and a false signature, are refused', async (t) => {
    const changed = await build(1e6);
    changed.raw_data.expiration += 1000;
    await assert.rejects(tronWeb.trx.sign(changed), { code: 'input.malformed' });

    const otherParity = async (_, ask) => ask().then(({ signature }) => ({ signature: { ...signature, v: 1 - signature.v } }));
    const lied = await tronSigner(await (await walletBehind(t, [[/execute-approved$/, otherParity]])).grid.key(name), path);
    await assert.rejects(lied.signTransaction(await build(1e6)), { code: 'enclave.fault' });
});
