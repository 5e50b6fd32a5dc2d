// one-approval.mjs SEED ROUNDS FAMILY…: in each round one transaction is approved, and it and changed ones are asked for in any order.
// Any two that were signed must exclude each other. Each family decides that from their bytes, by its chain's rules and its maker's decoder.
import * as kit from "@solana/kit";
import bitcoin from "bitcoinjs-lib";
import { HDNodeWallet, Transaction, Wallet, id } from "ethers";
import { base58, bitcoinPayment, bitcoinPlace, sha256, solanaPayment, tronAddress, tronPayment } from "../payments.mjs";
import { createKey, sign } from "./enclave.mjs";
import { chance, count, demand, note, pick, playRounds, several } from "./run.mjs";
import { documentOf } from "./solana-requests.mjs";

const hex = (bytes) => `0x${Buffer.from(bytes).toString("hex")}`;
const wallets = {};
const walletOf = (account) => (wallets[account] ??= HDNodeWallet.fromExtendedKey(account));
const payee = `0x${"22".repeat(20)}`;
const authorization = new Wallet(id("delegator")).authorizeSync({ address: payee, nonce: 0, chainId: 1 });

// A family has `choices` for each term of a transaction, and `build` makes the `bytes` of drawn terms. Forms are taken in turn.
const ethereum = {
  paths: ["m/44'/60'/0'/0/0"],
  choices: {
    form: ["no chain id", 0, 1, 2, 3, 4],
    chainId: [1, 10],
    nonce: [0, 6, 7, 8, 128],
    price: [1, 2, 3],
    does: ["pay", "pay", "call", "create", "cancel"],
  },
  asks: 8,
  expected: ["replaced", "replaced with keepers", "moved to another nonce"],
  build({ form, chainId, nonce, price, does }, account) {
    const type = form === "no chain id" ? 0 : form;
    const call = {
      pay: { to: payee, value: 1 },
      call: { to: payee, data: "0x12345678" },
      create: { to: type < 3 ? null : payee, data: "0x60" },
      cancel: { to: walletOf(account).address },
    }[does];
    const transaction = Transaction.from({
      ...{ type, nonce, gasLimit: 200_000, chainId: form === "no chain id" ? 0 : chainId, ...call },
      ...(type < 2 ? { gasPrice: price } : { maxFeePerGas: price, maxPriorityFeePerGas: price }),
      ...(type === 3 && { maxFeePerBlobGas: price, blobVersionedHashes: ["0x01".padEnd(66, "0")] }),
      ...(type === 4 && { authorizationList: [authorization] }),
    });
    return { bytes: Buffer.from(transaction.unsignedSerialized.slice(2), "hex") };
  },

  // Without a chain id one can happen here, and the other elsewhere.
  exclude(...both) {
    const [one, other] = both.map((bytes) => Transaction.from(hex(bytes)));
    return one.chainId !== 0n && one.chainId === other.chainId && one.nonce === other.nonce;
  },
};

const bitcoinFamily = {
  paths: [44, 49, 84, 86].map((purpose) => `m/${purpose}'/0'/0'`),
  below: "/*/*",
  choices: {
    coins: [["a"], ["b"], ["a", "b"], ["a", "b"], ["b", "a"], ["b", "c"]],
    amount: [50_000, 50_000, 0],
    fee: [500, 600, 700],
    sighashType: [undefined, undefined, 1, 1, 0x81],
  },
  asks: 5,
  expected: ["replaced"],
  places: new Map(),
  build(terms, account, path) {
    const keyAt = (steps) => Buffer.from(walletOf(account).derivePath(steps).publicKey.slice(2), "hex");
    if (!this.places.has(path)) this.places.set(path, ["0/0", "1/0"].map((steps) => bitcoinPlace(`${path}/${steps}`, keyAt(steps))));
    const [place, change] = this.places.get(path);
    return { bytes: bitcoinPayment({ ...terms, place, change }).toBuffer() };
  },

  // A signature under ANYONECANPAY is valid without the other inputs.
  exclude(...both) {
    const [one, other] = both.map((bytes) => bitcoin.Psbt.fromBuffer(bytes));
    const isBound = [...one.data.inputs, ...other.data.inputs].every((input) => !(input.sighashType & 0x80));
    return isBound && one.txInputs.some(({ hash, index }) => other.txInputs.some((input) => input.hash.equals(hash) && input.index === index));
  },
};

