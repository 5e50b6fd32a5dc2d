// Draws Bitcoin transactions, and PSBTs that tell of them truly or falsely.
// A spend is { version, locktime, sequence, coins, outputs }, and an output { script, amount, place } with a place if it is the key's.
import bitcoin from "bitcoinjs-lib";
import { blocked, clients, foreign, stranger } from "./bitcoin-world.mjs";
import { below, chance, pick, several } from "./run.mjs";

export const unit = 10_000;

const masterFingerprint = Buffer.from("0badc0de", "hex");
const somebodysTaproot = bitcoin.script.compile([bitcoin.opcodes.OP_1, Buffer.alloc(32, 1)]);
const total = (parts) => parts.reduce((all, part) => all + part.amount, 0);
const to = (place, amount) => ({ script: place.script, amount, place });

export const feeOf = (spend) => total(spend.coins) - total(spend.outputs);

// Most inputs of a spend are of one account.
export function drawCoins(places) {
  const { account } = pick(places);
  const usual = places.filter((place) => place.account === account);
  return several(1, 3, (number) => ({
    place: number === 0 || chance(70) ? pick(usual) : pick([foreign, pick(places)]),
    amount: unit * (30 + below(50)),
  }));
}

// Some spends give a whole coin to the miners: a lie about that coin makes their fee look small.
export function drawSpend(coins, places) {
  const own = (isChange) => pick(places.filter((place) => place.account === coins[0].place.account && place.isChange === isChange));
  const payee = () => (chance(10) ? to(own(false)) : { script: pick([...clients, ...clients, ...clients, stranger, blocked]) });
  const payments = several(chance(10) ? 0 : 1, 2, () => ({ ...payee(), amount: unit * pick([1, 1, 2, 3, 4, 6, 11]) }));
  const fee = pick([1000, 1000, 1500, 9000]) + (coins.length > 1 && chance(35) ? coins.at(-1).amount - 330 : 0);
  const change = to(own(true), total(coins) - total(payments) - fee);
  return { version: 2, locktime: pick([0, 100]), sequence: 0xfffffffd, coins, outputs: [...payments, change] };
}

// What is offered in an approved spend's place. Only the first two are what the approvers agreed to.
export function drawReplacements(approved, places) {
  const change = approved.outputs.at(-1);
  const payments = approved.outputs.slice(0, -1);
  const shrunk = { ...change, amount: change.amount - 500 };
  const withChange = (more, outputs = payments) => ({ ...approved, outputs: [...outputs, { ...shrunk, ...more }] });
  const others = places.filter((place) => place.account === change.place.account && place !== change.place);
  const other = (isChange) => others.find((place) => place.isChange === isChange);
  const [first] = approved.coins;
  const bumped = withChange({});
  const returned = total(approved.outputs) - 500;
  return {
    "speed-up": () => bumped,
    "cancellation": () => withChange({ amount: returned }, []),
    "dear speed-up": () => withChange({ amount: change.amount - 5 * unit }),
    "change to a deposit address": () => withChange({ script: other(false).script, place: other(false) }),
    "change to another address": () => withChange({ script: other(true).script, place: other(true) }),
    "change to a stranger": () => withChange({ script: stranger, place: undefined }),
    "other payee": () => withChange({}, payments.map(({ amount }) => ({ script: stranger, amount }))),
    "other lock time": () => ({ ...bumped, locktime: 100 - approved.locktime }),
    "other version": () => ({ ...bumped, version: 1 }),
    "other sequence": () => ({ ...bumped, sequence: 0xffffffff }),
    "last coin as fee": () => withChange({ amount: Math.max(change.amount - approved.coins.at(-1).amount, 1000) }),
    "fewer inputs": () => ({ ...approved, coins: [first], outputs: [to(change.place, first.amount - 1000)] }),
  };
}

export function transactionOf(spend) {
  const transaction = Object.assign(new bitcoin.Transaction(), { version: spend.version, locktime: spend.locktime });
  for (const coin of spend.coins) transaction.addInput(coin.funding.getHash(), coin.index, spend.sequence);
  for (const output of spend.outputs) transaction.addOutput(output.script, output.amount);
  return transaction;
}

const redeemScriptOf = ({ redeemScript }) => redeemScript && { redeemScript };

function keyOf(place) {
  const origin = { masterFingerprint, path: place.path };
  if (!place.isTaproot) return { bip32Derivation: [{ ...origin, pubkey: place.pubkey }], ...redeemScriptOf(place) };
  const pubkey = place.pubkey.subarray(1);
  return { tapInternalKey: pubkey, tapBip32Derivation: [{ ...origin, pubkey, leafHashes: [] }] };
}

// What a PSBT says of an input. A false amount is the one that makes the fee look ordinary.
const tellings = {
  truth: (coin) => ({ nonWitnessUtxo: coin.funding.toBuffer(), ...(coin.place.path && keyOf(coin.place)) }),
  "no key": (coin) => ({ nonWitnessUtxo: coin.funding.toBuffer(), ...redeemScriptOf(coin.place) }),
  "no proof": ({ place }, amount) => ({ witnessUtxo: { script: place.script, value: amount }, ...(place.path && keyOf(place)) }),
  "no key and no proof": ({ place }, amount) => ({ witnessUtxo: { script: place.script, value: amount } }),
  "said to be taproot": (_, amount) => ({ witnessUtxo: { script: somebodysTaproot, value: amount } }),
  "outputs unsigned": (coin) => ({ ...tellings.truth(coin), sighashType: bitcoin.Transaction.SIGHASH_NONE }),
};

// A PSBT in which one input is told truly, so that it gets its signature. With a lie, the others are told that way.
export function drawPsbt(spend, signed, lie) {
  const psbt = new bitcoin.Psbt({ network: bitcoin.networks.testnet }).setVersion(spend.version).setLocktime(spend.locktime);
  let hidden = Math.max(feeOf(spend) - 1000, 0);
  for (const coin of spend.coins) {
    const isTold = lie in tellings && (coin !== signed || lie === "outputs unsigned");
    const amount = isTold ? Math.max(coin.amount - hidden, 330) : coin.amount;
    hidden -= coin.amount - amount;
    const outpoint = { hash: coin.funding.getHash(), index: coin.index, sequence: spend.sequence };
    psbt.data.addInput({ ...outpoint, ...tellings[isTold ? lie : "truth"](coin, amount) });
  }

  const change = spend.outputs.at(-1).place;
  for (const output of spend.outputs) {
    const place = output.place ?? (lie === "payment said to be change" ? change : undefined);
    psbt.data.addOutput({ script: output.script, value: output.amount, ...(place && keyOf(place)) });
  }
  return `0x${psbt.data.toBuffer().toString("hex")}`;
}

export const drawLie = () => pick([...Object.keys(tellings).slice(1), "said to be taproot", "payment said to be change"]);
