// tron.mjs SEED ROUNDS: in each round a new key gets drawn rules, and transactions that tronweb builds without a node. What tronweb was asked
// for is held against the rules and against what approvers were shown. Changed bytes are signed only where tronweb encodes them the same.
import { createHash } from "node:crypto";
import { HDNodeWallet } from "ethers";
import { TronWeb, utils } from "tronweb";
import { createKey, json, sign } from "./enclave.mjs";
import { Books, askers, drawRules, drawVerdict, moneyUnits, openRules, writeRules } from "./rules.mjs";
import { below, chance, count, demand, note, pick, playRounds, several } from "./run.mjs";

const path = "m/44'/195'/0'/0/0";
const proto = globalThis.TronWebProto;
const sha256 = (bytes) => createHash("sha256").update(bytes).digest("hex");
const person = (name) => TronWeb.address.fromPrivateKey(sha256(name));
const clients = ["client 1", "client 2"].map(person);
const [blocked, stranger] = ["blocked", "stranger"].map(person);
const contracts = { USDT: "TR7NHqjeKQxGTCi8q8ZY4pL8otSzgjLj6t", GOLD: person("gold"), UNDECLARED: person("undeclared") };
const unit = 10n ** 6n;
const terms = {
  assets: { TRX: { decimals: 6, unit: 100n * unit }, USDT: { decimals: 6, unit }, GOLD: { decimals: 6, unit } },
  coin: "TRX",
  kinds: [["transfer"], ["transfer", "allowance"], ["transfer", "staking", "lending", "proxy"], ["readable"], ["any"]],
  fees: [20n * unit, 120n * unit],
  defaultFee: 200n * unit,
  lists: { clients, blocked: [blocked] },
  contracts: [],
  forbids: [{ kinds: ["any"], to: "blocked" }, { kinds: ["ownership"] }],
  money: { symbol: "USD", unit: 2n * moneyUnits, prices: { TRX: moneyUnits / 100n, USDT: moneyUnits } },
};

// Nothing below asks a node, and this name leads to none.
const builder = new TronWeb({ fullHost: "http://tron.invalid" }).transactionBuilder;
const anybody = () => pick([...clients, ...clients, stranger, blocked]);
const times = () => pick([1n, 1n, 2n, 4n, 11n]);
const resource = () => pick(["ENERGY", "BANDWIDTH"]);
const change = (kind, to, asset, amount) => ({ kind, to, asset, amount, way: [] });

async function trigger(from, options, name, more = {}) {
  const [symbol, to, amount] = [pick(["USDT", "USDT", "GOLD", "UNDECLARED"]), anybody(), unit * times()];
  const parameters = [{ type: "address", value: to }, { type: "uint256", value: String(amount) }];
  const words = [TronWeb.address.toHex(to), amount.toString(16)].map((word) => word.padStart(64, "0"));
  const rawParameter = more.keepsPrefix ? words.join("") : undefined;
  const all = { ...options, ...more, rawParameter, feeLimit: pick([15e6, 15e6, 100e6, 300e6]), txLocal: true };
  const { transaction } = await builder.triggerSmartContract(contracts[symbol], `${name}(address,uint256)`, all, parameters, from);
  const kind = { transfer: "transfer", approve: "allowance", increaseAllowance: "allowance" }[name];
  const along = [
    ...(more.callValue ? [change("transfer", contracts[symbol], "TRX", BigInt(more.callValue))] : []),
    ...(more.tokenValue ? [change("transfer", contracts[symbol], `TRC-10:${more.tokenId}`, BigInt(more.tokenValue))] : []),
  ];
  return [transaction, [...along, kind ? change(kind, to, symbol, amount) : change("call")]];
}

