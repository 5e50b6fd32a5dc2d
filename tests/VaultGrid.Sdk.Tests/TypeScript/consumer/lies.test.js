import assert from 'node:assert/strict';
import { createHash, createPrivateKey, randomBytes, sign, X509Certificate } from 'node:crypto';
import { readFileSync, writeFileSync } from 'node:fs';
import { test } from 'node:test';
import { honestly, identityOf, walletBehind } from './lying-relay.js';

const account = process.env.ACCOUNT;
const thief = '0x8617E340B3D01FA5F11F306F4090FD50E238070D';
const [ofAccount, ofState, ofRecords, ofAddresses, ofOrder] = [
    /accounts\/[^/]+$/,
    /\/state\?/,
    /\/records$/,
    /\/addresses$/,
    /\/payments$/,
];

const hex = (bytes) => `0x${Buffer.from(bytes).toString('hex')}`;
const bytes = (text) => Buffer.from(text.slice(2), 'hex');
const sha256 = (data) => createHash('sha256').update(data).digest();
const hashOf = (what, document) => hex(sha256(Buffer.concat([Buffer.from(`VaultGrid/v1/${what}\0`), bytes(document)])));
const unverified = (detail) => ({ code: 'grid.unverified', detail });
const changed = (change) => async (_, ask) => ({ ...(await ask()), ...change });

// The forger has a certificate of the grid's CAs, which the administrators never named.
const forger = identityOf('client');
const forgerCertificate = new X509Certificate(forger.cert);
const forgerHash = hex(sha256(forgerCertificate.publicKey.export({ type: 'spki', format: 'der' })));
const signedByForger = (data) => ({
    certificate: hex(forgerCertificate.raw),
    signature: hex(sign('sha256', data, createPrivateKey(forger))),
});
const forgedState = (was, is) => async (_, ask) => {
    const statement = (await ask()).statement.replace(was.slice(2), is.slice(2));
    return { statement, ...signedByForger(bytes(statement)) };
};

const { json: records } = await honestly('GET', '/v1/clusters/1/records');
const membership = records.records.findLast((record) => JSON.parse(bytes(record.request)).action === 'change-membership');
const [admins] = records.policies;

/** The next document of a chain, with a request for it that has these approvals. */
function successor(what, document, change, asking, approve) {
    const before = JSON.parse(bytes(document));
    const next = hex(
        JSON.stringify({ ...before, number: String(Number(before.number) + 1), predecessor: hashOf(what, document), ...change }),
    );
    const request = JSON.stringify({ cluster: '1', policy: hashOf('policy', admins), ...asking(hashOf(what, next)) });
    const statement = Buffer.concat([Buffer.from('VaultGrid/v1/approve\0'), sha256(request)]);
    const record = { request: hex(request), document: next, approvals: approve(statement) };
    return [
        [ofRecords, () => ({ ...records, records: [...records.records, record] })],
        [ofState, forgedState(hashOf(what, document), hashOf(what, next))],
    ];
}

function pinsWith(change) {
    const file = `pins-${randomBytes(4).toString('hex')}.json`;
    const { firstAdmins } = JSON.parse(readFileSync(process.env.VAULTGRID_PINS));
    writeFileSync(file, JSON.stringify({ v: 1, firstAdmins, clusters: [], accounts: [], ...change }));
    return { pinsFile: file };
}

test('an honest relay is believed, by pins that have seen nothing too', async (t) => {
    const { wallet } = await walletBehind(t, [], pinsWith({}));
    assert.equal((await wallet.getAddress(account, 'alice')).reference, 'alice');
});

test("an account with the relay's own address is refused", async (t) => {
    const { wallet } = await walletBehind(t, [[ofAccount, changed({ address: thief })]]);
    await assert.rejects(wallet.getAccount(account), unverified(/is not that of its key/));
    await assert.rejects(wallet.payer(account), unverified(/is not that of its key/));
});

test("an account that is said to be of a user's own key is refused", async (t) => {
    const { wallet } = await walletBehind(t, [[ofAccount, changed({ address: thief, key: undefined, keyId: undefined })]]);
    await assert.rejects(wallet.getAccount(account), unverified(/own key/));
});

test('another real account is refused once the first is known', async (t) => {
    let name = account;
    const { wallet } = await walletBehind(t, [
        [ofAccount, async (_, ask) => ({ ...(await ask({ url: `/v1/wallet/accounts/${name}` })), name: account })],
    ]);
    await wallet.getAccount(account);
    name = 'treasury';
    await assert.rejects(wallet.getAccount(account), unverified(/than the pinned/));
});

test("a deposit address that is not the customer's is refused", async (t) => {
    const first = (change, references) => async (call, ask) => ({
        items: [{ ...(await ask({ body: { references } })).items[0], ...change }],
    });
    for (const [lie, detail] of [
        [first({ address: thief }, ['alice']), /the address that the grid shows for 'alice'/],
        [first({ reference: 'alice' }, ['mallory']), /the path that the grid shows/],
        [first({}, ['mallory']), /other references/],
    ]) {
        const { wallet } = await walletBehind(t, [[ofAddresses, lie]]);
        await assert.rejects(wallet.getAddress(account, 'alice'), unverified(detail));
    }
});

