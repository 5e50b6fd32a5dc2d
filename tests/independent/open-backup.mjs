// Prints the private key in backups, as `vaultgrid key recover --out` writes it.
//
//   node open-backup.mjs PASSPHRASE-FILE FILE…    with private keys (*.key), backups of one key (*.backup) and any pieces (*.piece)
//
// This is the proof that "Notation" and "Backups" in docs/reference/formats.md are enough. Take nothing from VaultGrid's source: mend the page.
// No signature is verified, since no CA is at hand. Compare the key's addresses with ones that you know.
import crypto from "node:crypto";
import { readFileSync } from "node:fs";
import { extname } from "node:path";
import { bls12_381 } from "@noble/curves/bls12-381.js";
import { ed25519, ristretto255 } from "@noble/curves/ed25519.js";
import { p256 } from "@noble/curves/nist.js";
import { secp256k1 } from "@noble/curves/secp256k1.js";
import { encodeBase58 } from "ethers";

function check(condition, problem) {
  if (!condition) throw new Error(problem);
}

// Notation

const join = (...parts) => Buffer.concat(parts);
const hex = (bytes) => Buffer.from(bytes).toString("hex");
const toNumber = (bytes) => BigInt(`0x${hex(bytes)}`);
const toBytes = (number, length) => Buffer.from(number.toString(16).padStart(2 * length, "0"), "hex");
const sha256 = (bytes) => crypto.createHash("sha256").update(bytes).digest();
const S = (what, ...body) => join(Buffer.from(`VaultGrid/v1/${what}\0`), ...body);
const H = (what, ...body) => sha256(S(what, ...body));

class Reader {
  constructor(bytes) { this.rest = bytes; }
  take(length) {
    check(length <= this.rest.length, "it ends too early");
    const field = this.rest.subarray(0, length);
    this.rest = this.rest.subarray(length);
    return field;
  }
  u8() { return this.take(1)[0]; }
  u32() { return this.take(4).readUInt32BE(); }
  time() { return this.take(8); }
  node() { return this.take(8); }
  hash() { return this.take(32); }
  bytes() { return this.take(this.u32()); }
  text() { return this.bytes().toString(); }
  list(item, count = this.u32()) {
    check(count <= this.rest.length, "it ends too early");
    return Array.from({ length: count }, item);
  }
  signature() { return { cert: this.bytes(), signature: this.bytes() }; }
  has(what) { return this.rest.subarray(0, S(what).length).equals(S(what)); }
  tag(what) { check(this.take(S(what).length).equals(S(what)), `it lacks the tag ${what}`); }
  end() { check(this.rest.length === 0, "it has trailing bytes"); }
}

// The files

const groups = {
  "secp256k1": { Point: secp256k1.Point, pointLength: 33, write: xprv },
  "P-256": { Point: p256.Point, pointLength: 33, write: pkcs8 },
  "ed25519": { Point: ed25519.Point, pointLength: 32, littleEndian: true },
  "ristretto255": { Point: ristretto255.Point, pointLength: 32, littleEndian: true },
  "BLS12-381-G1": { Point: bls12_381.G1.Point, pointLength: 48 },
};

function readBackup(bytes) {
  const file = new Reader(bytes);
  const body = new Reader(file.bytes());
  file.signature();
  const backup = body.has("share-backup") ? readShareBackup(body) : readKeyBackup(body);
  backup.quorum = body.u8();
  backup.pieces = body.list((_, index) => ({ number: index + 1, recipient: body.hash(), sealed: body.bytes() }));
  backup.box = body.bytes();
  body.end();
  // The evidence after a share's signature only names the key. The box itself has the policy's hash that opening needs.
  if (!backup.version || !file.has("backup-evidence")) file.end();
  return backup;
}

function readShareBackup(body) {
  const hash = H("share-backup-hash", body.rest);
  body.tag("share-backup");
  const node = body.node(), share = body.u8(), version = body.bytes();
  body.list(() => [body.u8(), body.signature()]); // votes
  const versionHash = H("key-version-hash", version);
  const header = S("share-backup-box", versionHash, node, toBytes(share, 1));
  return { hash, header, share, set: hex(versionHash), ...readVersion(new Reader(version)) };
}

function readVersion(version) {
  version.tag("key-version");
  const key = hex(version.hash());
  version.u32(); // number
  version.list(() => version.hash()); // version before
  version.hash(); // ceremony
  version.list(() => [version.node(), version.hash()]); // holders
  const f = version.u8(), side = new Reader(version.bytes());
  check(side.u8() === 1, "its public side has an unknown format");
  const group = groups[side.text()];
  check(group, "its group is unknown");
  side.take(1 + 1 + 4); // n, f, number
  const chainCode = side.take(32);
  side.hash(); // transcript
  const commitments = side.list(() => side.take(group.pointLength), side.u8());
  side.end();
  return { key, version: { f, group, chainCode, publicKey: commitments[0] } };
}