// Each answers a transaction, and what it does.
const drawers = {
  async TRX(from, options) {
    const [to, amount] = [anybody(), 100n * unit * times()];
    return [await builder.sendTrx(to, Number(amount), from, options), [change("transfer", to, "TRX", amount)]];
  },
  token: (from, options) => trigger(from, options, "transfer"),
  allowance: (from, options) => trigger(from, options, pick(["approve", "increaseAllowance"])),
  "token with TRX": (from, options) => trigger(from, options, "transfer", { callValue: 100e6 }),
  "token with TRC-10": (from, options) => trigger(from, options, "transfer", { tokenId: 1002000, tokenValue: 5 }),
  "unknown function": (from, options) => trigger(from, options, "mintFor"),
  async permissions(from, options) {
    const permission = (type) =>
      ({ type, permission_name: "desk", threshold: 1, keys: [...new Set(several(1, 3, anybody))].map((address) => ({ address, weight: 1 })) });
    const [owner, active] = [permission(0), { ...permission(2), operations: "7f".padEnd(64, "0") }];
    const heirs = [...owner.keys, ...active.keys].map((key) => key.address);
    return [await builder.updateAccountPermissions(from, owner, undefined, [active], options), heirs.map((heir) => change("ownership", heir))];
  },
  "token with prefix": (from, options) => trigger(from, options, pick(["transfer", "approve"]), { keepsPrefix: true }),
  async staking(from, options) {
    const [build, amount] = [pick(["freezeBalanceV2", "unfreezeBalanceV2"]), 100n * unit * times()];
    return [await builder[build](Number(amount), resource(), from, options), [change("staking", from, "TRX", amount)]];
  },
  async withdrawal(from, options) {
    return [await builder[pick(["withdrawExpireUnfreeze", "withdrawBlockRewards"])](from, options), [change("staking", from, "TRX", 0n)]];
  },
  async votes(from, options) {
    const votes = Object.fromEntries(several(1, 3, () => [anybody(), 100 * Number(times())]));
    return [await builder.vote(votes, from, options), Object.entries(votes).map(([to, trx]) => change("staking", to, "TRX", BigInt(trx) * unit))];
  },
  async lending(from, options) {
    const [to, amount, isLocked] = [anybody(), 100n * unit * times(), chance(30)];
    const transaction = await builder.delegateResource(Number(amount), to, resource(), from, isLocked, isLocked ? 1200 : undefined, options);
    return [transaction, [change("lending", to, "TRX", amount)]];
  },
  async "taking back"(from, options) {
    const to = anybody();
    return [await builder.undelegateResource(100e6, to, resource(), from, options), [change("lending", to, "TRX", 0n)]];
  },
  async activation(from, options) {
    const to = anybody();
    return [await builder.createAccount(to, from, options), [change("lending", to, "TRX", 0n)]];
  },
  "TRC-10": async (from, options) => [await builder.sendToken(anybody(), 5, "1002000", from, options), [change("call")]],
};

async function draw(from) {
  const name = chance(50) ? pick(["TRX", "token"]) : pick(Object.keys(drawers));
  const timestamp = 1.8e12 + below(1e9);
  const blockHeader = { ref_block_bytes: "1a2b", ref_block_hash: sha256(`${timestamp}`).slice(0, 16), timestamp, expiration: timestamp + 36e5 };
  const permissionId = chance(8) ? 2 : undefined;
  const [transaction, changes] = await drawers[name](from, { blockHeader, permissionId });
  if (chance(20)) transaction.raw_data.data = Buffer.from(`invoice ${below(1e6)}`).toString("hex");
  const bytes = Buffer.from(utils.transaction.txJsonToPb(transaction).getRawData().serializeBinary());
  return { name, bytes, feeLimit: BigInt(transaction.raw_data.fee_limit ?? 0), changes: permissionId ? [...changes, change("proxy", from)] : changes };
}

// What nodes would read as the same transaction, or as another than it seems.
function damage(bytes) {
  const place = below(bytes.length);
  return pick([
    () => Buffer.concat([bytes, Buffer.of(0x90, 0x01, 0x01)]),
    () => Buffer.concat([bytes, Buffer.of(0x98, 0x01, 0x01)]),
    () => Buffer.concat([bytes.subarray(4), bytes.subarray(0, 4)]),
    () => Buffer.concat([Buffer.of(0x0a, 0x82, 0x00), bytes.subarray(2)]),
    () => Buffer.concat([bytes.subarray(0, 4), Buffer.of(0x18, 0x00), bytes.subarray(4)]),
    () => bytes.subarray(0, place),
    () => Buffer.from(bytes).fill(below(256), place, place + 1),
  ])();
}

