// Dealing/SPEC.md: five holders generate a key, refresh it, and reshare it among seven.
import { bytes } from "../check.mjs";
import { generator, given, groups, hedged, join, range, say, sha256, sha512, sized, tagged, u32 } from "./groups.mjs";

const group = groups[given.group];
const KINDS = { Generate: 1, Refresh: 2, Reshare: 3 };
const indices = ({ n }) => range(n).map((at) => at + 1);

function encode({ holders, version, chainCode, transcript, polynomial }) {
  const head = join(1, sized(group.name), holders.n, holders.f, u32(version));
  return join(head, chainCode, transcript, polynomial.length, polynomial.map(group.encoded));
}

function possession(binding, dealer, secret, random) {
  const k = group.reduce(hedged(random, group.scalar(secret), tagged("dealing-possession-nonce", binding, dealer), 64));
  const c = group.reduce(sha512(tagged("dealing-possession", binding, dealer, group.encoded(secret), group.encoded(k))));
  return join(group.encoded(k), group.scalar(k + c * secret));
}

function deal(kind, binding, dealer, degree, old) {
  const random = generator(`${kind} ${dealer}`);
  const constant = { Generate: () => group.draw(random, 1)[0], Refresh: () => 0n, Reshare: () => group.evaluate(old.polynomial, dealer) };
  const polynomial = [constant[kind](), ...group.draw(random, degree)];
  const points = polynomial.slice(kind === "Refresh" ? 1 : 0).map(group.encoded);
  const body = join(points.length, points, kind === "Generate" ? possession(binding, dealer, polynomial[0], random) : "");
  const digest = sha256(tagged("dealing", binding, dealer, sized(body)));
  if (kind === "Generate") say(`${kind}: Commit of ${dealer}`, digest);
  say(`${kind}: Dealing of ${dealer}`, body);
  return { dealer, polynomial, digest };
}

function ceremony(kind, holders, old) {
  const dealers = old?.holders ?? holders;
  const terms = join(KINDS[kind], sized(group.name), bytes(given.session), dealers.n, dealers.f, holders.n, holders.f);
  const binding = sha256(tagged("dealing-ceremony", terms, sized(old ? encode(old) : "")));
  const dealings = indices(dealers).map((dealer) => deal(kind, binding, dealer, holders.f, old));
  const transcript = sha256(tagged("dealing-transcript", binding, dealers.n, dealings.map(({ dealer, digest }) => join(dealer, digest))));

  const factor = (dealer) => (kind === "Reshare" ? group.lagrange(indices(dealers), dealer) : 1n);
  const sumAt = (power) => group.sum(dealings.map(({ dealer, polynomial }) => factor(dealer) * polynomial[power]));
  const polynomial = range(holders.f + 1).map((power) => sumAt(power) + (kind === "Refresh" ? old.polynomial[power] : 0n));
  const chainCode = old?.chainCode ?? sha256("VaultGrid/v1/chain-code", transcript);
  const key = { holders, version: (old?.version ?? 0) + 1, chainCode, transcript, polynomial };
  for (const index of indices(holders)) {
    say(`${kind}: share of ${index}`, group.scalar(group.evaluate(polynomial, index)));
    say(`${kind}: key at ${index}`, encode(key));
  }
  return key;
}

const born = ceremony("Generate", { n: 5, f: 2 });
const reshared = ceremony("Reshare", { n: 7, f: 3 }, ceremony("Refresh", born.holders, born));
if (group.mod(reshared.polynomial[0] - born.polynomial[0]) !== 0n) throw new Error("the key has changed");
