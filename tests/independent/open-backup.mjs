// Gets a private key out of its backups, by docs/formats.md ("Backups") alone: Node's own crypto and @noble, nothing of VaultGrid.
// It prints the key, in the form that `vaultgrid key recover` writes.
//
//   node open-backup.mjs PASSPHRASE-FILE FILE…      administrators' keys (*.key), the backups (*.backup), and any pieces (*.piece)
import { strict as assert } from "node:assert";
import * as crypto from "node:crypto";
import { readFileSync } from "node:fs";
import { bls12_381 } from "@noble/curves/bls12-381";
import { RistrettoPoint, ed25519 } from "@noble/curves/ed25519";
import { p256 } from "@noble/curves/p256";
import { secp256k1 } from "@noble/curves/secp256k1";
import { encodeBase58 } from "ethers";

const join = (...parts) => Buffer.concat(parts.map((part) => Buffer.from(part)));
const sha256 = (bytes) => crypto.createHash("sha256").update(bytes).digest();
const tag = (what) => Buffer.from(`VaultGrid/v1/${what}\0`);
const S = (what, ...body) => join(tag(what), ...body);
const H = (what, ...body) => sha256(S(what, ...body));
const number = (bytes) => BigInt(`0x${Buffer.from(bytes).toString("hex")}`);
const bigEndian = (value, length) => Buffer.from(value.toString(16).padStart(2 * length, "0"), "hex");
const hkdf = (secret, salt, info) => Buffer.from(crypto.hkdfSync("sha256", secret, salt, info, 32));

class Reader {
  constructor(bytes) { this.rest = bytes; }
  fixed(n) { assert(n <= this.rest.length, "too short"); const taken = this.rest.subarray(0, n); this.rest = this.rest.subarray(n); return taken; }
  u8() { return this.fixed(1)[0]; }
  u32() { return this.fixed(4).readUInt32BE(); }
  bytes() { return this.fixed(this.u32()); }
  list(item) { return Array.from({ length: this.u32() }, item); }
  takes(what) { return this.rest.subarray(0, tag(what).length).equals(tag(what)) && Boolean(this.fixed(tag(what).length)); }
  end() { assert.equal(this.rest.length, 0, "bytes left over"); }
}

const groups = {
  secp256k1: { Point: secp256k1.ProjectivePoint, order: secp256k1.CURVE.n, length: 33 },
  "P-256": { Point: p256.ProjectivePoint, order: p256.CURVE.n, length: 33 },
  ed25519: { Point: ed25519.ExtendedPoint, order: ed25519.CURVE.n, length: 32, littleEndian: true },
  ristretto255: { Point: RistrettoPoint, order: ed25519.CURVE.n, length: 32, littleEndian: true },
  "BLS12-381-G1": { Point: bls12_381.G1.ProjectivePoint, order: bls12_381.params.r, length: 48 },
};
const pointOf = (group, scalar) => Buffer.from(group.Point.BASE.multiply(scalar).toRawBytes(true));
const inOrderOf = (group, bytes) => (group.littleEndian ? Buffer.from(bytes).reverse() : bytes);

// The files

function readEvidence(from) {
  const record = () => {
    from.bytes();
    from.list(() => [from.bytes(), from.bytes()]);
    const document = from.bytes();
    from.fixed(8), from.bytes(), from.bytes();
    return document;
  };
  const [creation, first, changes] = [record(), from.bytes(), from.list(record)];
  return { creation: JSON.parse(creation), key: H("birth-record", creation), policy: H("policy", changes.at(-1) ?? first) };
}

function readVersion(bytes) {
  const from = new Reader(bytes);
  assert(from.takes("key-version"));
  const key = from.fixed(32);
  from.u32(), from.list(() => from.fixed(32)), from.fixed(32), from.list(() => from.fixed(8 + 32)), from.u8();
  const side = new Reader(from.bytes());
  from.bytes(), from.end();
  assert.equal(side.u8(), 1);
  const group = groups[side.bytes().toString()];
  side.fixed(1 + 1 + 4);
  const chainCode = side.fixed(32);
  side.fixed(32);
  const commitment = Array.from({ length: side.u8() }, () => side.fixed(group.length));
  side.end();
  return { key, group, chainCode, commitment, hash: H("key-version-hash", bytes) };
}

