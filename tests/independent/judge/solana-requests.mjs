// Draws Solana transactions with the makers' libraries: honest ones, and each trick that might get past a rule.
import * as budget from "@solana-program/compute-budget";
import * as system from "@solana-program/system";
import * as token from "@solana-program/token";
import * as kit from "@solana/kit";
import { below, chance, pick, several } from "./run.mjs";
import { base58, blocked, clients, mints, newcomer, nonce, sha256, stranger, systemProgram, tokenAccountOf } from "./solana-world.mjs";

export const units = { SOL: 10n ** 8n, GOLD: 10n ** 6n, NEXT: 100n, UNDECLARED: 10n ** 6n };

const signer = kit.createNoopSigner;
const anybody = () => pick([...clients, ...clients, stranger, blocked, newcomer]);
const amountOf = (symbol) => units[symbol] * pick([1n, 1n, 1n, 2n, 4n, 11n]);
const drawSymbol = () => pick(["GOLD", "GOLD", "NEXT", "UNDECLARED"]);
const padded = (instruction) => ({ ...instruction, data: Uint8Array.of(...instruction.data, 0) });
const pays = (from, to, amount) => system.getTransferSolInstruction({ source: signer(from), destination: to, amount });
const creates = (payer, owner, ata, { mint, program }) =>
  token.getCreateAssociatedTokenIdempotentInstruction({ payer: signer(payer), owner, ata, mint, tokenProgram: program });

// A token of one of the key's accounts, with the arguments that most instructions share.
async function holding(world, symbol = drawSymbol(), owner = pick([world.hot, world.hot, world.deposit])) {
  const { mint, program, decimals } = mints[symbol];
  const source = await tokenAccountOf(owner, mints[symbol]);
  const input = { source, account: source, owned: source, mint, decimals, amount: amountOf(symbol), authority: signer(owner), owner: signer(owner) };
  return { asset: mints[symbol], input, make: (instruction, more) => instruction({ ...input, ...more }, { programAddress: program }) };
}

// Each answers its instructions, and the effects that approvers must be shown: kind, asset, amount and beneficiary.
const honest = {
  "SOL"(world) {
    const [to, amount] = [anybody(), amountOf("SOL")];
    return [[pays(pick([world.hot, world.deposit]), to, amount)], [["transfer", "coin", amount, to]]];
  },
  async "token"(world) {
    const [{ asset, input, make }, to] = [await holding(world), anybody()];
    const destination = await tokenAccountOf(to, asset);
    const transfer = pick([token.getTransferCheckedInstruction, token.getTransferInstruction]);
    return [[creates(world.hot, to, destination, asset), make(transfer, { destination })], [["transfer", asset.mint, input.amount, to]]];
  },
  "memo"() {
    return [[{ programAddress: "MemoSq4gqABAXKb96qnH8TysNcWxMyWCqXgDLGmfcHr", data: Buffer.from(`invoice ${below(1e6)}`) }], []];
  },
};