function encodesBack(bytes) {
  try {
    return bytes.equals(proto.Transaction.raw.deserializeBinary(new Uint8Array(bytes)).serializeBinary());
  } catch {
    return false;
  }
}

const ask = (asker, bytes) => sign({ asker, algorithm: "tron-transaction", path, verdict: drawVerdict(), document: `0x${bytes.toString("hex")}` });

async function step(from, asker, books, isOpen) {
  const { name, bytes, feeLimit, changes } = await draw(from);
  note("asked", { asker, name, changes, bytes: bytes.toString("hex") });
  const answer = await ask(asker, bytes);
  note("answer", answer.refused ?? answer.effects.map((effect) => effect.text));
  demand(!(answer.refused && isOpen), "what tronweb builds is signed where the rules allow everything");
  if (answer.refused) return count("refused");
  count(`signed: ${name}`);

  const whole = proto.Transaction.deserializeBinary(new Uint8Array(Buffer.from(answer.transaction, "hex")));
  const signer = utils.crypto.ecRecover(sha256(whole.getRawData().serializeBinary()), Buffer.from(whole.getSignatureList()[0]).toString("hex"));
  demand(bytes.equals(whole.getRawData().serializeBinary()) && TronWeb.address.fromHex(signer) === from, "tronweb recovers the account");

  const assetOf = (symbol) => (symbol === "TRX" ? "coin" : contracts[symbol] ?? symbol ?? null);
  const expected = changes.map(({ kind, asset, amount, to }) => [kind, assetOf(asset), amount ?? 0n, to ?? null]);
  demand(json(answer.effects.map(({ kind, asset, amount, to }) => [kind, asset, amount, to])) === json(expected), `approvers were shown ${json(expected)}`);
  demand(answer.fee >= feeLimit + 1000n * BigInt(answer.transaction.length / 2 + 64), "the fee has room for energy and bandwidth");
  const isUnread = (one) => one.kind === "call";
  books.judge(asker, [answer], changes.filter((one) => !isUnread(one)), answer.fee, changes.filter(isUnread).map((one) => one.kind));
  if (!isOpen) return;

  const replacement = `0x${(await draw(from)).bytes.toString("hex")}`;
  const replaced = await sign({ asker, algorithm: "tron-transaction", path, document: `0x${bytes.toString("hex")}`, replacement, feeCeiling: "999000000" });
  demand(replaced.refused, "nothing counts as a replacement");
  for (const other of several(4, 4, () => damage(bytes)).filter((one) => one.length > 0 && !encodesBack(one))) {
    note("changed", other.toString("hex"));
    demand((await ask(asker, other)).refused, "bytes that don't encode back the same are refused");
    count("refused for its encoding");
  }
}

async function play(number) {
  const isOpen = number % 5 === 0;
  const rules = isOpen ? openRules : drawRules(terms);
  note("rules", writeRules(rules, terms));
  const accounts = await createKey({
    tokens: ["tron:any/coin TRX 6", `tron:any/${contracts.USDT} USDT 6`, `tron:any/${contracts.GOLD} GOLD 6`],
    prices: ["TRX 0.01 USD 2026-01-01", "USDT 1 USD 2026-01-01"],
    lists: Object.entries(terms.lists).flatMap(([name, listed]) => listed.map((address) => `${name} ${address}`)),
    rules: writeRules(rules, terms),
    algorithms: ["tron-transaction"],
    paths: [path],
    accounts: [path],
  });
  if (!accounts) return count("rules refused");

  const from = TronWeb.address.fromHex(`41${HDNodeWallet.fromExtendedKey(accounts[0]).address.slice(2)}`);
  const books = new Books(rules, terms);
  for (let left = 25; left > 0; left--) await step(from, isOpen ? "quorum" : pick(askers), books, isOpen);
}

await playRounds(play, ["signed: TRX", "signed: token", "refused", "refused for its encoding"]);
process.stdin.destroy();