function readBackup(path) {
  const file = new Reader(readFileSync(path));
  const [statement, certificate, signature] = [file.bytes(), file.bytes(), file.bytes()];
  const from = new Reader(statement);
  const isShare = from.takes("share-backup");
  assert(isShare || from.takes("key-backup"), `${path} is no backup`);
  const key = new crypto.X509Certificate(certificate).publicKey;
  const pss = key.asymmetricKeyType === "rsa" ? { padding: crypto.constants.RSA_PKCS1_PSS_PADDING } : {};
  assert(crypto.verify("sha256", statement, { key, ...pss }, signature), `${path} is damaged`);

  const node = from.fixed(8);
  const backup = { hash: H(isShare ? "share-backup-hash" : "key-backup-hash", statement), cluster: node.readUInt32BE() };
  if (isShare) {
    [backup.share, backup.version] = [from.u8(), readVersion(from.bytes())];
    from.list(() => [from.u8(), from.bytes(), from.bytes()]);
    backup.header = S("share-backup-box", backup.version.hash, node, [backup.share]);
  } else {
    from.fixed(8);
    backup.evidence = readEvidence(from);
    backup.header = S("key-backup-box", node.subarray(0, 4), backup.evidence.key, backup.evidence.policy);
  }
  backup.quorum = from.u8();
  backup.pieces = from.list(() => ({ recipient: from.fixed(32), sealed: from.bytes() }));
  const box = from.bytes();
  from.end();
  [backup.sealed, backup.policy] = isShare ? [box.subarray(0, 60), box.subarray(60)] : [box, []];
  if (isShare && file.takes("backup-evidence")) {
    const evidence = readEvidence(file);
    assert(evidence.key.equals(backup.version.key) && evidence.policy.equals(backup.policy), `${path} has another key's evidence`);
  }
  file.end();
  return backup;
}

function readHanded(path) {
  const from = new Reader(readFileSync(path));
  assert(from.takes("recovery-pieces"), `${path} has no pieces`);
  const recipient = from.fixed(32);
  const pieces = from.list(() => ({ recipient, backup: from.fixed(32), number: from.u8(), sealed: from.bytes() }));
  from.end();
  return pieces;
}

// Opening a box

function decrypt(key, sealed, associated) {
  const cipher = crypto.createDecipheriv("aes-256-gcm", key, sealed.subarray(0, 12)).setAAD(associated).setAuthTag(sealed.subarray(-16));
  return join(cipher.update(sealed.subarray(12, -16)), cipher.final());
}

function openPiece(key, sealed, header) {
  if (key.asymmetricKeyType === "rsa") return crypto.privateDecrypt({ key, oaepHash: "sha256" }, sealed);
  const own = crypto.createECDH("prime256v1");
  own.setPrivateKey(Buffer.from(key.export({ format: "jwk" }).d, "base64url"));
  const ephemeral = sealed.subarray(0, 65);
  const info = S("sealed-box", ephemeral, own.getPublicKey(), bigEndian(header.length, 8), header);
  return decrypt(hkdf(own.computeSecret(ephemeral), Buffer.alloc(0), info), sealed.subarray(65), header);
}

function atZero(values, order) {
  const power = (base, exponent) => (exponent === 0n ? 1n : (power((base * base) % order, exponent >> 1n) * (exponent & 1n ? base : 1n)) % order);
  let sum = 0n;
  for (const [i, value] of values) {
    const others = [...values.keys()].filter((j) => j !== i);
    sum += others.reduce((term, j) => (term * BigInt(j) * power(BigInt(j - i) + order, order - 2n)) % order, value);
  }
  return sum % order;
}

