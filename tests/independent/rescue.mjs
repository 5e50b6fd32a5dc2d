// rescue.mjs BACKUPS: has `vaultgrid key recover sign` pay from the keys of tests/vectors/backups, and lets the chains' own libraries judge.
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import ecc from "@bitcoinerlab/secp256k1";
import * as kit from "@solana/kit";
import bitcoin from "bitcoinjs-lib";
import { HDNodeWallet, Transaction, recoverAddress } from "ethers";
import { FailedTransactionMetadata, LiteSVM } from "litesvm";
import { base58, bitcoinPayment, bitcoinPlace, sha256, solanaPayment, tronAddress, tronPayment } from "./payments.mjs";

const backups = process.argv[2];
const bytesOf = (hex) => Buffer.from(hex.trim().slice(2), "hex");
const recorded = (file) => readFileSync(`${backups}/${file}`, "utf8");

function recover(...options) {
  const admins = [1, 2].flatMap((admin) => ["--admin-key", `${backups}/admin-${admin}.key`]);
  const all = ["key", "recover", ...options, ...admins, "--admin-passphrase-file", `${backups}/passphrase`, "--yes", "--json"];
  const { status, stdout, stderr } = spawnSync("vaultgrid", all, { encoding: "utf8" });
  assert.equal(status, 0, stdout + stderr);
  return { ...JSON.parse(stdout), shown: stderr };
}

function sign(key, path, option, unsigned, ...more) {
  writeFileSync("unsigned", unsigned);
  return recover("sign", `${backups}/${key}`, "--path", path, option, "unsigned", ...more);
}

function rootOf(key) {
  recover(`${backups}/${key}`, "--out", `${key}.xprv`);
  return HDNodeWallet.fromExtendedKey(readFileSync(`${key}.xprv`, "utf8").trim());
}

// One account pays the fee for another, as for a deposit address.
function solana() {
  const [payer, from] = ["public", "child"].map((file) => base58(bytesOf(recorded(`ed25519/${file}`))));
  const [chain, to, amount] = [new LiteSVM(), base58(sha256("heir")), 2_000_000_000n];
  for (const account of [payer, from]) chain.airdrop(account, amount);
  const unsigned = kit.getBase64EncodedWireTransaction(solanaPayment({ payer, from, to, amount, lifetime: chain.latestBlockhash() }));

  const { transaction, shown } = sign("ed25519", "m/7", "--transaction", unsigned, "--cosigner", "m");

  assert.match(shown, new RegExp(`2 SOL .*${to}`));
  const ran = chain.sendTransaction(kit.getTransactionDecoder().decode(Buffer.from(transaction, "base64")));
  assert(!(ran instanceof FailedTransactionMetadata), String(ran));
  assert.equal(chain.getBalance(to), amount);
}

function ethereum(key) {
  const [path, from] = recorded(`${key}/addresses`).split("\n")[1].split(" ");
  const unsigned = Transaction.from({ type: 2, chainId: 1, gasLimit: 21_000, maxFeePerGas: 9, to: `0x${"22".repeat(20)}`, value: 10n ** 18n });

  const { transaction, shown } = sign(key, path, "--transaction", unsigned.unsignedSerialized);

  assert.match(shown, new RegExp(`from: +${from}[^]* 1 ETH`));
  const signed = Transaction.from(transaction);
  assert.deepEqual([signed.from, signed.unsignedHash], [from, unsigned.unsignedHash]);
}

// The key's policy has neither this path nor this algorithm.
async function tron(key, root, path) {
  const { address } = root.derivePath(path);
  const unsigned = await tronPayment({ from: tronAddress(address), amount: 3e6 });

  const { transaction, shown } = sign(key, path, "--transaction", JSON.stringify(unsigned));

  assert.match(shown, /3 TRX/);
  assert.equal(recoverAddress(`0x${unsigned.txID}`, `0x${transaction.slice(-130)}`), address);
}

function psbt(key, root, account) {
  const [place, change] = [`${account}/0/883944539`, `${account}/1/0`].map((path) => bitcoinPlace(path, bytesOf(root.derivePath(path).publicKey)));
  const unsigned = bitcoinPayment({ place, change, coins: ["one", "two"], amount: 150_000, fee: 500 });

  const { transaction, shown } = sign(key, account, "--psbt", unsigned.toBase64());

  assert.match(shown, /0\.0015 BTC/);
  for (const [input, { witness: [signature, pubkey] }] of bitcoin.Transaction.fromHex(transaction).ins.entries())
    unsigned.updateInput(input, pubkey ? { partialSig: [{ pubkey, signature }] } : { tapKeySig: signature });
  assert(unsigned.validateSignaturesOfAllInputs((signer, hash, made) => (signer.length === 32 ? ecc.verifySchnorr : ecc.verify)(hash, signer, made)));
}

const [shared, copied] = ["ecdsa", "treasury"].map(rootOf);
solana();
ethereum("dealt");
await tron("ecdsa", shared, "m/44/195/0/0/5");
psbt("ecdsa", shared, "m/84/0/0");
psbt("treasury", copied, "m/86'/0'/0'");
