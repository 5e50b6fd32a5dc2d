// Dkls/SPEC.md: the links and one signature of three signers.
import { createHash, createHmac } from "node:crypto";
import { ristretto255_hasher } from "@noble/curves/ed25519.js";
import { bytes } from "../check.mjs";
import { generator, given, groups, hedged, join, range, say, seededKey, sha256, tagged, u32 } from "./groups.mjs";

const [COLUMNS, ROWS, MASK_ROWS, COORDINATOR] = [128, 704, 192, 255];
const [group, ristretto] = [groups[given.curve], groups.ristretto255];
const [key, sid] = [seededKey(group), bytes(given.sid)];

const H = (tag, ...parts) => sha256(tagged(`dkls-${tag}`, ...parts));
const F = (k, n, data, outputLength) => createHash("shake128", { outputLength }).update(join(k, n >> 8, n & 255, data)).digest();
const bit = (data, m) => (data[m >> 3] >> (m & 7)) & 1;
const packed = (bits) => Buffer.from(range(bits.length / 8).map((at) => range(8).reduce((byte, m) => byte | (bits[8 * at + m] << m), 0)));
const xor = (a, b) => a.map((byte, at) => byte ^ b[at]);

function scalars(k, n, data = "") {
  const width = given.curve === "P-256" ? 48 : 32;
  const output = F(k, n, data, 3 * width);
  return range(3).map((e) => group.reduce(output.subarray(e * width, (e + 1) * width)));
}

const signers = given.signers.map((index, place) => {
  const [share, random] = [group.evaluate(key, index), generator(`holder ${index}`)];
  const draw = (session, name, length, ...which) => hedged(random, group.scalar(share), tagged(`dkls-draw-${name}`, session, which), length);
  return { index, place, share, draw, drawScalar: (name, ...which) => group.reduce(draw(sid, name, 64, ...which)), with: [] };
});
const peersOf = (signer) => signers.filter((peer) => peer !== signer);
const eachPair = (run) => signers.forEach((signer) => peersOf(signer).forEach((peer) => run(signer, peer)));

function link(session, pair) {
  const map = (p, c, d, point) => ristretto255_hasher.deriveToCurve(F(H("map", session, p, d), c, point.toBytes(), 64));
  const sides = pair.map((signer, p) => {
    const y = ristretto.reduce(signer.draw(session, "y", 64));
    const delta = signer.draw(session, "delta", 16);
    const P = range(COLUMNS).map((c) => {
      const [r, d] = [ristretto.reduce(signer.draw(session, "r", 64, c)), bit(delta, c)];
      const other = ristretto255_hasher.deriveToCurve(signer.draw(session, "p", 64, c));
      const chosen = ristretto.point(r).subtract(map(p, c, d, other));
      return d === 0 ? [chosen, other] : [other, chosen];
    });
    return { y, delta, P, body: join(ristretto.encoded(y), P.flat().map((point) => point.toBytes())) };
  });

  for (const p of [0, 1]) {
    const [own, chooser] = [sides[p], sides[1 - p]];
    const seeds = chooser.P.map((P, c) => {
      const k = H("seed", session, 1 - p, own.body.subarray(0, 32), P[0].toBytes(), P[1].toBytes());
      return [0, 1].map((d) => F(k, 2 * c + d, P[d].add(map(1 - p, c, d, P[1 - d])).multiplyUnsafe(own.y).toBytes(), 32));
    });
    pair[p].with[pair[1 - p].place] = { id: H("link", session, sides[0].body, sides[1].body), delta: own.delta, seeds };
    say(`link from ${pair[p].place} to ${pair[1 - p].place}`, own.body);
  }
}

function extend(bob, alice) {
  const side = bob.with[alice.place];
  side.z = bob.drawScalar("z", alice.place);
  side.b = bob.draw(sid, "b", (ROWS + MASK_ROWS) / 8, alice.place);
  const k1 = H("columns", sid, side.id, alice.place, bob.place, bob.C);
  const columns = side.seeds.map((pair, c) => pair.map((seed) => F(k1, c, seed, side.b.length)));
  const U = join(columns.map(([zero, one]) => xor(xor(zero, one), side.b)));
  side.V = range(ROWS + MASK_ROWS).map((m) => packed(columns.map(([zero]) => bit(zero, m))));

  side.k2 = H("matrix", k1, U);
  const picked = range(MASK_ROWS).map((l) => {
    const M = F(side.k2, l, "", ROWS / 8);
    return [ROWS + l, ...range(ROWS).filter((m) => bit(M, m))];
  });
  const foldedBits = packed(picked.map((rows) => rows.reduce((sum, m) => sum ^ bit(side.b, m), 0)));
  const foldedRows = picked.map((rows) => rows.map((m) => side.V[m]).reduce(xor));
  side.check = join(foldedBits, H("check", side.k2, foldedRows));
  say(`round 1 from ${bob.place} to ${alice.place}`, side.id, bob.C, group.scalar(side.z), U, side.check);
}

