// Makes a random PSBT for each label while a test runs, and says what it comes to once all its inputs are signed: one JSON array on standard input, one on standard output.
import { readFileSync } from 'node:fs';
import * as btc from '@scure/btc-signer';
import { HDKey } from '@scure/bip32';
import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex } from '@noble/hashes/utils.js';
import { Random } from './random.mjs';

const hardened = 0x80000000;
const types = {
  44: (key, network) => btc.p2pkh(key, network),
  49: (key, network) => btc.p2sh(btc.p2wpkh(key, network), network),
  84: (key, network) => btc.p2wpkh(key, network),
  86: (key, network) => btc.p2tr(key.slice(1), undefined, network),
};

// A wallet's account: its keys, and how its PSBTs name them.
class Account {
  constructor(random) {
    this.seed = random.bytes(32);
    this.purpose = random.pick([44, 49, 84, 86]);
    this.coin = random.below(2);
    this.network = this.coin ? btc.TEST_NETWORK : btc.NETWORK;
    this.steps = [this.purpose + hardened, this.coin + hardened, random.below(100) + hardened];
    this.master = HDKey.fromMasterSeed(this.seed);
    this.key = this.steps.reduce((key, step) => key.deriveChild(step), this.master);
    this.relative = random.below(3) === 0;
  }

  at(branch, index) {
    const key = this.key.deriveChild(branch).deriveChild(index);
    const payment = types[this.purpose](key.publicKey, this.network);
    const der = this.relative
      ? { fingerprint: this.key.fingerprint, path: [branch, index] }
      : { fingerprint: this.master.fingerprint, path: [...this.steps, branch, index] };
    const origin = this.purpose === 86
      ? { tapInternalKey: key.publicKey.slice(1), tapBip32Derivation: [[key.publicKey.slice(1), { hashes: [], der }]] }
      : { bip32Derivation: [[key.publicKey, der]] };
    return { key, payment, origin };
  }
}

function spend(random) {
  const account = new Account(random);
  const version = random.pick([0, 2]);
  const transaction = new btc.Transaction({ PSBTVersion: version, version: 2, lockTime: random.below(900000), allowUnknownOutputs: true });
  const keys = [];
  let left = 0n;
  for (let inputs = 1 + random.below(5); inputs > 0; inputs--) {
    const { key, payment, origin } = account.at(random.below(2), random.below(random.pick([4, 1000])));
    const amount = 10000n + BigInt(random.below(200000000));
    const previous = new btc.Transaction({ allowUnknownOutputs: true });
    previous.addInput({ txid: random.bytes(32), index: random.below(9) });
    const index = random.below(3);
    for (let other = 0; other < index; other++) previous.addOutput({ script: payment.script, amount: 1000n });
    previous.addOutput({ script: payment.script, amount });
    const proof = account.purpose === 86 && random.below(2) ? {} : { nonWitnessUtxo: previous.unsignedTx };
    const txid = sha256(sha256(previous.unsignedTx)).reverse();
    transaction.addInput({
      txid, index, sequence: random.pick([0xffffffff, 0xfffffffd, 0]), ...proof, ...origin,
      ...(account.purpose === 44 ? {} : { witnessUtxo: { script: payment.script, amount } }),
      ...(account.purpose === 49 ? { redeemScript: payment.redeemScript } : {}),
      ...(random.below(4) ? {} : { sighashType: 1 }),
    });
    keys.push(key.privateKey);
    left += amount;
  }

  const payments = [];
  for (let outputs = random.below(4); outputs > 0; outputs--) {
    const stranger = new Account(random);
    const { payment } = stranger.at(0, 0);
    const address = btc.Address(account.network).encode(btc.OutScript.decode(payment.script));
    const amount = 600n + (left - 3000n) / BigInt(4 + random.below(50));
    transaction.addOutput({ script: payment.script, amount });
    payments.push({ address, amount: amount.toString() });
    left -= amount;
  }

  if (payments.length === 0 || random.below(3)) {
    const { payment, origin } = account.at(1, random.below(1000));
    const amount = left - BigInt(200 + random.below(1000));
    transaction.addOutput({ script: payment.script, amount, ...origin });
    left -= amount;
  }

  const psbt = Buffer.from(transaction.toPSBT(version));
  keys.forEach((key, input) => transaction.signIdx(key, input, [0, 1], new Uint8Array(32)));
  transaction.finalize();
  return {
    seed: '0x' + bytesToHex(account.seed), path: 'm/' + account.steps.map((step) => `${step - hardened}'`).join('/'),
    psbt: psbt.toString('base64'), payments, fee: left.toString(), transaction: '0x' + transaction.hex, id: transaction.id, weight: transaction.weight,
  };
}

process.stdout.write(JSON.stringify(JSON.parse(readFileSync(0)).map((label) => spend(new Random(label)))));
