// Plain payments as the makers' libraries build them, without a node.
import { createHash } from "node:crypto";
import ecc from "@bitcoinerlab/secp256k1";
import * as budget from "@solana-program/compute-budget";
import * as system from "@solana-program/system";
import * as kit from "@solana/kit";
import bitcoin from "bitcoinjs-lib";
import { TronWeb } from "tronweb";

bitcoin.initEccLib(ecc);

export const sha256 = (bytes) => createHash("sha256").update(bytes).digest();
export const base58 = (bytes) => kit.getBase58Decoder().decode(bytes);

// The script of a key at a path, whose purpose says the type, and the fields by which a PSBT names that key.
export function bitcoinPlace(path, pubkey) {
  const { p2pkh, p2sh, p2tr, p2wpkh } = bitcoin.payments;
  const purpose = parseInt(path.split("/")[1]);
  const origin = { masterFingerprint: Buffer.alloc(4), path, pubkey };
  if (purpose === 86) {
    const inner = pubkey.subarray(1);
    const fields = { tapInternalKey: inner, tapBip32Derivation: [{ ...origin, pubkey: inner, leafHashes: [] }] };
    return { script: p2tr({ internalPubkey: inner }).output, fields };
  }
  const { output, redeem } = { 44: p2pkh({ pubkey }), 49: p2sh({ redeem: p2wpkh({ pubkey }) }), 84: p2wpkh({ pubkey }) }[purpose];
  return { script: output, fields: { bip32Derivation: [origin], ...(redeem && { redeemScript: redeem.output }) } };
}

// Each of the `coins` is a name, and worth 100,000 satoshi at `place`. What is neither `amount` nor `fee` returns to `change`.
export function bitcoinPayment({ place, change, coins, amount, fee, sighashType }) {
  const [psbt, value] = [new bitcoin.Psbt(), 100_000];
  for (const coin of coins) {
    const funding = new bitcoin.Transaction();
    funding.addInput(sha256(coin), 0);
    funding.addOutput(place.script, value);
    const spent = place.fields.tapInternalKey ? { witnessUtxo: funding.outs[0] } : { nonWitnessUtxo: funding.toBuffer() };
    psbt.addInput({ hash: funding.getHash(), index: 0, ...spent, ...place.fields, ...(sighashType && { sighashType }) });
  }
  if (amount > 0) psbt.addOutput({ address: "bc1qw508d6qejxtdg4y5r3zarvary0c5xw7kv8f3t4", value: amount });
  return psbt.addOutput({ script: change.script, value: coins.length * value - amount - fee, ...change.fields });
}

// `lifetime` is a blockhash, or the value of the `nonceAccount`.
export function solanaPayment({ from, payer = from, to, amount, lifetime, nonceAccount, price = 0n, version = "legacy" }) {
  const source = kit.createNoopSigner(from);
  const instructions = [
    nonceAccount && system.getAdvanceNonceAccountInstruction({ nonceAccount, nonceAuthority: source }),
    budget.getSetComputeUnitLimitInstruction({ units: 10_000 }),
    budget.getSetComputeUnitPriceInstruction({ microLamports: price }),
    amount > 0 && system.getTransferSolInstruction({ source, destination: to, amount }),
  ];
  return kit.pipe(
    kit.createTransactionMessage({ version }),
    (message) => kit.setTransactionMessageFeePayer(payer, message),
    (message) => kit.setTransactionMessageLifetimeUsingBlockhash({ blockhash: lifetime, lastValidBlockHeight: 0n }, message),
    (message) => kit.appendTransactionMessageInstructions(instructions.filter(Boolean), message),
    kit.compileTransaction,
  );
}

export const tronAddress = (ofEthereum) => TronWeb.address.fromHex(`41${ofEthereum.slice(2)}`);

// With a block's header the builder asks no node, and this name leads to none.
const builder = new TronWeb({ fullHost: "http://tron.invalid" }).transactionBuilder;

export function tronPayment({ from, amount, timestamp = 1.8e12, block = "1a2b" }) {
  const blockHeader = { ref_block_bytes: block, ref_block_hash: block.repeat(4), timestamp, expiration: timestamp + 36e5 };
  return builder.sendTrx(tronAddress(`0x${"22".repeat(20)}`), amount, from, { blockHeader });
}
