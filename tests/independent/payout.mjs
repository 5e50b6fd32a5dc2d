// The watch-only wallet of docs/more/keys.md: given what 'key xpub --json' says of m/84'/0'/0', prints a PSBT that pays 0.01 BTC from its first address.
import ecc from '@bitcoinerlab/secp256k1';
import { BIP32Factory } from 'bip32';
import { payments, Psbt } from 'bitcoinjs-lib';

const account = BIP32Factory(ecc).fromBase58(JSON.parse(process.argv[2]).xpub);
const pubkey = account.derivePath('0/0').publicKey;
const psbt = new Psbt()
  .addInput({
    hash: '11'.repeat(32),
    index: 0,
    witnessUtxo: { script: payments.p2wpkh({ pubkey }).output, value: 1_001_000 },
    bip32Derivation: [{ masterFingerprint: account.fingerprint, path: 'm/0/0', pubkey }],
  })
  .addOutput({ script: payments.p2wpkh({ hash: Buffer.alloc(20, 7) }).output, value: 1_000_000 });
console.log(psbt.toBase64());
