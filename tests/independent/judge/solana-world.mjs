// Solana's runtime in LiteSVM, with a key's accounts, its clients and strangers. `run` makes up for where LiteSVM differs from the chain.
import { createHash } from "node:crypto";
import { ed25519 } from "@noble/curves/ed25519.js";
import * as system from "@solana-program/system";
import * as token from "@solana-program/token";
import * as kit from "@solana/kit";
import { FailedTransactionMetadata, LiteSVM } from "litesvm";

export const sha256 = (...parts) => createHash("sha256").update(Buffer.concat(parts.map((part) => Buffer.from(part)))).digest();
export const base58 = (bytes) => kit.getBase58Decoder().decode(bytes);
export const bytesOf = (address) => kit.getAddressEncoder().encode(address);

// Everybody else signs whatever helps a theft.
const secrets = new Map();
export function person(name) {
  const secret = sha256(name);
  const address = base58(ed25519.getPublicKey(secret));
  secrets.set(address, secret);
  return address;
}

// Null where a signature is missing that none of them can give.
export function signedByAll(transaction) {
  const signatures = Object.entries(transaction.signatures).map(([address, signature]) =>
    [address, signature ?? (secrets.has(address) ? ed25519.sign(Uint8Array.from(transaction.messageBytes), secrets.get(address)) : null)]);
  return signatures.every(([, signature]) => signature) ? { ...transaction, signatures: Object.fromEntries(signatures) } : null;
}

export const clients = ["client 1", "client 2"].map(person);
export const [blocked, stranger, newcomer, nonce] = ["blocked", "stranger", "newcomer", "nonce"].map(person);
export const systemProgram = system.SYSTEM_PROGRAM_ADDRESS;
export const mints = {
  GOLD: { mint: person("gold"), program: token.TOKEN_PROGRAM_ADDRESS, decimals: 6 },
  NEXT: { mint: person("next"), program: "TokenzQdBNbLqP5VEhdkAS6EPFLC1PHnBqCXEpPxuEb", decimals: 2 },
  UNDECLARED: { mint: person("undeclared"), program: token.TOKEN_PROGRAM_ADDRESS, decimals: 6 },
};

export const tokenAccountOf = async (owner, { mint, program }) => (await token.findAssociatedTokenPda({ owner, mint, tokenProgram: program }))[0];

const symbolOf = (mint) => Object.keys(mints).find((symbol) => mints[symbol].mint === mint);
const rich = 10n ** 13n;

export class World {
  #svm = new LiteSVM();
  #start = new Map();
  #seen = new Set();
  #advances = 0;

  // `hot` and `deposit` have SOL and tokens, and `empty` has nothing. `seeded` is an account that `hot` signs for.
  static async start([hot, deposit, empty]) {
    const world = Object.assign(new World(), { hot, deposit, empty });
    world.seeded = await kit.createAddressWithSeed({ baseAddress: hot, programAddress: systemProgram, seed: "pot" });
    world.ours = [hot, deposit, empty, world.seeded, nonce];
    for (const address of [hot, deposit, world.seeded, stranger, blocked, ...clients]) world.#put(address, rich);
    for (const address of [empty, newcomer]) world.#put(address, 0n);
    for (const asset of Object.values(mints)) {
      const mint = { mintAuthority: null, supply: 10n * rich, decimals: asset.decimals, isInitialized: true, freezeAuthority: null };
      world.#put(asset.mint, 10n ** 7n, asset.program, token.getMintEncoder().encode(mint));
      for (const owner of [hot, deposit, stranger, clients[0]]) world.#hold(await tokenAccountOf(owner, asset), asset, owner, rich);
      for (const owner of [empty, blocked, newcomer, clients[1]]) world.#put(await tokenAccountOf(owner, asset), 0n);
    }

    // A client's account whose owner has changed, and one of the key's that can be closed.
    world.#hold(await tokenAccountOf(clients[0], mints.NEXT), mints.NEXT, stranger, 0n);
    world.#hold(await tokenAccountOf(deposit, mints.NEXT), mints.NEXT, deposit, 0n);
    world.#advance();
    return world;
  }

