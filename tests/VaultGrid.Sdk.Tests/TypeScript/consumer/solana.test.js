import assert from 'node:assert/strict';
import { test } from 'node:test';
import { getTransferSolInstruction } from '@solana-program/system';
import * as kit from '@solana/kit';
import { connect } from '@vaultgrid/client';
import { solanaSigner, solanaSigners } from '@vaultgrid/client/solana';
import { walletBehind } from './lying-relay.js';
import { Ledger } from './solana-ledger.mjs';
import { payer, payUsdc } from './solana-page.js';

const { KEY: name, SCREENER: files } = process.env;
const [client, listed, nonceAccount, blockhash] = (await Promise.all([1, 2, 3, 4].map(() => kit.generateKeyPairSigner()))).map((one) => one.address);
const [hotPath, depositPath] = ['m/44/501/0/0/0', 'm/44/501/0/0/7'];
const key = await (await connect()).key(name);
const ledger = new Ledger();
await ledger.fund(payer.address);
const recent = { blockhash: ledger.svm.latestBlockhash(), lastValidBlockHeight: 0n };

const paying = (feePayer, source, destination, amount, withLifetime = (m) => kit.setTransactionMessageLifetimeUsingBlockhash(recent, m)) =>
    kit.pipe(
        kit.createTransactionMessage({ version: 0 }),
        (m) => kit.setTransactionMessageFeePayerSigner(feePayer, m),
        withLifetime,
        (m) => kit.appendTransactionMessageInstruction(getTransferSolInstruction({ source, destination, amount }), m),
        kit.signTransactionMessageWithSigners,
    );

test("the manual's program pays whom the rules and the screener permit", async (t) => {
    const stop = new AbortController();
    t.after(() => stop.abort());
    const screener = (await (await connect({ certificateFile: `${files}.pem`, keyFile: `${files}.key` })).key(name)).screener();
    void screener.run((sheet) => (sheet.parties.includes(listed) ? { verdict: 'refuse', reason: 'listed' } : { verdict: 'clear' }), stop);

    ledger.run(await payUsdc(client, 250_500_000n, recent));
    assert.equal(await ledger.usdcOf(client), 250.5);
    await assert.rejects(payUsdc(client, 1_000_000_001n, recent), { code: 'policy.rules' });
    await assert.rejects(payUsdc(listed, 1n, recent), { code: 'screening.refused' });
});

test('two accounts sign in one call', async (t) => {
    const { grid, asked } = await walletBehind(t, []);
    const [hot, deposit] = await solanaSigners(await grid.key(name), [hotPath, depositPath], { payeePath: hotPath });
    await ledger.fund(deposit.address);
    ledger.run(await paying(hot, deposit, hot.address, 5n));
    assert.equal(asked.filter((url) => url.endsWith('/execute-approved')).length, 1);
});

test('transactions of a proven nonce count once', async () => {
    const hot = await solanaSigner(key, hotPath, { blockhashOfNonce: (_, account) => (account === nonceAccount ? blockhash : undefined) });
    const nonce = { nonce: ledger.advance(nonceAccount, hot.address, blockhash), nonceAccountAddress: nonceAccount, nonceAuthorityAddress: hot.address };
    const signed = [];
    for (const less of [0n, 1n, 2n, 3n])
        signed.push(await paying(hot, hot, client, 10n ** 9n - less, (m) => kit.setTransactionMessageLifetimeUsingDurableNonce(nonce, m)));
    ledger.run(signed[2]);
    assert.throws(() => ledger.run(signed[0]));
});

test('no address is given where the key may not sign', async () => {
    await assert.rejects(solanaSigner(key, 'm/44/501/0/1/0'), { code: 'policy.path' });
    await assert.rejects(solanaSigner(key, "m/44'/501'/0'/0/0"), { code: 'policy.path' });
});

test('a relay gets neither another address nor another signature through', async (t) => {
    const flipped = (hex, byte) => hex.slice(0, 2 * byte) + (hex[2 * byte] === '0' ? '1' : '0') + hex.slice(2 * byte + 1);
    const otherChainCode = async (_, ask) => {
        const evidence = await ask();
        const group = evidence.certified.toLowerCase().indexOf(Buffer.from('25519').toString('hex')) / 2;
        return { ...evidence, certified: flipped(evidence.certified, group + 20) };
    };
    const lying = await walletBehind(t, [[/\/evidence$/, otherChainCode]]);
    await assert.rejects(solanaSigner(await lying.grid.key(name), hotPath), { code: 'grid.unverified', detail: /creation record/ });

    const otherSignature = async (_, ask) => ({ signatures: (await ask()).signatures.map((part) => ({ signature: flipped(part.signature, 40) })) });
    const hot = await solanaSigner(await (await walletBehind(t, [[/execute-approved$/, otherSignature]])).grid.key(name), hotPath);
    await assert.rejects(paying(hot, hot, client, 1n), { code: 'enclave.fault' });
});
