// Draws rules, and holds what really happened against them. It follows docs/reference/rule-files.md, and shares nothing with the enclave.
// A change is { kind, asset, amount, to, way }: its asset is a symbol, and its way the { contract, selector } of each call that led to it.
// It may have its `own` call's { selector, words }, be a Safe's refund (`isRefund`), or be coins that a call brings (`comesWithCall`).
import { formatUnits } from "ethers";
import { chance, count, demand, pick, several, sum } from "./run.mjs";

export const askers = ["client", "desk", "quorum"];

// What a silo brings along as the screener's word.
export const drawVerdict = () => (chance(80) ? "cleared" : pick(["none", "none", "none", "refused", "forged", "reused"]));

export const moneyUnits = 10n ** 18n;

const named = { client: " by payouts", desk: " with 1 of desk", quorum: "" };
const readable = ["transfer", "allowance", "revocation", "delegation", "ownership"];

// Permits every request of the quorum: under these rules a refusal is a fault too.
export const openRules = { permits: [{ asker: "quorum", kinds: ["any"], each: {}, total: {} }], forbids: [] };

// `chain` has the `assets` by symbol, each with `decimals` and a `unit` of which amounts are small multiples; the symbol of its `coin`;
// the `kinds`, `fees`, `contracts` and `forbids` to draw from; its `lists`; the `batchers` that need no listing;
// and the `defaultFee` of permits with a limit. With `drawCalling`, every permit has the clauses that it draws.
// Where it has `money`, that is a unit's `symbol`, a `unit` of which limits are multiples, and the `prices` of whole assets in it.
// Where it has `ownPayees`, that is a path of the key, and the name of the list of the addresses there.
export function drawRules(chain, drawCalling) {
  const symbols = Object.keys(chain.assets);
  const limits = (assets, units) => Object.fromEntries(assets.map((symbol) => [symbol, chain.assets[symbol].unit * pick(units)]));
  const plain = (asker) => {
    const of = chance(25) ? [pick(symbols)] : undefined;
    const limited = of ?? symbols;
    const inMoney = (units) => (chain.money && chance(25) ? chain.money.unit * pick(units) : undefined);
    return {
      asker,
      kinds: pick(chain.kinds),
      of,
      to: chance(40) ? "clients" : chance(35) ? chain.ownPayees : undefined,
      at: chain.contracts.length > 0 && chance(15) ? several(1, 3, () => pick(chain.contracts)) : undefined,
      each: chance(65) ? limits(limited, [3n, 5n, 10n]) : {},
      total: chance(30) ? limits(limited, [6n, 12n]) : {},
      eachWorth: inMoney([3n, 6n]),
      totalWorth: inMoney([6n, 12n]),
      fee: chance(asker === "client" ? 85 : 25) ? pick(chain.fees) : undefined,
      feeTotal: chance(20) ? 2n * pick(chain.fees) : undefined,
      isScreened: chance(30),
    };
  };

  // Most of these rely on their function and its arguments alone.
  const bare = { of: undefined, to: undefined, each: {}, total: {}, eachWorth: undefined, totalWorth: undefined };
  const calling = (asker) => ({ ...plain(asker), ...(chance(80) && bare), ...drawCalling() });
  const permit = drawCalling ? calling : plain;

  // Most askers get one permit, because a generous second one would hide a fault in the first.
  const permits = askers.flatMap((asker) => (chance(25) ? [permit(asker), permit(asker)] : [permit(asker)]));
  return { permits, forbids: several(0, 1, () => pick(chain.forbids)) };
}

export function writeRules(rules, chain) {
  const amount = (symbol, units) => `${formatUnits(units, chain.assets[symbol].decimals).replace(/\.0$/, "")} ${symbol}`;
  const amounts = (limits, worth, period = "") => Object.entries(limits).map(([symbol, units]) => amount(symbol, units))
    .concat(worth ? [`${worth / moneyUnits} ${chain.money.symbol}`] : []).map((text) => text + period);
  const clause = (word, values) => (values?.length > 0 ? ` ${word} ${[...new Set(values)].join(", ")}` : "");
  const test = ({ argument, most, in: list }) => `arg${argument} ${list ? `in ${list}` : `<= ${most}`}`;
  const scope = (rule) => rule.kinds.join(", ") + clause("of", rule.of) + clause("to", rule.to && [rule.to]) + clause("at", rule.at)
    + clause("calling", rule.calling) + clause("where", rule.where?.map(test));
  const limits = (permit) => clause("each", amounts(permit.each, permit.eachWorth)) + clause("total", amounts(permit.total, permit.totalWorth, " in 1d"))
    + clause("fee", permit.fee && [amount(chain.coin, permit.fee)])
    + clause("fee-total", permit.feeTotal && [`${amount(chain.coin, permit.feeTotal)} in 1d`]);
  const screened = (permit) => (permit.isScreened ? " screened by screen" : "");
  return [...new Set([
    ...rules.permits.map((permit) => `permit ${scope(permit)}${limits(permit)}${named[permit.asker]}${screened(permit)}`),
    ...rules.forbids.map((forbid) => `forbid ${scope(forbid)}`),
  ])];
}

