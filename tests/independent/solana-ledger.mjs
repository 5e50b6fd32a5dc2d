// Solana's runtime in LiteSVM, in which some accounts have SOL and USDC.
// As a program: solana-ledger.mjs PAYER PAYEE [BLOCKHASH NONCE-ACCOUNT] runs the transaction of its input, and prints the payee's USDC.
// Without arguments it prints the blockhash that a new ledger has.
import { createHash } from "node:crypto";
import { readFileSync } from "node:fs";
import { SYSTEM_PROGRAM_ADDRESS, getNonceEncoder } from "@solana-program/system";
import { TOKEN_PROGRAM_ADDRESS, findAssociatedTokenPda, getMintEncoder, getTokenDecoder, getTokenEncoder } from "@solana-program/token";
import { getAddressDecoder, getAddressEncoder, getTransactionDecoder } from "@solana/kit";
import { FailedTransactionMetadata, LiteSVM } from "litesvm";

export const mint = "EPjFWdd5AufqSSqeM2qN1xzybapC8G4wEGGkZwyTDt1v";
export const accountOf = async (owner) => (await findAssociatedTokenPda({ owner, mint, tokenProgram: TOKEN_PROGRAM_ADDRESS }))[0];

export class Ledger {
  svm = new LiteSVM();

  // LiteSVM lacks version 4 of the memo program, so version 3 runs at its address.
  constructor() {
    this.svm.addProgram("Memo4c2pN8afCj432Lb7RMVKi9PbQnnW7ewFFaV3oAH", this.svm.getAccount("MemoSq4gqABAXKb96qnH8TysNcWxMyWCqXgDLGmfcHr").data);
  }

  async fund(owner) {
    const amount = 10n ** 12n;
    this.put(owner, SYSTEM_PROGRAM_ADDRESS, new Uint8Array());
    this.put(mint, TOKEN_PROGRAM_ADDRESS, getMintEncoder().encode({ mintAuthority: null, supply: amount, decimals: 6, isInitialized: true, freezeAuthority: null }));
    const held = { mint, owner, amount, delegate: null, state: 1, isNative: null, delegatedAmount: 0n, closeAuthority: null };
    this.put(await accountOf(owner), TOKEN_PROGRAM_ADDRESS, getTokenEncoder().encode(held));
  }

  // A nonce account as a block with this parent leaves it. Answers its nonce.
  advance(account, authority, blockhash) {
    const nonce = getAddressDecoder().decode(createHash("sha256").update("DURABLE_NONCE").update(getAddressEncoder().encode(blockhash)).digest());
    this.put(account, SYSTEM_PROGRAM_ADDRESS, getNonceEncoder().encode({ version: 1, state: 1, authority, blockhash: nonce, lamportsPerSignature: 5000n }));
    return nonce;
  }

  run(transaction) {
    const result = this.svm.sendTransaction(transaction);
    if (result instanceof FailedTransactionMetadata) throw new Error(String(result));
  }

  async usdcOf(owner) {
    return Number(getTokenDecoder().decode(this.svm.getAccount(await accountOf(owner)).data).amount) / 1e6;
  }

  put(address, programAddress, data) {
    this.svm.setAccount({ address, programAddress, data, lamports: 10n ** 11n, executable: false, space: BigInt(data.length) });
  }
}

if (process.argv[1].endsWith("solana-ledger.mjs")) {
  const [payer, payee, blockhash, nonceAccount] = process.argv.slice(2);
  const ledger = new Ledger();
  if (payer) {
    await ledger.fund(payer);
    ledger.put(payee, SYSTEM_PROGRAM_ADDRESS, new Uint8Array()); // In a sweep it pays the fee.
    if (nonceAccount) ledger.advance(nonceAccount, payer, blockhash);
    ledger.run(getTransactionDecoder().decode(Buffer.from(readFileSync(0, "utf8"), "base64")));
  }
  console.log(payer ? `${await ledger.usdcOf(payee)} USDC` : ledger.svm.latestBlockhash());
}