test('a statement that was changed, is old, or is by a stranger is refused', async (t) => {
    const otherKey = async (_, ask) => {
        const signed = await ask();
        return { ...signed, statement: signed.statement.slice(0, -8) + '00000000' };
    };
    for (const [lie, detail] of [
        [otherKey, /no valid signature/],
        [({ url }, ask) => ask({ url: url.replace(/nonce=\w+/, `nonce=${hex(randomBytes(32))}`) }), /another nonce/],
        [({ url }, ask) => ask({ url: url.replace(/%2F0$/, '%2F1') }), /another question/],
        [forgedState('0x', '0x'), /doesn't name the device/],
        [changed({ statement: '0x00' }), /malformed/],
    ]) {
        const { wallet } = await walletBehind(t, [[ofState, lie]]);
        await assert.rejects(wallet.getAccount(account), unverified(detail));
    }
});

test('members that no quorum approved are refused', async (t) => {
    const admin = identityOf('admin-1');
    const byAdmin = (data) => ({
        certificate: hex(new X509Certificate(admin.cert).raw),
        signature: hex(sign('sha256', data, createPrivateKey(admin))),
    });
    const asking = (hash) => ({ action: 'change-membership', membership: hash });
    for (const approve of [() => membership.approvals, (data) => [byAdmin(data), byAdmin(data), signedByForger(data)]]) {
        const { wallet } = await walletBehind(
            t,
            successor('membership', membership.document, { nodes: ['1'], devices: [forgerHash] }, asking, approve),
        );
        await assert.rejects(wallet.getAccount(account), unverified(/lacks the approvals/));
    }
});

test('administrators who approved themselves are refused', async (t) => {
    const change = { quorum: '1', admins: [`vaultgrid://admin/9 ${forgerHash}`] };
    const asking = (hash) => ({ action: 'change-admins', nextPolicy: hash });
    const { wallet } = await walletBehind(
        t,
        successor('policy', admins, change, asking, (data) => [signedByForger(data)]),
    );
    await assert.rejects(wallet.getAccount(account), unverified(/lacks a quorum's approvals/));
});

test('a grid that contradicts the pins is refused', async (t) => {
    const { json: status } = await honestly('GET', `/v1/wallet/accounts/${account}`);
    const other = hex(randomBytes(32));
    const cluster = (pins) => ({ clusters: [{ cluster: '1', keys: [], ...pins }] });
    for (const [change, detail] of [
        [{ firstAdmins: other }, /doesn't descend from the pinned 0x/],
        [cluster({ membership: { number: 9, hash: other } }), /doesn't descend from the pinned record/],
        [cluster({ keys: [{ name: account, key: other }] }), /and the pins have/],
        [cluster({ keys: [{ name: account, key: status.key, policy: { number: 2, hash: other } }] }), /not the pinned policy/],
        [cluster({ keys: [{ name: account, key: status.key, deleted: true }] }), /know to be deleted/],
    ]) {
        const { wallet } = await walletBehind(t, [], pinsWith(change));
        await assert.rejects(wallet.getAccount(account), unverified(detail));
    }
});

test("a policy that the enclaves don't state is refused", async (t) => {
    const { wallet } = await walletBehind(t, [[/\/keys\//, changed({ policyDocument: admins })]]);
    await assert.rejects(wallet.payer(account), unverified(/about the policy/));
});

test('another transaction than was ordered is not signed', async (t) => {
    const ether = { to: hex(randomBytes(20)), amount: '1' };
    const dollars = { ...ether, asset: 'USDC' };
    const cases = [
        [ether, { to: thief }],
        [ether, { amount: '2' }],
        [ether, { asset: 'USDC' }],
        [{ ...ether, feeCeiling: '0.000000000000000001' }, { feeCeiling: '1' }],
        [dollars, { to: thief }],
        [dollars, { amount: '2' }],
        [dollars, { asset: undefined }],
        [{ ...ether, data: '0x01' }, { data: undefined }],
    ];
    let swap;
    const lie = async ({ body }, ask) => ({ ...(await ask({ body: { ...body, ...swap } })), ...body, coin: body.asset ?? 'ETH' });
    const { wallet, asked } = await walletBehind(t, [[ofOrder, lie]]);
    const payer = await wallet.payer(account);
    for (const [order, instead] of cases) {
        swap = instead;
        await assert.rejects(payer.pay({ id: 'swapped', ...order }), { code: 'wallet.signature' }, JSON.stringify(instead));
    }
    assert.ok(!asked.some((url) => url.includes('execute-approved')));
});

test('a server with the certificate of another role is asked nothing', async (t) => {
    const { wallet, asked } = await walletBehind(t, [], { identity: forger });
    await assert.rejects(wallet.getBalances(account));
    assert.deepEqual(asked, []);
});