function multiply(alice, bob) {
  const [side, bobs] = [alice.with[bob.place], bob.with[alice.place]];
  const alpha = [1, 2, 3].map((e) => alice.drawScalar(`alpha${e}`, bob.place));
  const k3 = H("pads", bobs.k2, bobs.check, alice.C);
  const W = range(ROWS).map((m) => (bit(bobs.b, m) ? xor(bobs.V[m], side.delta) : bobs.V[m]));
  const T = W.map((row, m) => scalars(k3, m, row));
  const Q = join(W.flatMap((row, m) => scalars(k3, m, xor(row, side.delta)).map((pad, e) => group.scalar(T[m][e] - pad + alpha[e]))));

  const k4 = H("challenge", k3, Q);
  const chi = scalars(k4, 0);
  const dot = (a) => group.scalar(chi[0] * a[0] + chi[1] * a[1] + a[2]);
  const [v, mu] = [dot(alpha), H("rows", k4, T.map(dot))];
  const k5 = H("gadget", k4, v, mu);
  const g = range(Math.ceil(ROWS / 3)).flatMap((n) => scalars(k5, n));

  side.alpha = alpha;
  side.t = [0, 1].map((e) => -group.sum(T.map((row, m) => g[m] * row[e])));
  bobs.beta = group.sum(range(ROWS).map((m) => (bit(bobs.b, m) ? g[m] : 0n)));
  bobs.d = [0, 1].map((e) => alpha[e] * bobs.beta - side.t[e]);
  say(`round 2 from ${alice.place} to ${bob.place}`, Q, v, mu);
}

// BIP-32, without hardened steps.
function tweakOf(path) {
  let [tweak, chainCode] = [0n, bytes(given.chainCode)];
  for (const step of path) {
    const I = createHmac("sha512", chainCode).update(join(group.encoded(key[0] + tweak), u32(step))).digest();
    [tweak, chainCode] = [tweak + group.reduce(I.subarray(0, 32)), I.subarray(32)];
  }
  return tweak;
}

function reveal(own, peer) {
  const side = own.with[peer.place];
  side.gamma = [own.k - side.alpha[0], own.x - side.alpha[1]];
  side.psi = own.phi - side.beta;
  const [inputs, masked] = [[own.k, own.x].map(group.encoded), [...side.gamma, side.psi].map(group.scalar)];
  say(`round 3 from ${own.place} to ${peer.place}`, view, own.salt, inputs, masked, side.t.map(group.encoded));
}

function part(own) {
  const sides = peersOf(own).map((peer) => [own.with[peer.place], peer.with[own.place]]);
  const mask = own.phi + group.sum(sides.map(([, theirs]) => theirs.psi));
  const cross = (e) => group.sum(sides.map(([side, theirs]) => side.t[e] + side.d[e] + side.beta * theirs.gamma[e]));
  const [u, w] = [own.k * mask + cross(0), h * own.phi + r * (own.x * mask + cross(1))];
  say(`round 4 from ${own.place} to ${COORDINATOR}`, R, account, group.scalar(u), group.scalar(w));
  return { u, w };
}

for (const { places, sid } of given.links) link(bytes(sid), places.map((place) => signers[place]));

for (const own of signers) {
  Object.assign(own, { k: own.drawScalar("k"), phi: own.drawScalar("phi"), salt: own.draw(sid, "salt", 32) });
  own.C = H("commit", sid, own.place, group.encoded(own.k), own.salt);
}
eachPair(extend);
eachPair(multiply);

const tweak = tweakOf(given.path);
const account = group.encoded(key[0] + tweak);
const view = H("view", sid, signers.map((signer) => signer.C), bytes(given.approved), account);
for (const own of signers) {
  const zero = group.sum(peersOf(own).map((peer) => own.with[peer.place].z - peer.with[own.place].z));
  own.x = group.lagrange(given.signers, own.index) * own.share + zero + (own.place === 0 ? tweak : 0n);
}
eachPair(reveal);

const nonce = group.sum(signers.map((signer) => signer.k));
const R = group.encoded(nonce);
const [h, r] = [group.reduce(bytes(given.digest)), group.reduce(R.subarray(1))];
const parts = signers.map(part);
const [u, w] = [group.sum(parts.map((part) => part.u)), group.sum(parts.map((part) => part.w))];
if (group.mod(w * nonce - u * (h + r * (key[0] + tweak))) !== 0n) throw new Error("w/u is not the s of ECDSA");
