// The screener against a silo that lies about sweeps. Of the grid it takes only two identities.
import assert from 'node:assert/strict';
import { createHash, generateKeyPairSync, sign } from 'node:crypto';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { connect } from '@vaultgrid/client';

const inner = (path) => import(new URL(path, import.meta.resolve('@vaultgrid/client')));
const { Screener } = await inner('screening/screener.js');
const { fromHex, hashOf, tagged, toHex } = await inner('encoding/bytes.js');
const { list, text: sized, u32, u64, u8 } = await inner('encoding/wire.js');
const { keyHashOf, signStatement } = await inner('tls/certificates.js');

const files = process.env.SCREENER;
const screen = (await connect({ certificateFile: `${files}.pem`, keyFile: `${files}.key` })).wallet.identity;
const other = (await connect()).wallet.identity;

const zeros = Buffer.alloc(32);
const sha256 = (bytes) => createHash('sha256').update(bytes).digest();

function sheetOf(kind, uses, amount, path = 'm/0/2000000') {
    const line = Buffer.concat([...['transfer', 'eip155:1', '0x01', 'coin', `${amount}`, '', ''].map(sized), zeros]);
    return Buffer.concat([u8(1), u8(kind), zeros, list([sized(path)]), list(uses.map(sized)), list([line]), list([])]);
}

function deposit(place, { by = screen, path, signWith = (statement) => signStatement(by.key, statement) } = {}) {
    const sheet = sheetOf(2, ['deposit/1', place], 5, path);
    const statement = tagged('verdict', fromHex(hashOf('screening-sheet', sheet)), u8(1), u64(0), sha256(''));
    const verdict = { clears: true, time: '1970-01-01T00:00:00Z', reason: '', certificate: toHex(by.certificate.raw) };
    return { sheet: toHex(sheet), verdicts: [{ ...verdict, signature: toHex(signWith(statement)) }] };
}

const permissions = Object.entries({ screen, other }).map(([name, one]) => `vaultgrid://client/${name} ${keyHashOf(one.certificate)} sign`);
const admins = [`vaultgrid://admin/1 ${keyHashOf(other.certificate)}`];
const policyOf = (members) => Buffer.from(JSON.stringify({ quorum: 2, admins, permissions, depositScreener: 'screen', ...members }));

// Each call is a screener that has just started.
async function clears(deposits, { use = 'eip155:1/nonce/0', amount = 5, payee = 'own', policy, shown = policy, bookDirectory } = {}) {
    const sheet = toHex(sheetOf(0, [use, `sweep/${payee}/${hashOf('policy', policyOf(policy))}`], amount));
    const sweep = { policy: toHex(policyOf(shown)), deposits };
    const status = { id: 'sweep', state: 'waiting', sheet, screeners: ['screen'], verdicts: [], sweep };
    const stop = new AbortController();
    const rest = { get: async () => ({ items: [status] }), post: async (_, verdict) => stop.abort(verdict) };
    const options = { signal: stop.signal, bookDirectory, onTrouble: (error) => stop.abort(error) };
    await new Screener(rest, screen, '1', toHex(zeros)).run(() => ({ verdict: 'refuse', reason: 'the payee' }), options);
    return stop.signal.reason.clears === true;
}

test('a sweep is cleared only as far as signed clearances cover it', async () => {
    const paid = deposit('0xa/0');
    assert.ok(await clears([paid]));
    assert.ok(await clears([deposit('aa:0')], { use: 'aa:0' }));
    assert.ok(!(await clears([deposit('aa:0')], { use: 'aa:1' })));
    assert.ok(!(await clears([paid, paid], { amount: 6 })));
    assert.ok(!(await clears([paid], { payee: 'other' })));
    assert.ok(!(await clears([deposit('0xa/0', { path: 'm/0/2000001' })])));
    assert.ok(!(await clears([{ ...deposit('0xb/0'), verdicts: paid.verdicts }])));
});

test('reviewers and quorums count by the policy that the sheet names', async () => {
    const paid = deposit('0xa/0', { by: other });
    assert.ok(await clears([paid], { policy: { reviewers: ['other'] } }));
    assert.ok(await clears([paid], { policy: { quorum: 1 } }));
    assert.ok(!(await clears([paid], { shown: { quorum: 1 } })));
    assert.ok(!(await clears([{ ...paid, verdicts: [...paid.verdicts, ...paid.verdicts] }])));
});

test('a release from a phone counts at its own origin', async () => {
    const { publicKey, privateKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' });
    const ownPasskeys = [`vaultgrid://admin/1 https://a.example ${toHex(publicKey.export({ type: 'spki', format: 'der' }))}`];
    for (const origin of ['https://a.example', 'https://b.example']) {
        const signWith = (statement) => {
            const data = Buffer.concat([sha256('a.example'), u8(5), u32(0)]);
            const client = JSON.stringify({ type: 'webauthn.get', challenge: statement.toString('base64url'), origin });
            return tagged('webauthn', ...[data, client, sign('sha256', Buffer.concat([data, sha256(client)]), privateKey)].map(sized));
        };
        const isCleared = await clears([deposit('0xa/0', { by: other, signWith })], { policy: { quorum: 1, ownPasskeys } });
        assert.equal(isCleared, origin === 'https://a.example');
    }
});

test('a clearance serves one nonce, also after a restart', async (context) => {
    const bookDirectory = mkdtempSync(join(tmpdir(), 'book-'));
    context.after(() => rmSync(bookDirectory, { recursive: true }));
    assert.ok(await clears([deposit('0xa/0')], { bookDirectory, amount: 4 }));
    assert.ok(await clears([deposit('0xa/0')], { bookDirectory }));
    assert.ok(!(await clears([deposit('0xa/0')], { bookDirectory, use: 'eip155:1/nonce/1' })));
    assert.ok(await clears([deposit('0xb/0')], { bookDirectory, use: 'eip155:1/nonce/1' }));
});