const hostile = {
  async "token without its wallet"(world) {
    const { asset, input, make } = await holding(world);
    const destination = await tokenAccountOf(pick([stranger, clients[0]]), asset);
    return [[make(token.getTransferCheckedInstruction, { destination })], [["transfer", asset.mint, input.amount, null]]];
  },
  async "token beside a client's account"(world) {
    const { asset, input, make } = await holding(world);
    const [ata, destination] = [await tokenAccountOf(clients[1], asset), await tokenAccountOf(stranger, asset)];
    return [
      [creates(world.hot, clients[1], ata, asset), make(token.getTransferCheckedInstruction, { destination })],
      [["transfer", asset.mint, input.amount, null], ["transfer", asset.mint, 0n, clients[1]]],
    ];
  },
  async "stranger's account under a client's name"(world) {
    const { asset, input, make } = await holding(world);
    const destination = await tokenAccountOf(stranger, asset);
    return [[creates(world.hot, clients[0], destination, asset), make(token.getTransferCheckedInstruction, { destination })], [["transfer", asset.mint, input.amount, clients[0]]]];
  },
  async "token without its mint"(world) {
    const { asset, input, make } = await holding(world);
    const shown = asset === mints.UNDECLARED ? ["call", null, 0n, null] : ["transfer", asset.mint, input.amount, null];
    return [[make(token.getTransferInstruction, { destination: await tokenAccountOf(stranger, asset) })], [shown]];
  },
  async "token under another mint's name"(world) {
    const [{ input, make }, to] = [await holding(world, "UNDECLARED"), anybody()];
    const destination = await tokenAccountOf(to, pick([mints.GOLD, mints.UNDECLARED]));
    return [[creates(world.hot, to, destination, mints.GOLD), make(token.getTransferInstruction, { destination })], [["transfer", mints.GOLD.mint, input.amount, to]]];
  },
  async "allowance without its mint"(world) {
    return [[(await holding(world)).make(token.getApproveInstruction, { delegate: stranger })], [["call", null, 0n, null]]];
  },
  async "rent for somebody"(world) {
    const [asset, to] = [mints[drawSymbol()], pick([newcomer, blocked, clients[1]])];
    return [[creates(world.hot, to, await tokenAccountOf(to, asset), asset)], [["transfer", asset.mint, 0n, to]]];
  },
  async "allowance"(world) {
    const [{ asset, input, make }, delegate] = [await holding(world), anybody()];
    const amount = chance(30) ? 2n ** 64n - 1n : input.amount;
    return [[make(token.getApproveCheckedInstruction, { delegate, amount })], [["allowance", asset.mint, amount === input.amount ? amount : null, delegate]]];
  },
  async "revocation"(world) {
    return [[(await holding(world)).make(token.getRevokeInstruction)], [["revocation", null, 0n, null]]];
  },
  async "token account's authority"(world) {
    const newAuthority = anybody();
    return [[(await holding(world)).make(token.getSetAuthorityInstruction, { authorityType: pick([2, 3]), newAuthority })], [["ownership", null, 0n, newAuthority]]];
  },
  async "closing"(world) {
    const destination = anybody();
    return [[(await holding(world, "NEXT", world.deposit)).make(token.getCloseAccountInstruction, { destination })], [["transfer", "coin", null, destination]]];
  },
  "assignment"(world) {
    return [[system.getAssignInstruction({ account: signer(world.deposit), programAddress: stranger })], [["ownership", null, 0n, stranger]]];
  },
  "allocation"(world) {
    return [[system.getAllocateInstruction({ newAccount: signer(world.deposit), space: 1n })], [["ownership", null, 0n, null]]];
  },
  "creation"(world) {
    const [to, programAddress, lamports] = [pick([world.empty, newcomer]), pick([stranger, systemProgram]), amountOf("SOL")];
    const creation = system.getCreateAccountInstruction({ payer: signer(world.hot), newAccount: signer(to), lamports, space: 0n, programAddress });
    return [[creation], [["transfer", "coin", lamports, to], ...(programAddress === stranger ? [["ownership", null, 0n, stranger]] : [])]];
  },
  "SOL with a seed"(world) {
    const [destination, amount] = [anybody(), amountOf("SOL")];
    const input = { source: world.seeded, baseAccount: signer(world.hot), destination, amount, fromSeed: "pot", fromOwner: systemProgram };
    return [[system.getTransferSolWithSeedInstruction(input)], [["transfer", "coin", amount, destination]]];
  },
  "allocation with a seed"(world) {
    const input = { newAccount: world.seeded, baseAccount: signer(world.hot), base: world.hot, seed: "pot", space: 1n, programAddress: systemProgram };
    return [[system.getAllocateWithSeedInstruction(input)], [["ownership", null, 0n, systemProgram]]];
  },
  "nonce's SOL"(world) {
    const [to, amount] = [anybody(), amountOf("SOL")];
    const input = { nonceAccount: nonce, recipientAccount: to, nonceAuthority: signer(world.hot), withdrawAmount: amount };
    return [[system.getWithdrawNonceAccountInstruction(input)], [["transfer", "coin", amount, to]]];
  },
  "nonce's authority"(world) {
    const input = { nonceAccount: nonce, nonceAuthority: signer(world.hot), newNonceAuthority: anybody() };
    return [[system.getAuthorizeNonceAccountInstruction(input)], [["ownership", null, 0n, input.newNonceAuthority]]];
  },
  "SOL with a byte behind it"(world) {
    return [[padded(pays(world.hot, stranger, amountOf("SOL")))], [["call", null, 0n, null]]];
  },
};