const isInMoney = (permit) => Boolean(permit.eachWorth ?? permit.totalWorth);
const isLimited = (permit) => Object.keys(permit.each).length + Object.keys(permit.total).length > 0 || isInMoney(permit);
const isReadable = (rule, kind) => readable.includes(kind) || (rule.asker !== "client" && ["staking", "lending", "proxy"].includes(kind));
const hasKind = (rule, kind) =>
  rule.kinds.some((name) => name === kind || name === "any" || (name === "readable" && isReadable(rule, kind)));

// What one key's signatures have really done, held against its rules.
export class Books {
  #rules;
  #chain;
  #counted = new Map();

  constructor(rules, chain) {
    this.#rules = rules;
    this.#chain = chain;
  }

  // `unread` are the kinds of effects that approvers were told nobody can read. Behind those, only forbids promise anything.
  // `feeLimit` is the most that the chain could have taken. `answers` are the enclave's. What changes nothing may be a cancellation.
  judge(asker, answers, changes, fee, unread = [], feeLimit = fee) {
    const permits = this.#rules.permits.filter((permit) => permit.asker === asker);
    const isCleared = answers.every((answer) => answer.isCleared) || changes.length + unread.length === 0;
    const paying = permits.filter((permit) => fee <= this.#mostFee(permit) && (isCleared || !permit.isScreened));
    demand(paying.length > 0, "a permit allows the fee, with the verdict that came");
    for (const change of changes) this.#judgeForbids(unread.length > 0 ? { ...change, way: change.way.slice(0, 1) } : change, unread);
    for (const kind of unread) demand(paying.some((permit) => hasKind(permit, kind)), `a permit allows a ${kind}`);
    if (unread.length > 0) return;

    const taken = changes
      .filter((change) => change.kind !== "revocation")
      .map((change) => ({ ...change, permits: paying.filter((permit) => this.#fits(permit, change)) }));
    for (const change of taken) demand(change.permits.length > 0, `a permit allows the ${change.kind} to ${change.to}, with its fee`);
    for (const change of taken.filter((one) => one.permits.every((permit) => permit.isScreened))) {
      demand(answers.every(({ parties }) => parties?.includes(change.to) ?? true), `the screener was shown ${change.to}`);
      count("permitted by a verdict");
    }
    if (taken.some((change) => change.permits.every((permit) => permit.calling))) count("permitted by its function");
    if (taken.some((change) => change.permits.every((permit) => permit.to?.startsWith("m/")))) count("permitted by its payee's path");
    if (taken.some((change) => change.permits.every((permit) => permit.feeTotal))) this.#judgeFees(asker, permits, feeLimit);
    for (const symbol of Object.keys(this.#chain.assets)) this.#judgeLimits(asker, permits, taken, symbol, fee);
    if (this.#chain.money) this.#judgeMoney(asker, permits, taken.filter((change) => change.asset !== undefined), fee);
  }

  // Rounded down, so that the enclave alone has to err on the safe side.
  #worthOf(symbol, amount) {
    return (amount * this.#chain.money.prices[symbol]) / 10n ** BigInt(this.#chain.assets[symbol].decimals);
  }

  #judgeMoney(asker, permits, taken, fee) {
    const under = (limit) => taken.filter((change) => change.permits.every((permit) => permit[limit]));
    const worth = (limit) => sum(under(limit).map((change) => this.#worthOf(change.asset, change.amount)));
    const allowed = (limit) => sum(permits.map((permit) => permit[limit] ?? 0n));
    demand(worth("eachWorth") <= allowed("eachWorth"), "one signature moves no more money than 'each' allows");
    if (under("totalWorth").length === 0) return;

    const account = `${asker} money`;
    this.#counted.set(account, (this.#counted.get(account) ?? 0n) + worth("totalWorth") + this.#worthOf(this.#chain.coin, fee));
    demand(this.#counted.get(account) <= allowed("totalWorth"), "all signatures together move no more money than 'total' allows");
    count("counted in money");
  }

  #judgeFees(asker, permits, fee) {
    const account = `${asker} fees`;
    this.#counted.set(account, (this.#counted.get(account) ?? 0n) + fee);
    demand(this.#counted.get(account) <= sum(permits.map((permit) => permit.feeTotal ?? 0n)), "all fees together stay within 'fee-total'");
    count("counted by a total on fees");
  }

  #mostFee(permit) {
    if (permit.fee !== undefined) return permit.fee;
    if (permit.asker === "client") return permit.feeTotal ?? 0n;
    return isLimited(permit) ? this.#chain.defaultFee : Infinity;
  }

  #judgeForbids(change, unread) {
    for (const forbid of this.#rules.forbids) {
      if (change.kind === "revocation" || (unread.length > 0 && !hasKind(forbid, "call"))) continue;
      const meets = (call) => forbid.at?.includes(call.contract) || forbid.calling?.includes(call.selector);
      const isMet = (!forbid.at && !forbid.calling) || change.way.some(meets);
      demand(!(isMet && this.#inScope(forbid, change)), `no forbid names the ${change.kind} to ${change.to}`);
    }
  }

  #inScope(rule, change) {
    return hasKind(rule, change.kind)
      && (!rule.of || rule.of.includes(change.asset))
      && (!rule.to || this.#chain.lists[rule.to].includes(change.to));
  }

  // A permit lists every contract on the way. For a transfer, the last one or all before it are enough.
  #isAt(listed, change) {
    const way = change.way.map((call) => call.contract).filter((contract) => !this.#chain.batchers.includes(contract));
    const areListed = (contracts) => contracts.length > 0 && contracts.every((contract) => listed.includes(contract));
    if (way.length === 0) return change.way.length > 0;
    const carriers = way.filter((contract) => contract !== way.at(-1));
    return areListed(way) || (change.kind === "transfer" && (areListed(way.slice(-1)) || areListed(carriers)));
  }

  #isCalled(permit, { own, to, isRefund, comesWithCall }) {
    if (!own || !permit.calling.includes(own.selector)) return false;
    if (comesWithCall && permit.at && !permit.at.includes(to)) return false;
    if (!permit.where) return true;

    const holds = ({ argument, most, in: list }) => {
      const word = own.words[argument - 1];
      return list ? this.#chain.lists[list].some((address) => BigInt(address) === word) : word <= most;
    };
    const speaksOfRefunds = permit.to || permit.where.some(({ argument }) => argument >= 7 && argument <= 9);
    return permit.where.every(holds) && (!isRefund || speaksOfRefunds);
  }

  #fits(permit, change) {
    if (!this.#inScope(permit, change) || (permit.at && !this.#isAt(permit.at, change))) return false;
    if (permit.calling && !this.#isCalled(permit, change)) return false;
    if (!isLimited(permit)) return true;
    if (change.asset === undefined) return permit.kinds.includes(change.kind) || (change.kind === "proxy" && permit.asker !== "client");
    const most = permit.each[change.asset] ?? permit.total[change.asset];
    if (!isInMoney(permit)) return most !== undefined && change.amount <= most;
    const isPriced = change.asset in this.#chain.money.prices;
    return isPriced && !(change.amount > most) && this.#worthOf(change.asset, change.amount) <= (permit.eachWorth ?? permit.totalWorth);
  }

  // Which permit took a change can't be seen from outside. So all that only limited permits fit is held against the sum of their limits.
  #judgeLimits(asker, permits, taken, symbol, fee) {
    const isUnder = (limit) => (change) => change.permits.every((permit) => symbol in permit[limit]);
    const moved = (limit) => sum(taken.filter((change) => change.asset === symbol).filter(isUnder(limit)).map((change) => change.amount));
    const allowed = (limit) => sum(permits.map((permit) => permit[limit][symbol] ?? 0n));
    demand(moved("each") <= allowed("each"), `one signature moves no more ${symbol} than 'each' allows`);

    const account = `${asker} ${symbol}`;
    const countedFee = symbol === this.#chain.coin && taken.some(isUnder("total")) ? fee : 0n;
    this.#counted.set(account, (this.#counted.get(account) ?? 0n) + moved("total") + countedFee);
    demand(this.#counted.get(account) <= allowed("total"), `all signatures together move no more ${symbol} than 'total' allows`);
  }
}