function readKeyBackup(body) {
  const hash = H("key-backup-hash", body.rest);
  body.tag("key-backup");
  const cluster = body.node().subarray(0, 4);
  body.time();
  const creation = readDocument(body), firstPolicy = body.bytes(), changes = body.list(() => readDocument(body));
  const key = H("birth-record", creation);
  const header = S("key-backup-box", cluster, key, H("policy", changes.at(-1) ?? firstPolicy));
  return { hash, header, key: hex(key), set: hex(key), cluster: cluster.readUInt32BE(), creation: JSON.parse(creation) };
}

function readDocument(record) {
  record.bytes(); // request
  record.list(() => record.signature()); // approvals
  const document = record.bytes();
  record.time();
  record.signature();
  return document;
}

function readPieces(bytes) {
  const file = new Reader(bytes);
  file.tag("recovery-pieces");
  const recipient = file.hash();
  const pieces = file.list(() => ({ recipient, backup: file.hash(), number: file.u8(), sealed: file.bytes() }));
  file.end();
  return pieces.map((piece) => ({ ...piece, header: S("recovery-piece", piece.backup, toBytes(piece.number, 1)) }));
}

function readKey(pem, passphrase) {
  const key = crypto.createPrivateKey({ key: pem, passphrase });
  const publicInfo = crypto.createPublicKey(key).export({ type: "spki", format: "der" });
  return { key, hash: sha256(publicInfo) };
}

// Opening a box

const hkdf = (secret, salt, info) => Buffer.from(crypto.hkdfSync("sha256", secret, salt, info, 32));

function decrypt(key, sealed, associated) {
  const aes = crypto.createDecipheriv("aes-256-gcm", key, sealed.subarray(0, 12), { authTagLength: 16 });
  aes.setAAD(associated).setAuthTag(sealed.subarray(-16));
  return join(aes.update(sealed.subarray(12, -16)), aes.final());
}

function unseal(key, sealed, header) {
  if (key.asymmetricKeyType === "rsa") {
    const plain = crypto.privateDecrypt({ key, oaepHash: "sha256" }, sealed);
    check(plain.length === 32 || plain.subarray(32).equals(sha256(header)), "a piece is another backup's");
    return plain.subarray(0, 32);
  }
  const ecdh = crypto.createECDH("prime256v1"), ephemeral = sealed.subarray(0, 65);
  ecdh.setPrivateKey(key.export({ format: "jwk" }).d, "base64url");
  const info = S("sealed-box", ephemeral, ecdh.getPublicKey(), toBytes(header.length, 8), header);
  return decrypt(hkdf(ecdh.computeSecret(ephemeral), "", info), sealed.subarray(65), header);
}

// The value at 0 of the polynomial through the first `count` entries of a map from numbers to values.
function interpolate(field, values, count) {
  const points = [...values].slice(0, count).map(([i, value]) => [BigInt(i), value]);
  const weight = (i) => points.reduce((product, [j]) => (j === i ? product : field.mul(product, field.div(j, field.sub(j, i)))), 1n);
  return points.reduce((sum, [i, value]) => field.add(sum, field.mul(value, weight(i))), 0n);
}

function openBox({ hash, header, quorum, pieces, box, version }, keys, sentPieces) {
  const values = new Map();
  for (const piece of [...pieces, ...sentPieces.filter(({ backup }) => backup.equals(hash))]) {
    const owner = keys.find((key) => key.hash.equals(piece.recipient));
    if (owner && values.size < quorum) values.set(piece.number, toNumber(unseal(owner.key, piece.sealed, piece.header ?? header)));
  }
  check(values.size === quorum, `it opens with ${quorum} pieces, and ${values.size} came`);
  const secret = toBytes(interpolate(secp256k1.Point.Fn, values, quorum), 32);
  const boxKey = hkdf(secret, sha256(header), S("share-backup-key"));
  const length = version ? 60 : box.length; // What follows in a share's box is the policy's hash, or nothing.
  return decrypt(boxKey, box.subarray(0, length), join(header, box.subarray(length)));
}

// From content to key. Each function takes opened backups that belong together, and returns nothing if they are too few.

