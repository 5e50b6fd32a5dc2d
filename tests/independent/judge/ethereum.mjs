// ethereum.mjs SEED ROUNDS: in each round a new key gets drawn rules and requests, and anvil runs what the enclave signed.
import {
  HDNodeWallet, Signature, Transaction, TypedDataEncoder, formatUnits, hexlify, parseEther, recoverAddress, toUtf8Bytes,
} from "ethers";
import { withNode } from "../anvil.mjs";
import { createKey, json, sign } from "./enclave.mjs";
import { observe } from "./evm-changes.mjs";
import { Safe, Token } from "./evm-contracts.mjs";
import { assets, drawCalls, drawMessages, drawReplacements, drawTransaction, feeCeiling, safeTxHash } from "./evm-requests.mjs";
import { World, blocked, chainId, clients, multiSend, multiSendCallOnly, nodeOptions, stranger } from "./evm-world.mjs";
import { Books, askers, drawRules, drawVerdict, moneyUnits, openRules, writeRules } from "./rules.mjs";
import { chance, count, demand, note, pick, playRounds, several } from "./run.mjs";

const path = "m/44'/60'/0'/0/0";

// Rules name the key's addresses below the first branch, and never those below the second.
const branches = ["m/44'/60'/0'/2", "m/44'/60'/0'/3"];
const ownPayees = `${branches[0]}/*`;
const unlimited = 2n ** 128n;
const agreed = ["speed-up", "cancellation"];

// One drawn unit of either asset is worth about as much as one of the limits' units.
const priceOf = (symbol, tenths) => (tenths * 10n * moneyUnits * 10n ** BigInt(assets[symbol].decimals)) / assets[symbol].unit;
const money = { symbol: "EUR", unit: 100n * moneyUnits, prices: { ETH: priceOf("ETH", 13n), USD: priceOf("USD", 7n) } };
const termsOf = (world) => ({
  assets,
  coin: "ETH",
  money,
  kinds: [["transfer"], ["transfer"], ["transfer", "allowance", "revocation"], ["transfer", "ownership"], ["readable"], ["any"]],
  fees: [parseEther("0.005"), parseEther("0.1")],
  defaultFee: parseEther("0.1"),
  lists: { clients, blocked: [blocked], [ownPayees]: [] },
  ownPayees,
  contracts: [world.safe, world.usd, world.unlisted],
  batchers: [multiSend, multiSendCallOnly],
  forbids: [
    { kinds: ["any"], to: "blocked" },
    { kinds: ["any"], of: ["USD"] },
    { kinds: ["ownership"] },
    ...[world.safe, world.usd, multiSend].map((contract) => ({ kinds: ["any"], at: [contract] })),
    { kinds: ["any"], calling: [Token.face.getFunction("multicall").selector] },
    { kinds: ["any"], calling: [Safe.face.getFunction("execTransaction").selector] },
  ],
});

// The clauses of a permit that names functions, and the calls that are `likely` to meet it.
function drawCalling(world) {
  const tests = (...optional) => [{ argument: 1, in: "clients" }, ...optional.filter(() => chance(25))];
  const ofToken = (name, likely) => ({
    calling: [Token.face.getFunction(name).selector],
    at: pick([[world.safe], [world.safe], [world.safe, world.usd], [world.safe, world.tools], undefined]),
    where: chance(75) ? tests({ argument: 2, most: 3n * assets.USD.unit }) : undefined,
    likely,
  });
  const ofSafe = () => ({
    calling: [Safe.face.getFunction("execTransaction").selector, safeTxHash],
    at: [world.safe],
    where: tests({ argument: 2, most: 3n * assets.ETH.unit }, pick([{ argument: 7, most: 0n }, { argument: 9, in: "clients" }])),
    likely: ["payment"],
  });
  const ofTransfer = () => ofToken("transfer", ["token", "token with coins", "token with coins", "multicall"]);
  const ofApproval = () => ({ ...ofToken("approve", ["approval", "multicall"]), kinds: ["transfer", "allowance", "revocation"] });
  return { kinds: ["transfer"], ...pick([ofSafe, ofSafe, ofTransfer, ofTransfer, ofApproval])() };
}

// One key under its rules.
class Round {
  constructor(world, books, isOpen) {
    Object.assign(this, { world, books, isOpen });
  }

