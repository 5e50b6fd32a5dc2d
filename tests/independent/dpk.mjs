// DPK as SPEC.md describes it, with @hpke/core, ethers and Node's own cryptography: a peer that shares no code with the module.
// It calls the module, is called by it over a second connection, checks a token, opens a ticket, and prints the keys that it arrives at.
import assert from 'node:assert/strict';
import crypto from 'node:crypto';
import { once } from 'node:events';
import { connect } from 'node:net';
import { Aes256Gcm, CipherSuite, DhkemP256HkdfSha256, HkdfSha256 } from '@hpke/core';
import { keccak256, verifyTypedData } from 'ethers';

const given = JSON.parse(process.argv[2]);
const unhex = text => Buffer.from(text.replace(/^0x/, ''), 'hex');
const join = (...parts) => Buffer.concat(parts.map(part => Buffer.from(part)));
const number = (value, length) => unhex(value.toString(16).padStart(2 * length, '0'));
const counted = bytes => join(number(bytes.length, 4), bytes);
const sha256 = bytes => crypto.createHash('sha256').update(bytes).digest();
const tag = (what, body = []) => join(`VaultGrid/v1/dpk-${what}\0`, body);
const statement = (what, body = []) => tag(what, join(number(given.chainId, 8), unhex(given.contract), body));
const derive = (secret, what, context, length = 32) => Buffer.from(crypto.hkdfSync('sha256', secret, '', tag(what, context), length));

const [ownKey, peerKey, scalars] = [given.ownKey, given.peerKey, given.scalars].map(unhex);
const jwk = (point, d) => ({ kty: 'EC', crv: 'P-256', x: point.toString('base64url', 0, 32), y: point.toString('base64url', 32, 64), d: d?.toString('base64url') });
const sign = bytes => crypto.sign('sha256', bytes, { format: 'jwk', key: jwk(ownKey.subarray(64), scalars.subarray(32, 64)) });
const verify = (bytes, signature) => assert(crypto.verify('sha256', bytes, { format: 'jwk', key: jwk(peerKey.subarray(64)) }, signature));

const hpke = new CipherSuite({ kem: new DhkemP256HkdfSha256(), kdf: new HkdfSha256(), aead: new Aes256Gcm() });
const recipientKey = await hpke.kem.importKey('jwk', jwk(ownKey, scalars.subarray(0, 32)), false);
const recipientPublicKey = await hpke.kem.importKey('jwk', jwk(peerKey), true);
const own = bytes => new Uint8Array(bytes).buffer;
const seal = (info, ...parts) => hpke.seal({ recipientPublicKey, info: own(info) }, own(join(...parts))).then(({ enc, ct }) => join(enc, ct));
const open = async (info, box) => Buffer.from(await hpke.open({ recipientKey, info: own(info), enc: own(box.subarray(0, 65)) }, own(box.subarray(65))));

async function converse(talk) {
  const socket = connect(given.port, '127.0.0.1').setTimeout(120_000, () => socket.destroy(new Error('no answer')));
  const read = async length => socket.read(length) ?? once(socket, 'readable').then(() => read(length));
  const send = (kind, body) => socket.write(join([1, kind], number(body.length, 2), body));
  const result = await talk(send, async kind => {
    const header = await read(4);
    const body = await read(header.readUInt16BE(2));
    assert.deepEqual([header[0], header[1]], [1, kind], body.toString());
    return body;
  });
  socket.end().unref();
  return result;
}

const told = (hash, psk) => [`dpk-${hash.toString('hex', 0, 16)}`, psk.toString('hex'), derive(psk, 'srtp-initiator', [], 30).toString('hex')].join(' ');
const transcriptOf = (...parts) => statement('transcript', join(...parts.map(counted)));

async function initiate(send, receive) {
  const [n1, ks] = [crypto.randomBytes(32), crypto.randomBytes(32)];
  const hello = await seal(statement('hello'), n1, unhex(keccak256(ownKey)), counted(given.self));
  send(1, hello);
  const challenge = await receive(2);
  const opened = await open(statement('challenge'), challenge);
  const n2 = opened.subarray(32, 64);
  assert.deepEqual(opened, join(n1, n2, counted(given.peer)));
  const envelope = await seal(statement('envelope'), n2, ks);
  const transcript = transcriptOf(given.self, given.peer, hello, challenge, envelope);
  send(3, join(envelope, sign(transcript)));
  const [material, hash] = [join(n1, n2, ks), sha256(transcript)];
  assert.deepEqual(await receive(4), derive(material, 'confirmation', hash));
  return told(hash, derive(material, 'psk', hash));
}

async function respond(send, receive) {
  const hello = await receive(1);
  const opened = await open(statement('hello'), hello);
  const [n1, n2] = [opened.subarray(0, 32), crypto.randomBytes(32)];
  assert.deepEqual(opened, join(n1, unhex(keccak256(peerKey)), counted(given.peer)));
  const challenge = await seal(statement('challenge'), n1, n2, counted(given.self));
  send(2, challenge);
  const third = await receive(3);
  const envelope = third.subarray(0, 145);
  const transcript = transcriptOf(given.peer, given.self, hello, challenge, envelope);
  verify(transcript, third.subarray(145));
  const content = await open(statement('envelope'), envelope);
  assert.deepEqual(content.subarray(0, 32), n2);
  const [material, hash] = [join(n1, content), sha256(transcript)];
  send(4, derive(material, 'confirmation', hash));
  return told(hash, derive(material, 'psk', hash));
}

function fieldsOf(text, prefix) {
  assert(text.startsWith(prefix));
  const bytes = Buffer.from(text.slice(prefix.length), 'base64url');
  let at = 0;
  const fixed = length => bytes.subarray(at, at += length);
  return { fixed, counted: () => fixed(fixed(4).readUInt32BE()), hex: length => `0x${fixed(length).toString('hex')}`, soFar: () => bytes.subarray(0, at) };
}

async function redeem(ticket) {
  const [gateway, , server] = [ticket.counted(), ticket.counted(), ticket.counted()].map(String);
  assert.deepEqual([gateway, server], [given.peer, given.self]);
  assert(Number(ticket.hex(8)) * 1000 > Date.now());
  ticket.fixed(32);
  const key = await open(statement('ticket-key', ticket.soFar()), ticket.fixed(113));
  const body = ticket.soFar();
  verify(statement('ticket', body), ticket.counted());
  return told(sha256(body), key);
}

function signerOf(token) {
  const types = { id: 'string', wallet: 'address', version: 'uint64', fee: 'uint256', expires: 'uint64' };
  return verifyTypedData(
    { name: 'VaultGrid DPK', chainId: given.chainId, verifyingContract: given.contract },
    { Registration: Object.entries(types).map(([name, type]) => ({ name, type })) },
    { id: String(token.counted()), wallet: token.hex(20), version: token.hex(8), fee: token.hex(32), expires: token.hex(8) },
    token.hex(65));
}

console.log(await converse(initiate));
console.log(await converse(respond));
console.log(await redeem(fieldsOf(given.ticket, 'dpk-ticket1.')));
console.log(signerOf(fieldsOf(given.token, 'dpk-token1.')));
