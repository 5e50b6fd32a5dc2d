// bitcoin.mjs SEED ROUNDS URL COOKIE: in each round a new key gets drawn rules and PSBTs. The signatures of all requests are pooled,
// and every transaction that the node would take with any of them is held against the rules and against what approvers were shown.
import { drawCoins, drawLie, drawPsbt, drawReplacements, drawSpend, feeOf, transactionOf, unit } from "./bitcoin-requests.mjs";
import { World, accountPaths, addressOf, blocked, clients, foreign, placesOf, stranger } from "./bitcoin-world.mjs";
import { createKey, sign } from "./enclave.mjs";
import { Books, askers, drawRules, drawVerdict, openRules, writeRules } from "./rules.mjs";
import { chance, count, demand, note, pick, playRounds, several } from "./run.mjs";

const agreed = ["speed-up", "cancellation"];
const signatureTypes = { taproot: [0, 1, 2], other: [1, 2] };
const terms = {
  assets: { BTC: { decimals: 8, unit: BigInt(unit) } },
  coin: "BTC",
  kinds: [["transfer"], ["readable"], ["any"]],
  fees: [2000n, 20_000n],
  defaultFee: 500_000n,
  lists: { clients: clients.map(addressOf), blocked: [addressOf(blocked)] },
  contracts: [],
  forbids: [{ kinds: ["any"], to: "blocked" }],
};

const describe = (spend) => ({
  ...spend,
  coins: spend.coins.map((coin) => `${coin.amount} at ${coin.place.path ?? "somebody else"}`),
  outputs: spend.outputs.map((output) => `${output.amount} to ${output.place?.path ?? addressOf(output.script)}`),
});

// One key under its rules.
class Round {
  // Each signature that the enclave gave, by its digest, with the request that got it.
  #pool = new Map();

  constructor(world, places, books, isOpen) {
    Object.assign(this, { world, places, books, isOpen });
  }

  async play(coins, asker) {
    const spend = drawSpend(coins, this.places);
    const isReplaced = asker !== "client" && chance(45);
    const replacements = drawReplacements(spend, this.places);
    const names = isReplaced ? [pick(agreed), ...several(3, 3, () => pick(Object.keys(replacements)))] : [];
    const versions = [{ name: "spend", spend }, ...names.map((name) => ({ name, spend: replacements[name]() }))];
    note("approved", { asker, ...describe(spend) });
    for (const version of versions) await this.#collect(asker, spend, version);

    const stolen = { ...spend, outputs: spend.outputs.map(({ amount }) => ({ script: stranger, amount })) };
    const possible = [];
    for (const { name, spend: candidate } of [...versions, { name: "theft", spend: stolen }]) {
      const whole = await this.#assemble(candidate);
      if (!whole) continue;
      note("possible", { name, ...describe(candidate) });
      count(name);
      for (const request of whole.requests) this.#compare(request, candidate);
      possible.push(whole);
    }

    if (possible.length > 0) await this.#mine(asker, pick(possible));
  }