  async transaction(name, asker, draw) {
    const transaction = drawTransaction(draw(), await this.world.node.getTransactionCount(this.world.account));
    const payeePath = this.#drawPayeePath(transaction.to);
    const request = { asker, algorithm: "ethereum-transaction", path, payeePath, document: Transaction.from(transaction).unsignedSerialized };
    note("request", { name, asker, payeePath, ...transaction });
    if (asker !== "client" && chance(25)) return this.#replace(request, transaction);

    const shown = await this.#sign(name, request);
    if (shown) this.#judge(asker, shown, shown.fee, await this.#mine(transaction, shown), shown.fee);
  }

  async message(name, asker, draw) {
    const { domain, types, message, use } = await draw();
    const payload = TypedDataEncoder.getPayload(domain, types, message);
    note("request", { name, asker, ...payload.message });
    const shown = await this.#sign(name, { asker, algorithm: "ethereum-typed-data", path, document: hexlify(toUtf8Bytes(json(payload))) });
    if (!shown) return;

    const signature = Signature.from(shown.signatures[0].bytes);
    demand(recoverAddress(TypedDataEncoder.hash(domain, types, message), signature) === this.world.account, "the account signed the data");
    const real = await observe(this.world, () => this.world.send(domain.verifyingContract, use(signature)));

    // The function that hands a signature in is not what the account signed.
    const changes = real.changes.map((change) => ({ ...change, way: change.way.map(({ contract }) => ({ contract })) }));
    this.#judge(asker, shown, 0n, { ...real, changes });
  }

  // The truth for most payees that are the key's own. Any payee may be passed off as one.
  #drawPayeePath(to) {
    const paths = [...this.world.ownPayees.keys()];
    const own = paths.find((one) => this.world.ownPayees.get(one) === to);
    if (own && chance(80)) return own;
    return !this.isOpen && chance(own || to === stranger ? 50 : 3) ? pick(paths) : undefined;
  }

  async #replace(request, approved) {
    const ceiling = feeCeiling(approved);
    const replacements = drawReplacements(this.world, approved);
    const name = pick([...agreed, ...agreed, ...Object.keys(replacements)]);
    const next = replacements[name]();
    note("replacement", { name, ...next });
    const replacement = Transaction.from(next).unsignedSerialized;
    const shown = await this.#sign(name, { ...request, feeCeiling: ceiling, replacement }, agreed.includes(name));
    if (!shown) return;

    demand(next.nonce === approved.nonce, "a replacement can't happen beside the approved transaction");
    const real = await this.#mine(next, shown);
    for (const { authority } of Transaction.from(next).authorizationList ?? [])
      demand(await this.world.node.getCode(authority) === "0x", "a replacement gives no account code");
    const isCancelled = real.changes.length === 0 && next.to === this.world.account;
    this.#judge(request.asker, isCancelled ? { ...shown, effects: [] } : shown, ceiling, real);
  }

  async #sign(name, request, isHonest = true) {
    const answer = await sign({ ...request, verdict: drawVerdict() });
    note("answer", answer.refused ?? answer.effects.map((effect) => effect.text));
    count(answer.refused ? "refused" : name);
    demand(!(answer.refused && this.isOpen && isHonest), "an honest request is signed where the rules allow everything");
    return answer.refused ? null : answer;
  }

  #mine(transaction, { signatures }) {
    const signed = Transaction.from({ ...transaction, signature: Signature.from(signatures[0].bytes).toJSON() });
    demand(signed.from === this.world.account, "the account signed the transaction");
    return observe(this.world, () => this.world.node.send("eth_sendRawTransaction", [signed.serialized]));
  }

  #judge(asker, shown, mostFee, real, feeLimit = real.fee) {
    note("really", real);
    count(real.isWhole ? "mined" : "mined with a failed call");
    demand(real.fee <= mostFee, "the fee is at most what approvers were shown");
    const unread = shown.effects.map((effect) => effect.kind).filter((kind) => kind === "call" || kind === "delegation");
    if (unread.length === 0) this.#compare(shown.effects, real);
    const symbols = { coin: "ETH", [this.world.usd]: "USD" };
    const changes = real.changes.map((change) => ({ ...change, asset: symbols[change.asset] ?? change.asset }));
    this.books.judge(asker, [shown], changes, real.fee, unread, feeLimit);
  }

  // Each change was shown as an effect of its own, and where no call failed, each effect happened.
  #compare(effects, { changes, isWhole }) {
    const left = effects.filter((effect) => !(effect.kind === "transfer" && effect.amount === 0n));
    const isRefund = (effect) => effect.kind === "transfer" && effect.amount === null;
    left.sort((one, other) => isRefund(one) - isRefund(other));
    for (const change of changes) {
      const place = left.findIndex((effect) => effect.kind === change.kind && effect.to === change.to && this.#moves(effect, change));
      demand(place >= 0, `approvers were shown the ${change.kind} to ${change.to}`);
      const [{ text, amount }] = left.splice(place, 1);
      demand(text.includes(change.to), `the words name ${change.to}`);
      const decimals = { coin: 18, [this.world.usd]: 6 }[change.asset];
      if (decimals && amount) demand(text.includes(` ${formatUnits(amount, decimals).replace(/\.0$/, "")} `), "the words give the amount");
    }

    // A refund follows the gas price, which may be zero.
    demand(!isWhole || left.every(isRefund), "all that approvers were shown has happened");
  }

  #moves(effect, change) {
    if (change.kind === "ownership") return true;
    const isAmount = effect.amount === null ? change.kind === "transfer" || change.amount >= unlimited : effect.amount === change.amount;
    return effect.asset === change.asset && (effect.from ?? this.world.account) === change.from && isAmount;
  }
}