  get blockhash() {
    return this.#svm.latestBlockhash();
  }

  // The value of the nonce account, and the blockhash from which it was made.
  get durable() {
    const blockhash = sha256(`block ${this.#advances}`);
    return { nonce: base58(sha256("DURABLE_NONCE", blockhash)), blockhash: base58(blockhash) };
  }

  // Answers what happened, or null where the chain would take nothing. Afterwards all is as before, but for the nonce.
  run(transaction) {
    const id = sha256(transaction.messageBytes).toString("hex");
    if (this.#seen.has(id)) return null;
    const whole = signedByAll(transaction);
    if (!whole) return null;

    const before = this.#look();
    const result = this.#svm.sendTransaction(whole);
    const happened = { ...this.#compare(before, this.#look()), failure: result instanceof FailedTransactionMetadata ? String(result.err()) : null };
    const isCharged = happened.failure === null || happened.lost > 0n;
    const usesNonce = kit.getCompiledTransactionMessageDecoder().decode(transaction.messageBytes).lifetimeToken === this.durable.nonce;
    for (const account of this.#start.values()) this.#svm.setAccount(account);
    if (!isCharged) return null;
    this.#seen.add(id);
    if (usesNonce) this.#advance();
    return happened;
  }

  #advance() {
    this.#advances++;
    const state = { version: 1, state: 1, authority: this.hot, blockhash: this.durable.nonce, lamportsPerSignature: 5000n };
    this.#put(nonce, rich, systemProgram, system.getNonceEncoder().encode(state));
  }

  #put(address, lamports, programAddress = systemProgram, data = new Uint8Array()) {
    this.#start.set(address, { address, lamports, programAddress, data, executable: false, space: BigInt(data.length) });
    this.#svm.setAccount(this.#start.get(address));
  }

  #hold(address, { mint, program }, owner, amount) {
    const account = { mint, owner, amount, delegate: null, state: 1, isNative: null, delegatedAmount: 0n, closeAuthority: null };
    this.#put(address, this.#svm.minimumBalanceForRentExemption(165n), program, token.getTokenEncoder().encode(account));
  }

  #look() {
    return new Map([...this.#start.keys()].map((address) => {
      const { exists, lamports = 0n, programAddress = systemProgram, data = [] } = this.#svm.getAccount(address);
      const held = exists && data.length >= 165 && programAddress !== systemProgram ? token.getTokenDecoder().decode(data) : undefined;
      const authority = address === nonce && data.length > 0 ? system.getNonceDecoder().decode(data).authority : undefined;
      return [address, { lamports, program: programAddress, size: data.length, held, authority }];
    }));
  }

  // `lost` is the SOL that left the key's accounts, and `changes` what others gained. A new token account is a gain of nothing.
  #compare(before, after) {
    const changes = [];
    const change = (kind, to, asset, amount) => changes.push({ kind, to, asset, amount, way: [] });
    const optional = (value) => kit.unwrapOption(value) ?? undefined;
    let lost = 0n;
    for (const [address, was] of before) {
      const now = after.get(address);
      const owner = (was.held ?? now.held)?.owner ?? address;
      const [gained, asset] = [(now.held?.amount ?? 0n) - (was.held?.amount ?? 0n), symbolOf(now.held?.mint)];
      if (!this.ours.includes(owner)) {
        if (now.held && (gained > 0n || !was.held)) change("transfer", owner, asset, gained);
        else if (now.lamports > was.lamports) change("transfer", owner, "SOL", now.lamports - was.lamports);
        continue;
      }

      lost += was.lamports - now.lamports;
      if (was.held && now.held) {
        if (now.held.owner !== owner) change("ownership", now.held.owner);
        if (optional(now.held.closeAuthority)) change("ownership", optional(now.held.closeAuthority));
        if (optional(now.held.delegate)) change("allowance", optional(now.held.delegate), asset, now.held.delegatedAmount);
      } else if (!was.held && !now.held) {
        if (now.program !== was.program) change("ownership", now.program);
        else if (now.size !== was.size) change("ownership", undefined);
        else if (now.authority !== was.authority) change("ownership", now.authority);
      }
    }

    return { changes, lost };
  }
}
