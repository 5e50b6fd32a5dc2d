// A signer for tronweb (docs/more/solana-and-tron.md). It needs nothing of that package.
import { secp256k1 } from '@noble/curves/secp256k1.js';
import { createBase58check } from '@scure/base';
import { ethereumAddressOf } from '../chains/ethereum.js';
import { fromHex, sha256 } from '../encoding/bytes.js';
import { failClosed, malformed } from '../errors.js';
import { type Key, wrongSignature } from './key.js';

const algorithm = 'tron-transaction';
const [addressPrefix, firstV] = [0x41, 27];

/** A transaction as tronweb's builder and Tron's nodes write it. */
export interface TronTransaction {
    txID: string;
    raw_data_hex: string;
    signature?: string[];
}

/** The members of a `TronWeb` that {@link TronSigner.attach} uses. */
export interface TronWebLike {
    setAddress(address: string): void;
    trx: { sign: unknown };
    utils: { transaction: { txCheck(transaction: never): boolean } };
}

export interface TronSignOptions {
    /** For a transaction of another account, which has given this one a permission. */
    otherAccount?: boolean;
    /** For a sweep or a loan of energy: the path of the key's own address that receives it. */
    payeePath?: string;
}

export interface TronSigner {
    /** In Base58. */
    readonly address: string;
    /** Signs `raw_data_hex`, and answers a copy of the transaction with one more signature. The same transaction again counts once. */
    signTransaction<T extends TronTransaction>(transaction: T, options?: TronSignOptions): Promise<T & { signature: string[] }>;
    /** Makes this the account of a `TronWeb`, so that its `trx.sign` and a contract's `send` sign here. */
    attach<T extends TronWebLike>(tronWeb: T): T;
}

/** The account at a path, such as `m/44/195/0/0/0`. It signs by this client's own calls, as far as the key's rules permit. */
export async function tronSigner(key: Key, path: string): Promise<TronSigner> {
    const publicKey = await key.publicKey(algorithm, path);
    const account = Buffer.concat([Buffer.of(addressPrefix), fromHex(ethereumAddressOf(publicKey))]);
    const address = createBase58check(sha256).encode(account);

    async function signTransaction<T extends TronTransaction>(transaction: T, { otherAccount, payeePath }: TronSignOptions = {}) {
        const raw = failClosed("the transaction's raw_data_hex", () => fromHex(`0x${transaction.raw_data_hex}`), 'input.malformed');
        const id = sha256(raw);
        if (id.toString('hex') !== transaction.txID?.toLowerCase()) throw malformed("the transaction's txID is not that of its raw_data_hex");

        // A contract has its account in field 1.
        if (!otherAccount && !raw.includes(Buffer.concat([Buffer.of(0x0a, account.length), account])))
            throw malformed(`the transaction is not of the account at ${path}, ${address}`);

        const answer = (await key.sign({ algorithm, path, transaction: raw, payeePath })).signature;
        const compact = failClosed('the signature', () => Buffer.concat([fromHex(answer!.r), fromHex(answer!.s)]), 'enclave.fault');
        const recovered = failClosed(
            'the signature',
            () => secp256k1.recoverPublicKey(Buffer.concat([Buffer.of(answer!.v), compact]), id, { prehash: false }),
            'enclave.fault',
        );
        if (!publicKey.equals(recovered)) throw wrongSignature();
        const signature = Buffer.concat([compact, Buffer.of(firstV + answer!.v)]).toString('hex');
        return { ...transaction, signature: [...(transaction.signature ?? []), signature] };
    }

    return {
        address,
        signTransaction,
        attach(tronWeb) {
            tronWeb.setAddress(address);
            tronWeb.trx.sign = async (transaction: TronTransaction | string) => {
                if (typeof transaction === 'string') throw malformed('the grid signs transactions of Tron, and no messages');
                if (transaction.signature) throw malformed('the transaction is signed already');

                // Nodes read raw_data, and enclaves raw_data_hex.
                if (!tronWeb.utils.transaction.txCheck(transaction as never)) throw malformed("the transaction's raw_data doesn't fit its raw_data_hex");
                return signTransaction(transaction);
            };
            return tronWeb;
        },
    };
}