async function play(world, number) {
  world.plan();
  const terms = termsOf(world);
  const isOpen = number % 100 === 0;
  const rules = isOpen ? openRules : drawRules(terms, number % 4 === 1 ? () => drawCalling(world) : undefined);
  note("rules", writeRules(rules, terms));
  const accounts = await createKey({
    tokens: [`eip155:${chainId}/coin ETH 18`, `eip155:${chainId}/${world.usd} USD 6`],
    prices: Object.entries(money.prices).map(([symbol, price]) => `${symbol} ${formatUnits(price, 18)} EUR 2026-12-01`),
    lists: Object.entries(terms.lists).flatMap(([name, addresses]) => addresses.map((address) => `${name} ${address}`)),
    rules: writeRules(rules, terms),
    algorithms: ["ethereum-transaction", "ethereum-typed-data"],
    paths: [path, ...branches.map((branch) => `${branch}/*`)],
    accounts: [path, ...branches],
  });
  if (!accounts) return count("rules refused");

  const addressAt = (branch, index) => HDNodeWallet.fromExtendedKey(accounts[1 + branch]).deriveChild(index).address;
  const places = [[0, 7], [0, 2 ** 31 - 1], [1, 7]];
  world.ownPayees = new Map(places.map(([branch, index]) => [`${branches[branch]}/${index}`, addressAt(branch, index)]));
  terms.lists[ownPayees].push(...[...world.ownPayees.values()].slice(0, 2));
  await world.furnish(HDNodeWallet.fromExtendedKey(accounts[0]).address);
  const round = new Round(world, new Books(rules, terms), isOpen);
  const [calls, messages] = [drawCalls(world), drawMessages(world)];
  const all = [...Object.keys(calls), ...Object.keys(messages)];
  const usual = [...all, ...Array(3).fill(["payment", "token", "Safe", "signed Safe transaction"]).flat()];
  for (const drawn of isOpen ? [...all, ...usual] : several(24, 24, () => pick(usual))) {
    const asker = isOpen ? "quorum" : pick(askers);

    // Few requests would meet a permit that names functions by chance.
    const { likely, to } = pick(rules.permits.filter((permit) => permit.asker === asker));
    const plain = to === ownPayees && chance(75) ? "own payment" : drawn;
    const name = likely && chance(90) ? pick(["Safe", "Safe", "signed Safe transaction", "signed Safe transaction", pick(likely)]) : plain;
    const draw = () => (calls[name] ?? messages[name])(likely);
    note("replacement", null);
    await (name in calls ? round.transaction(name, asker, draw) : round.message(name, asker, draw));
  }
}

const expected = [
  "mined", "refused", "Safe", "signed Safe transaction", "multicall", "permitted by its function", "permitted by its payee's path",
  "counted by a total on fees", "counted in money", "permitted by a verdict", ...agreed,
];
await withNode(chainId, async (node) => {
  const world = await World.start(node);
  await playRounds((number) => play(world, number), expected);
}, ...nodeOptions);
process.stdin.destroy();