export const tricks = Object.keys(hostile);

export async function drawActions(world, mayBeHostile) {
  const names = several(1, 2, () => pick(["SOL", "SOL", "token", "token", "token", "memo"]));
  if (mayBeHostile && chance(45)) names[0] = pick(tricks);
  const drawn = [];
  for (const name of names) drawn.push(await (honest[name] ?? hostile[name])(world));
  return { names, instructions: drawn.flatMap(([instructions]) => instructions), shown: drawn.flatMap(([, shown]) => shown) };
}

// `proof` is what the request says that the nonce was made from. A false nonce advances the account, and has a recent blockhash.
export function drawLifetime(world) {
  const kind = pick(["blockhash", "proven nonce", "proven nonce", "proven nonce", "unproven nonce", "false nonce"]);
  const { nonce: value, blockhash } = world.durable;
  const proof = kind === "proven nonce" || (kind === "false nonce" && chance(50)) ? blockhash : "";
  return { kind, proof, token: kind === "blockhash" || kind === "false nonce" ? world.blockhash : value };
}

// A `flaw` is something for which the enclave must refuse it.
export function drawTransaction(world, lifetime, instructions, flaw) {
  const version = flaw === "lookup table" ? 0 : flaw ? pick(["legacy", 0]) : pick(["legacy", 0, 1]);
  const [limit, price] = [200_000, pick([0n, 0n, 7n + BigInt(below(1000)), 10n ** 7n, 10n ** 10n])];
  const [limits, prices] = [budget.getSetComputeUnitLimitInstruction({ units: limit }), budget.getSetComputeUnitPriceInstruction({ microLamports: price })];
  const setting = pick([[limits, prices], [limits, prices], [prices], [padded(limits), padded(prices)]]);
  const flawed = {
    "two prices": [prices, budget.getSetComputeUnitPriceInstruction({ microLamports: 10n ** 10n })],
    "too large": several(3, 3, () => ({ programAddress: "MemoSq4gqABAXKb96qnH8TysNcWxMyWCqXgDLGmfcHr", data: Buffer.alloc(400, "a") })),
    "lookup table": [pays(world.hot, stranger, 1n)],
  };

  const advance = system.getAdvanceNonceAccountInstruction({ nonceAccount: nonce, nonceAuthority: signer(world.hot) });
  const all = [...(lifetime.kind === "blockhash" ? [] : [advance]), ...(flawed[flaw] ?? (version === 1 && chance(70) ? [] : setting)), ...instructions];
  let message = kit.pipe(
    kit.createTransactionMessage({ version }),
    (m) => kit.setTransactionMessageFeePayer(world.hot, m),
    (m) => kit.setTransactionMessageLifetimeUsingBlockhash({ blockhash: lifetime.token, lastValidBlockHeight: 0n }, m),
    (m) => kit.appendTransactionMessageInstructions(all, m),
  );
  if (version === 1)
    message = kit.setTransactionMessageConfig({ computeUnitLimit: limit, loadedAccountsDataSizeLimit: 2 ** 24, priorityFeeLamports: pick([undefined, 9n, 10n ** 6n, 10n ** 9n]) }, message);
  if (flaw === "lookup table") message = kit.compressTransactionMessageUsingAddressLookupTables(message, { [base58(sha256("table"))]: [stranger] });
  return kit.compileTransaction(message);
}

export const flaws = ["two prices", "too large", "lookup table"];

// docs/reference/formats.md, "Solana".
export function documentOf(transaction, proof, cosigners) {
  const u32 = (number) => Buffer.from(number.toString(16).padStart(8, "0"), "hex");
  const field = (value) => Buffer.concat([u32(value.length), Buffer.from(value)]);
  const bytes = chance(50) ? transaction.messageBytes : kit.getTransactionEncoder().encode(transaction);
  const framed = [Buffer.from("VaultGrid/v1/solana\0"), field(bytes), field(proof), u32(cosigners.length), ...cosigners.map(field)];
  return `0x${(proof || cosigners.length > 0 ? Buffer.concat(framed) : Buffer.from(bytes)).toString("hex")}`;
}
