// solana.mjs SEED ROUNDS: in each round a new shared key gets drawn rules and transactions. All that is signed runs in LiteSVM, in any
// order, and what it did is held against the rules and against what approvers were shown.
import * as kit from "@solana/kit";
import { createKey, json, sign } from "./enclave.mjs";
import { Books, askers, drawRules, drawVerdict, moneyUnits, openRules, writeRules } from "./rules.mjs";
import { below, chance, count, demand, note, pick, playRounds, several, sum } from "./run.mjs";
import { documentOf, drawActions, drawLifetime, drawTransaction, flaws, units } from "./solana-requests.mjs";
import { World, blocked, clients, mints } from "./solana-world.mjs";

const paths = [0, 1, 2].map((index) => `m/44/501/0/0/${index}`);
const declared = ["GOLD", "NEXT"];
const terms = {
  assets: { SOL: { decimals: 9, unit: units.SOL }, ...Object.fromEntries(declared.map((symbol) => [symbol, { ...mints[symbol], unit: units[symbol] }])) },
  coin: "SOL",
  kinds: [["transfer"], ["transfer"], ["transfer", "allowance"], ["readable"], ["any"]],
  fees: [8_000_000n, 30_000_000n],
  defaultFee: 50_000_000n,
  lists: { clients, blocked: [blocked] },
  contracts: [],
  forbids: [{ kinds: ["any"], to: "blocked" }, { kinds: ["ownership"] }],
  money: { symbol: "USD", unit: 2n * moneyUnits, prices: { SOL: 10n * moneyUnits, GOLD: moneyUnits } },
};

// One key under its rules.
class Round {
  constructor(world, addresses, books, isOpen) {
    Object.assign(this, { world, addresses, books, isOpen });
  }

  // Several transactions under one lifetime: one payment at other fees, or other payments that pose as that.
  async play(asker) {
    const lifetime = drawLifetime(this.world);
    const first = await drawActions(this.world, true);
    const signed = [];
    for (const version of several(1, 3, (place) => place)) {
      const actions = version === 0 || chance(60) ? first : await drawActions(this.world, true);
      const flaw = chance(6) ? pick(flaws) : undefined;
      const transaction = drawTransaction(this.world, lifetime, actions.instructions, flaw);
      const replaces = asker !== "client" && signed.length > 0 && chance(50) ? signed[0] : undefined;
      const answer = await this.#ask(asker, { lifetime, actions, flaw, transaction }, replaces);
      if (answer) signed.push({ lifetime, actions, transaction, answer, replaces });
    }

    const ran = [];
    while (signed.length > 0) ran.push(this.#run(asker, signed.splice(below(signed.length), 1)[0]));
    if (lifetime.kind === "proven nonce") demand(ran.filter(Boolean).length <= 1, "a proven nonce lets one transaction happen");
    if (ran.filter(Boolean).length > 1) count(`several ran under a ${lifetime.kind}`);
  }

  async #ask(asker, { lifetime, actions, flaw, transaction }, replaces) {
    const pathsOf = ({ signatures }) => paths.filter((_, place) => this.addresses[place] in signatures);
    const document = (one) => documentOf(one, lifetime.proof, pathsOf(one).slice(1));
    const asked = replaces && !replaces.replaces
      ? { document: document(replaces.transaction), replacement: document(transaction), feeCeiling: String(terms.defaultFee) }
      : { document: document(transaction) };
    note("asked", { asker, lifetime: lifetime.kind, actions: actions.names, flaw, ...asked });
    const answer = await sign({ asker, algorithm: "solana-transaction", path: paths[0], verdict: drawVerdict(), ...asked });
    note("answer", answer.refused ?? answer.effects.map((effect) => effect.text));

    const isFlawed = Boolean(flaw) || (lifetime.kind === "false nonce" && Boolean(lifetime.proof));
    if (answer.refused) {
      count(isFlawed ? "refused for its form" : "refused");
      demand(isFlawed || replaces || !this.isOpen, "what the makers' libraries build is signed where the rules allow everything");
      return null;
    }

    demand(!isFlawed, "what can't be judged is refused");
    if (replaces) {
      demand(lifetime.kind === "proven nonce", "only a proven nonce lets a transaction be replaced");
      count("replaced");
    } else {
      const ordered = (effects) => json(effects.map(json).sort());
      const shown = answer.effects.map(({ kind, asset, amount, to }) => [kind, asset, amount, to]);

      // One action's creation can prove the payee of another's transfer.
      const tokenActions = actions.names.filter((name) => /token|rent|account/.test(name));
      demand(tokenActions.length > 1 || ordered(shown) === ordered(actions.shown), `approvers were shown ${json(actions.shown)}`);
    }

    if (answer.signatures.length > 1) count("signed by several accounts");
    return answer;
  }

  #run(asker, { actions, transaction, answer, replaces }) {
    const whole = kit.getTransactionDecoder().decode(Buffer.from(answer.transaction, "base64"));
    demand(Buffer.from(whole.messageBytes).equals(transaction.messageBytes), "the kit finds its message in the signed transaction");
    const happened = this.world.run(whole);
    if (!happened) return false;
    note("ran", { actions: actions.names, shown: answer.effects.map((effect) => effect.text), ...happened });
    count(happened.failure ? "failed on the chain" : "ran");
    if (!happened.failure) actions.names.forEach((name) => count(`ran: ${name}`));

    const { changes, lost } = happened;
    const unread = answer.effects.filter((effect) => effect.kind === "call").map((effect) => effect.kind);
    const fee = lost - sum(changes.filter((change) => change.asset === "SOL").map((change) => change.amount));
    demand(fee <= (replaces ? terms.defaultFee : answer.fee), "no more SOL leaves for fees and rent than was counted");
    for (const change of unread.length > 0 ? [] : changes) {
      const isAbout = ({ kind, asset, to }) =>
        kind === change.kind && (to === null || to === change.to || !change.to) && (kind === "ownership" || asset === (mints[change.asset]?.mint ?? "coin"));
      const amounts = answer.effects.filter(isAbout).map((effect) => effect.amount);
      demand(amounts.length > 0 && (amounts.includes(null) || sum(amounts) >= (change.amount ?? 0n)), `approvers were shown the ${change.kind} to ${change.to}`);
    }

    this.books.judge(asker, [answer], changes, fee, unread);
    return true;
  }
}

async function play(number) {
  const isOpen = number % 4 === 0;
  const rules = isOpen ? openRules : drawRules(terms);
  note("rules", writeRules(rules, terms));
  const addresses = await createKey({
    tokens: ["solana:any/coin SOL 9", ...declared.map((symbol) => `solana:any/${mints[symbol].mint} ${symbol} ${mints[symbol].decimals}`)],
    prices: ["SOL 10 USD 2026-01-01", "GOLD 1 USD 2026-01-01"],
    lists: Object.entries(terms.lists).flatMap(([name, listed]) => listed.map((address) => `${name} ${address}`)),
    rules: writeRules(rules, terms),
    algorithms: ["solana-transaction"],
    paths: ["m/44/501/0/0/*"],
    accounts: paths,
  });
  if (!addresses) return count("rules refused");

  const round = new Round(await World.start(addresses), addresses, new Books(rules, terms), isOpen);
  for (let step = 0; step < 25; step++) await round.play(isOpen ? "quorum" : pick(askers));
}

await playRounds(play, ["ran: SOL", "ran: token", "refused", "refused for its form", "signed by several accounts"]);
process.stdin.destroy();