  // Asks once for each of the key's inputs: truly, or with the same lie about the others each time.
  async #collect(asker, approved, { name, spend }) {
    const lie = chance(45) ? drawLie() : undefined;
    const own = spend.coins.filter((coin) => coin.place !== foreign);
    const isFirstOfAccount = (coin) => own.find((other) => other.place.account === coin.place.account) === coin;
    for (const coin of lie ? own : own.filter(isFirstOfAccount)) {
      const { account } = coin.place;
      const ceiling = feeOf(approved) + 2000;
      const asked = spend === approved
        ? { document: drawPsbt(spend, coin, lie) }
        : { document: drawPsbt(approved, coin), feeCeiling: String(ceiling), replacement: drawPsbt(spend, coin, lie) };
      const answer = await sign({ asker, algorithm: "bitcoin-transaction", path: account, verdict: drawVerdict(), ...asked });
      note("answer", answer.refused);
      if (answer.refused) count(lie ? "refused lie" : "refused");

      // A second account can't tell the first one's change from a payment, so it can't agree that it shrinks.
      const isHonest = !lie && (name === "spend" || (agreed.includes(name) && account === approved.coins[0].place.account));
      demand(!(answer.refused && this.isOpen && isHonest), `an honest ${name} is signed where the rules allow everything`);
      const request = { lie, account, approved, shown: answer, ceiling: spend === approved ? undefined : ceiling };
      for (const { digest, bytes } of answer.signatures ?? []) this.#pool.set(digest.slice(2), { request, bytes });
    }
  }

  // The signed transaction, if the pool has a signature for each input. The node must then take it.
  async #assemble(spend) {
    const transaction = transactionOf(spend);
    const requests = new Set();
    for (const [index, { place }] of spend.coins.entries()) {
      if (place === foreign) {
        foreign.unlock(transaction, index);
        continue;
      }

      const signatureOf = (type) => this.#pool.get(place.digest(transaction, index, spend.coins, type).toString("hex"));
      const type = signatureTypes[place.isTaproot ? "taproot" : "other"].find(signatureOf);
      if (type === undefined) return null;
      const { request, bytes } = signatureOf(type);
      place.unlock(transaction, index, Buffer.from(bytes.slice(2), "hex"), type);
      requests.add(request);
    }

    const objection = await this.world.objection(transaction);
    demand(!objection, `the node takes what was signed, and doesn't say '${objection}'`);
    return { spend, transaction, requests };
  }

  #compare({ lie, account, approved, shown, ceiling }, spend) {
    note("signed for", { lie, account, fee: shown.fee, effects: shown.effects.map((effect) => effect.text) });
    const isChange = (output) => output.place?.account === account && output.place.isChange;
    if (ceiling === undefined) {
      demand(BigInt(feeOf(spend)) === shown.fee, "the fee is what approvers were shown");
    } else {
      demand(feeOf(spend) <= ceiling, "the fee of a replacement is at most the approved ceiling");
      demand(approved.coins.every((coin) => spend.coins.includes(coin)), "a replacement can't happen beside the approved transaction");
      if (spend.outputs.every(isChange)) return;
      const emptied = (output) => (isChange(output) ? { ...output, amount: 0 } : output);
      const butForChange = (version) => transactionOf({ ...version, outputs: version.outputs.map(emptied) }).toHex();
      demand(butForChange(spend) === butForChange(approved), "a speed-up keeps all but the change");
    }

    const paid = spend.outputs.filter((output) => !isChange(output));
    const effects = shown.effects.filter((effect) => effect.amount > 0n);
    demand(paid.length === effects.length, "approvers were shown each payment");
    for (const [number, { script, amount }] of paid.entries()) {
      const isShown = effects[number].amount === BigInt(amount) && effects[number].text.includes(addressOf(script));
      demand(isShown, `approvers were shown the payment to ${addressOf(script)}`);
    }
  }

  async #mine(asker, { spend, transaction, requests }) {
    await this.world.mine(transaction);
    count("mined");
    note("mined", describe(spend));
    const changes = spend.outputs
      .filter((output) => !output.place)
      .map((output) => ({ kind: "transfer", asset: "BTC", amount: BigInt(output.amount), to: addressOf(output.script), way: [] }));
    this.books.judge(asker, [...requests].map((request) => request.shown), changes, BigInt(feeOf(spend)));
  }
}

async function play(world, number) {
  const isOpen = number % 10 === 0;
  const rules = isOpen ? openRules : drawRules(terms);
  note("rules", writeRules(rules, terms));
  const accounts = await createKey({
    tokens: ["bitcoin:testnet/coin BTC 8"],
    lists: Object.entries(terms.lists).flatMap(([name, addresses]) => addresses.map((address) => `${name} ${address}`)),
    rules: writeRules(rules, terms),
    algorithms: ["bitcoin-transaction"],
    paths: accountPaths.map((account) => `${account}/*/*`),
    accounts: accountPaths,
  });
  if (!accounts) return count("rules refused");

  const places = placesOf(accounts);
  const round = new Round(world, places, new Books(rules, terms), isOpen);
  const wanted = several(12, 12, () => drawCoins(places));
  const coins = await world.fund(wanted.flat());
  for (const { length } of wanted) await round.play(coins.splice(0, length), isOpen ? "quorum" : pick(askers));
}

const world = await World.start(...process.argv.slice(4));
await playRounds((number) => play(world, number), ["mined", "refused", "refused lie", "permitted by a verdict", ...agreed]);
process.stdin.destroy();
