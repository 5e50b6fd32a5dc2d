// A signer for @solana/kit (docs/more/solana-and-tron.md). Only its types come from there.
import { ed25519 } from '@noble/curves/ed25519.js';
import { base58 } from '@scure/base';
import type { Address, SignatureBytes, SignatureDictionary, Transaction, TransactionPartialSigner } from '@solana/kit';
import { fromHex, tagged } from '../encoding/bytes.js';
import { bytes, list, text } from '../encoding/wire.js';
import { failClosed, malformed } from '../errors.js';
import { type Key, wrongSignature } from './key.js';

const algorithm = 'solana-transaction';

export interface SolanaSignerOptions {
    /**
     * The blockhash from which a durable nonce was made. With it, all transactions of that nonce count as one payment under a `total`;
     * without it, each counts.
     */
    blockhashOfNonce?: (nonce: string, nonceAccount: Address) => string | undefined | Promise<string | undefined>;
    /** For signers that sweep: the path of the key's own address that each of their transactions pays. */
    payeePath?: string;
}

interface Account {
    path: string;
    address: Address;
}

/** The account at a path, such as `m/44/501/0/0/0`. It signs by this client's own calls, as far as the key's rules permit. */
export async function solanaSigner(key: Key, path: string, options?: SolanaSignerOptions): Promise<TransactionPartialSigner> {
    return (await solanaSigners(key, [path], options))[0]!;
}

/** Several accounts of one key. Those that sign a transaction do so in one call, so that the rules count it once. */
export async function solanaSigners(key: Key, paths: string[], options: SolanaSignerOptions = {}): Promise<TransactionPartialSigner[]> {
    const accounts: Account[] = [];
    for (const path of paths) accounts.push({ path, address: base58.encode(await key.publicKey(algorithm, path)) as Address });

    // The kit asks all signers of a transaction at once.
    const underWay = new Map<Transaction['messageBytes'], Promise<SignatureDictionary>>();
    const signOnce = (transaction: Transaction): Promise<SignatureDictionary> => {
        const { messageBytes } = transaction;
        if (!underWay.has(messageBytes))
            underWay.set(messageBytes, sign(key, accounts, transaction, options).finally(() => underWay.delete(messageBytes)));
        return underWay.get(messageBytes)!;
    };

    return accounts.map(({ address }) => ({
        address,
        async signTransactions(transactions, config) {
            config?.abortSignal?.throwIfAborted();
            if (transactions.some((transaction) => !(address in transaction.signatures)))
                throw malformed(`${address} is not among the transaction's signers`);
            return (await Promise.all(transactions.map(signOnce))).map((signatures) => ({ [address]: signatures[address]! }));
        },
    }));
}

async function sign(key: Key, accounts: Account[], transaction: Transaction, options: SolanaSignerOptions): Promise<SignatureDictionary> {
    const signers = accounts.filter(({ address }) => address in transaction.signatures);
    const message = Buffer.from(transaction.messageBytes);
    const { nonce, nonceAccountAddress } = (transaction as { lifetimeConstraint?: DurableLifetime }).lifetimeConstraint ?? {};
    const blockhash = (nonce && (await options.blockhashOfNonce?.(nonce, nonceAccountAddress!))) || '';
    const cosigners = signers.slice(1).map(({ path }) => text(path));
    const document = blockhash || cosigners.length > 0 ? tagged('solana', bytes(message), text(blockhash), list(cosigners)) : message;

    const { signatures } = await key.sign({ algorithm, path: signers[0]!.path, transaction: document, payeePath: options.payeePath });
    return Object.fromEntries(
        signers.map(({ address }, place) => {
            const signature = failClosed('the signature', () => Uint8Array.from(fromHex(signatures![place]!.signature)), 'enclave.fault');
            if (signature.length !== 64 || !ed25519.verify(signature, message, base58.decode(address), { zip215: false })) throw wrongSignature();
            return [address, signature as SignatureBytes];
        }),
    );
}

interface DurableLifetime {
    nonce?: string;
    nonceAccountAddress?: Address;
}