function sharedKey(backups) {
  const { f, group, chainCode, publicKey } = backups[0].version;
  const ordered = (scalar) => (group.littleEndian ? Buffer.from(scalar).reverse() : scalar);
  const shares = new Map(backups.map(({ share, content }) => [share, toNumber(ordered(content))]));
  if (shares.size <= f) return;
  const x = interpolate(group.Point.Fn, shares, f + 1);
  check(group.Point.BASE.multiply(x).equals(group.Point.fromHex(hex(publicKey))), "the shares don't give the version's public key");
  const scalar = ordered(toBytes(x, 32));
  return group.write?.(scalar, chainCode) ?? `${hex(scalar)}\n`;
}

function copiedKey([{ content, creation }]) {
  const master = crypto.createHmac("sha512", "Bitcoin seed").update(content).digest();
  return checkedRoot(master.subarray(0, 32), master.subarray(32), creation);
}

function dealtKey(backups) {
  const parts = backups.map(readPart), { sets, chainCode } = parts[0];
  const shares = new Map(parts.flatMap((part) => part.shares));
  if (shares.size < sets.length) return;
  const x = [...shares.values()].reduce((product, share) => secp256k1.Point.Fn.mul(product, share));
  return checkedRoot(toBytes(x, 32), chainCode, backups[0].creation);
}

function readPart({ content, cluster }) {
  const part = new Reader(content), manifest = new Reader(part.bytes()), scalars = new Reader(part.bytes());
  manifest.tag("deal-manifest");
  manifest.text(); // key id
  manifest.text(); // kind
  const published = new Reader(manifest.bytes());
  check(published.u8() === 1, "the manifest has an unknown format");
  const clusters = published.list(() => published.u32(), published.u8());
  const sets = subsets(clusters, published.u8() - 1), chainCode = published.take(32);
  const shares = sets.filter((set) => !set.includes(cluster)).map((set) => [set.join(), toNumber(scalars.take(32))]);
  scalars.end();
  return { sets, chainCode, shares };
}

// In lexicographic order.
function subsets(items, size) {
  if (size === 0) return [[]];
  return items.flatMap((item, index) => subsets(items.slice(index + 1), size - 1).map((rest) => [item, ...rest]));
}

function checkedRoot(x, chainCode, { fingerprint }) {
  check(fingerprint === `0x${hex(H("bip32-root", secp256k1.getPublicKey(x), chainCode))}`, "the key doesn't have its fingerprint");
  return xprv(x, chainCode);
}

function xprv(x, chainCode) {
  // The zeros are a master key's depth, parent and child number.
  const payload = join(toBytes(0x0488ade4, 4), Buffer.alloc(1 + 4 + 4), chainCode, Buffer.of(0), x);
  return `${encodeBase58(join(payload, sha256(sha256(payload)).subarray(0, 4)))}\n`;
}

function pkcs8(scalar) {
  const point = p256.getPublicKey(scalar, false);
  const [d, x, y] = [scalar, point.subarray(1, 33), point.subarray(33)].map((bytes) => Buffer.from(bytes).toString("base64url"));
  return crypto.createPrivateKey({ key: { kty: "EC", crv: "P-256", d, x, y }, format: "jwk" }).export({ type: "pkcs8", format: "pem" });
}

// A file that is of no use is passed over, since the others may be enough.
function usable(paths, use) {
  return paths.flatMap((path) => {
    try {
      return use(readFileSync(path));
    } catch (error) {
      console.error(`warning: ${path} is passed over: ${error.message}`);
      return [];
    }
  });
}

function recover(passphrasePath, ...paths) {
  const known = paths.length > 0 && paths.every((path) => /\.(key|backup|piece)$/.test(path));
  check(known, "usage: node open-backup.mjs PASSPHRASE-FILE FILE…, where each FILE is a *.key, *.backup or *.piece");
  const files = (extension) => paths.filter((path) => extname(path) === extension);
  const passphrase = readFileSync(passphrasePath, "utf8").split(/\r?\n/)[0];
  const keys = usable(files(".key"), (pem) => readKey(pem, passphrase));
  const pieces = usable(files(".piece"), readPieces);
  const backups = usable(files(".backup"), (bytes) => {
    const backup = readBackup(bytes);
    return { ...backup, content: openBox(backup, keys, pieces) };
  });
  check(new Set(backups.map(({ key }) => key)).size <= 1, "the backups are of several keys");

  // Shares of different versions don't fit together, but every version gives the same key.
  for (const { set, version, creation } of backups) {
    const assemble = version ? sharedKey : { "bip32": copiedKey, "threshold-ecdsa": dealtKey }[creation.kind];
    check(assemble, "the key's kind is unknown");
    const key = assemble(backups.filter((backup) => backup.set === set));
    if (key) return key;
  }
  throw new Error("too few backups could be opened");
}

try {
  process.stdout.write(recover(...process.argv.slice(2)));
} catch (error) {
  console.error(`error: ${error.message}`);
  process.exitCode = 1;
}