function open(backup, keys, handed) {
  const own = backup.pieces.map((piece, place) => ({ ...piece, number: place + 1, header: backup.header }));
  const sent = handed.filter((piece) => piece.backup.equals(backup.hash)).map((piece) => ({ ...piece, header: S("recovery-piece", backup.hash, [piece.number]) }));
  const values = new Map();
  for (const piece of [...own, ...sent]) {
    const key = keys.get(piece.recipient.toString("hex"));
    if (key) values.set(piece.number, number(openPiece(key, piece.sealed, piece.header)));
  }
  assert(values.size >= backup.quorum, "too few administrators");
  const boxKey = hkdf(bigEndian(atZero(values, secp256k1.CURVE.n), 32), sha256(backup.header), tag("share-backup-key"));
  return decrypt(boxKey, backup.sealed, join(backup.header, backup.policy));
}

// From content to key

function shared(backups) {
  const { group, chainCode, commitment, hash } = backups[0].version;
  const ofVersion = backups.filter((backup) => backup.version.hash.equals(hash));
  const shares = new Map(ofVersion.map((backup) => [backup.share, number(inOrderOf(group, backup.content))]));
  const x = atZero(shares, group.order);
  assert(pointOf(group, x).equals(commitment[0]), "too few shares of one version");
  return { group, x, chainCode };
}

function copied([backup]) {
  const master = crypto.createHmac("sha512", "Bitcoin seed").update(backup.content).digest();
  return { group: groups.secp256k1, x: number(master.subarray(0, 32)), chainCode: master.subarray(32) };
}

function dealt(backups) {
  const setsOf = (size, items) => (size === 0 ? [[]] : items.flatMap((item, i) => setsOf(size - 1, items.slice(i + 1)).map((rest) => [item, ...rest])));
  const shares = new Map();
  let chainCode;
  for (const backup of backups) {
    const content = new Reader(backup.content);
    const [manifest, held] = [new Reader(content.bytes()), new Reader(content.bytes())];
    assert(manifest.takes("deal-manifest"));
    manifest.bytes(), manifest.bytes();
    const published = new Reader(manifest.bytes());
    assert.equal(published.u8(), 1);
    const clusters = Array.from({ length: published.u8() }, () => published.u32());
    const sets = setsOf(published.u8() - 1, clusters);
    chainCode = published.fixed(32);
    for (const set of sets.filter((each) => !each.includes(backup.cluster))) shares.set(`${set}`, number(held.fixed(32)));
    held.end();
  }
  return { group: groups.secp256k1, x: [...shares.values()].reduce((product, share) => (product * share) % secp256k1.CURVE.n), chainCode };
}

function text({ group, x, chainCode }) {
  if (group === groups.secp256k1) {
    const payload = join(bigEndian(0x0488ade4, 4), Buffer.alloc(9), chainCode, [0], bigEndian(x, 32));
    return encodeBase58(join(payload, sha256(sha256(payload)).subarray(0, 4)));
  }
  if (group !== groups["P-256"]) return inOrderOf(group, bigEndian(x, 32)).toString("hex");
  const point = p256.ProjectivePoint.BASE.multiply(x);
  const [d, px, py] = [x, point.x, point.y].map((value) => bigEndian(value, 32).toString("base64url"));
  return crypto.createPrivateKey({ format: "jwk", key: { kty: "EC", crv: "P-256", d, x: px, y: py } }).export({ type: "pkcs8", format: "pem" }).trim();
}

const [passphraseFile, ...files] = process.argv.slice(2);
const passphrase = readFileSync(passphraseFile, "utf8").replace(/\r?\n$/, "");
const ending = (suffix) => files.filter((path) => path.endsWith(suffix));
const keys = new Map(
  ending(".key")
    .map((path) => crypto.createPrivateKey({ key: readFileSync(path), passphrase }))
    .map((key) => [sha256(crypto.createPublicKey(key).export({ type: "spki", format: "der" })).toString("hex"), key]),
);
const handed = ending(".piece").flatMap(readHanded);
const backups = ending(".backup").map(readBackup).map((backup) => ({ ...backup, content: open(backup, keys, handed) }));
const creation = backups[0].evidence?.creation;
const key = !creation ? shared(backups) : creation.kind === "bip32" ? copied(backups) : dealt(backups);
if (creation) assert.equal(`0x${H("bip32-root", pointOf(key.group, key.x), key.chainCode).toString("hex")}`, creation.fingerprint, "too few parts");
console.log(text(key));
