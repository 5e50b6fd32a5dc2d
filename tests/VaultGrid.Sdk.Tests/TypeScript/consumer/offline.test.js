import assert from 'node:assert/strict';
import { X509Certificate } from 'node:crypto';
import { readFileSync, writeFileSync } from 'node:fs';
import { test } from 'node:test';
import { connect, VaultGridError, verifyWebhook } from '@vaultgrid/client';
import { identityOf } from './lying-relay.js';
import { builtInTokens } from './node_modules/@vaultgrid/client/dist/chains/tokens.js';
import { tokenTransfersOf } from './node_modules/@vaultgrid/client/dist/events/verifier/evm-blocks.js';
import { Authorities } from './node_modules/@vaultgrid/client/dist/tls/authorities.js';
import { relayPath, roleOf } from './node_modules/@vaultgrid/client/dist/tls/certificates.js';
import { Keys } from './node_modules/@vaultgrid/client/dist/verification/keys.js';
import { Pins } from './node_modules/@vaultgrid/client/dist/verification/pins.js';

const facts = JSON.parse(readFileSync('facts.json'));
const pins = readFileSync(process.env.VAULTGRID_PINS, 'utf8');

// The vector of the Standard Webhooks specification.
const secret = 'whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw';
const body = '{"test": 2432232314}';
const sent = new Date(1614265330_000);
const headers = {
    'webhook-id': 'msg_p5jXN8AQM9LWM0D4loKWxJek',
    'Webhook-Timestamp': '1614265330',
    'webhook-signature': 'v1,b2xk v1,g0hM9SsE+OTPJTGt/tmIKtSyZlE3uFJELVlNIOLJ1OE=',
};
const otherSecret = `whsec_${'A'.repeat(32)}`;

test('a webhook is verified under any of its secrets', () => {
    assert.deepEqual(verifyWebhook(secret, headers, body, sent), { test: 2432232314 });
    assert.deepEqual(verifyWebhook([otherSecret, secret], new Headers(headers), Buffer.from(body), sent), { test: 2432232314 });
});

test('a webhook that was changed, or is old, is refused', () => {
    for (const wrong of [
        [otherSecret, headers, body, sent],
        [[], headers, body, sent],
        [secret, headers, body.replace(' ', ''), sent],
        [secret, { ...headers, 'webhook-id': 'another' }, body, sent],
        [secret, { ...headers, 'webhook-signature': undefined }, body, sent],
        [secret, headers, body, new Date(+sent + 301_000)],
        [secret, headers, body, new Date(+sent - 301_000)],
    ])
        assert.throws(() => verifyWebhook(...wrong), { code: 'grid.unverified' });
    assert.throws(() => verifyWebhook('whsec_', headers, body, sent), { code: 'input.malformed' });
});

test('a newer list revokes a certificate, and an older one does not bring it back', () => {
    const revoked = new X509Certificate(Buffer.from(facts.revoked, 'base64'));
    const issuer = new X509Certificate(
        identityOf('client')
            .cert.toString()
            .split(/(?=-----BEGIN)/)[1],
    );
    const path = [roleOf(revoked), roleOf(issuer), '1'];
    const authorities = new Authorities(facts.authoritiesBefore);
    assert.equal(authorities.fault(revoked, path, 'refused'), undefined);
    assert.equal(authorities.fault(revoked, relayPath, 'refused').code, 'certificate.role');
    authorities.take(readFileSync(process.env.VAULTGRID_AUTHORITIES, 'utf8'));
    authorities.take(facts.authoritiesBefore);
    assert.equal(authorities.fault(revoked, path, 'refused').code, 'certificate.revoked');
});

test("a holder's word for a shared key's public key is not enough", async () => {
    const generator = Buffer.from('0279be667ef9dcbbac55a06295ce870b07029bfcdb2dce28d959f2815b16f81798', 'hex');
    const key = { birth: { kind: 'ecdsa', fingerprint: `0x${'1'.repeat(64)}` }, policy: { number: 1 } };
    const members = { ask: async () => ({ key, extendedKey: Buffer.concat([Buffer.alloc(45), generator]) }), holdersOf: async () => [] };
    const asked = new Keys(members, new Pins(pins)).at({ name: 'shared', hash: '0x', clusters: ['1'] }, 'm');
    await assert.rejects(asked, { code: 'grid.unverified', detail: /doesn't follow from its creation record/ });
});

test('pins with a demand that the package cannot check are refused', async () => {
    writeFileSync('demanding.json', JSON.stringify({ ...JSON.parse(pins), tee: ['snp:vmpl=0'] }));
    await assert.rejects(connect({ pinsFile: 'demanding.json' }), { code: 'input.unsupported' });
});

test('of all that the command line may write into pins, only a demand on hardware is refused', () => {
    const withEmpty = (names, known) => ({ ...Object.fromEntries(names.map((name) => [name, []])), ...known });
    const file = withEmpty(facts.pinsMembers, { ...JSON.parse(pins), clusters: [withEmpty(facts.clusterMembers, { cluster: '1' })] });
    assert.throws(() => new Pins(JSON.stringify(file)), { detail: "the pins have what this package can't check: tee" });
});

test('pins that tell sites apart are read', () => {
    const admins = { number: 2, hash: `0x${'2'.repeat(64)}` };
    const clusters = [{ cluster: '2', keys: [], admins, firstAdmins: `0x${'1'.repeat(64)}` }];
    assert.deepEqual(new Pins(JSON.stringify({ ...JSON.parse(pins), clusters })).of('2').admins, admins);
});

test('wrong options are named', async () => {
    await assert.rejects(connect({ pinsFile: '' }), { detail: 'set the option pinsFile or VAULTGRID_PINS' });
    await assert.rejects(connect({ address: 'http://127.0.0.1:1' }), { code: 'input.malformed' });
    await assert.rejects(connect({ passphraseFile: 'package.json' }), { code: 'input.malformed' });
});

test('tokens and retriable codes are those of the grid', () => {
    assert.deepEqual(builtInTokens.toSorted(), facts.tokens.toSorted());
    for (const [code, isRetriable] of Object.entries(facts.codes))
        assert.equal(new VaultGridError(code, '').isRetriable, isRetriable, code);
});

test("the coin's log is no token, and keeps its place in the receipt", () => {
    const [word, token] = [`0x${'5'.padStart(64, '0')}`, `0x${'a'.repeat(40)}`];
    const topics = ['0xddf252ad1be2c89b69c2b068fc378daa952ba7f163c4a11628f55a4df523b3ef', word, word];
    const loggers = ['0xffffFFFfFFffffffffffffffFfFFFfffFFFfFFfE', '0x000000000000000000000000000000000000800A', token];

    const transfers = tokenTransfersOf({ transactionHash: word, logs: loggers.map((address) => ({ address, topics, data: word })) });

    const found = transfers.map(({ contract, position }) => [contract, position]);
    assert.deepEqual(found, [[token, 'log 2']]);
});