const tron = {
  paths: ["m/44'/195'/0'/0/0"],
  choices: { amount: [1, 2], timestamp: [1.8e12, 1.8e12 + 1], block: ["1a2b", "1a2c"] },
  asks: 3,
  expected: [],
  async build(terms, account) {
    const transaction = await tronPayment({ ...terms, from: tronAddress(walletOf(account).address) });
    return { bytes: Buffer.from(transaction.raw_data_hex, "hex") };
  },
  exclude: () => false,
};

const blocks = ["block 1", "block 2"].map(sha256);
const solana = {
  paths: ["m/44/501/0/0/0"],
  choices: {
    form: ["legacy", 0, 1],
    block: [0, 1],
    isDurable: [true, true, true, false],
    isProven: [true, true, true, true, false],
    nonceAccount: [...["nonce 1", "nonce 1", "nonce 2", "nonce 2"].map((name) => base58(sha256(name))), undefined],
    price: [1n, 2n, 3n],
    amount: [5n, 5n, 0n],
  },
  asks: 6,
  expected: ["replaced"],
  build({ form, block, isDurable, isProven, ...terms }, from) {
    const lifetime = base58(isDurable ? sha256(Buffer.concat([Buffer.from("DURABLE_NONCE"), blocks[block]])) : blocks[block]);
    const transaction = solanaPayment({ ...terms, from, to: base58(sha256("payee")), lifetime, version: form });
    return { bytes: Buffer.from(transaction.messageBytes), document: documentOf(transaction, isProven ? base58(blocks[block]) : "", []) };
  },

  // The chain looks at the nonce account only where the lifetime is no recent blockhash. Two accounts can have the same value.
  exclude(...both) {
    const [one, other] = both.map((bytes) => kit.decompileTransactionMessage(kit.getCompiledTransactionMessageDecoder().decode(bytes)));
    const { nonce } = one.lifetimeConstraint;
    const accountOf = (message) => message.instructions[0].accounts[0].address;
    return Boolean(nonce) && !blocks.map(base58).includes(nonce) && nonce === other.lifetimeConstraint.nonce && accountOf(one) === accountOf(other);
  },
};

const families = Object.entries({ ethereum, bitcoin: bitcoinFamily, tron, solana }).filter(([name]) => process.argv.slice(4).includes(name));
const paths = families.flatMap(([, family]) => family.paths);
const accounts = await createKey({
  tokens: [],
  lists: [],
  rules: ["permit any"],
  algorithms: families.map(([name]) => `${name}-transaction`),
  paths: families.flatMap(([, family]) => family.paths.map((path) => path + (family.below ?? ""))),
  accounts: paths,
});

async function play(number, name, family) {
  const inTurn = (all) => all[number % all.length];
  const draw = (terms) => Object.fromEntries(terms.map((term) => [term, pick(family.choices[term])]));
  const [path, terms] = [inTurn(family.paths), Object.keys(family.choices)];
  const build = async (drawn) => {
    const { bytes, document = hex(bytes) } = await family.build(drawn, accounts[paths.indexOf(path)], path);
    return { drawn, bytes, document };
  };

  const approved = await build({ ...draw(terms), ...(family.choices.form && { form: inTurn(family.choices.form) }) });
  const hasKeepers = family === ethereum && Math.floor(number / ethereum.choices.form.length) % 2 === 1;
  const request = { asker: "quorum", algorithm: `${name}-transaction`, path, document: approved.document, feeCeiling: "10000000", hasKeepers };
  note("approved", { name, hasKeepers, ...approved.drawn });

  const signed = [];
  for (let ask = 0; ask < family.asks; ask++) {
    // Keepers let only the first choose its nonce.
    const changed = hasKeepers && ask === 0 ? ["nonce"] : several(1, 2, () => pick(terms));
    const asked = chance(15) ? approved : await build({ ...approved.drawn, ...draw(changed) });
    const answer = await sign({ ...request, approval: `${name} ${number}`, replacement: asked === approved ? undefined : asked.document });
    count(`${name}: ${answer.refused ? "refused" : "signed"}`);
    if (answer.refused) continue;

    if (asked.drawn.nonce !== approved.drawn.nonce) count(`${name}: moved to another nonce`);
    for (const earlier of signed.filter(({ bytes }) => !bytes.equals(asked.bytes))) {
      note("signed", [earlier.drawn, asked.drawn]);
      demand(family.exclude(earlier.bytes, asked.bytes), "two transactions under one approval exclude each other");
      count(`${name}: replaced${hasKeepers ? " with keepers" : ""}`);
    }
    signed.push(asked);
  }
}

const expected = families.flatMap(([name, family]) => ["signed", "refused", ...family.expected].map((what) => `${name}: ${what}`));
await playRounds(async (number) => {
  for (const [name, family] of families) await play(number, name, family);
}, expected);
process.stdin.destroy();
