import { Address, NETWORK, OutScript, p2pkh, p2sh, p2tr, p2wpkh, SigHash, TEST_NETWORK, Transaction } from '@scure/btc-signer';
import { toHex } from '../encoding/bytes.js';
import { derive, hardened, type PublicNode, stepsOf } from './bip32.js';

const networks = new Map([
    ['bitcoin:mainnet', NETWORK],
    ['bitcoin:testnet', TEST_NETWORK],
    ['bitcoin:regtest', { ...TEST_NETWORK, bech32: 'bcrt' }],
]);

/** By the purpose in an account's path: BIP-44, 49, 84 and 86. */
export type ScriptType = 44 | 49 | 84 | 86;

export interface BitcoinTransaction {
    outputs: { script: string; amount: bigint; isOwn: boolean }[];
    fee: bigint;
}

/** An imported account is at m, and may be of either type. */
export function scriptTypesOf(path: string): ScriptType[] {
    const [purpose] = stepsOf(path);
    return purpose === undefined ? [84, 49] : ([44, 49, 84, 86] as const).filter((type) => type === purpose % hardened);
}

function scriptOf(type: ScriptType, publicKey: Buffer): Uint8Array {
    if (type === 86) return p2tr(publicKey.subarray(1)).script;
    if (type === 44) return p2pkh(publicKey).script;
    return type === 49 ? p2sh(p2wpkh(publicKey)).script : p2wpkh(publicKey).script;
}

function addressesOf(chain: string): ReturnType<typeof Address> {
    const network = networks.get(chain);
    if (!network) throw new RangeError(`${chain} is no known chain`);
    return Address(network);
}

export const bitcoinAddressOf = (type: ScriptType, publicKey: Buffer, chain: string): string =>
    addressesOf(chain).encode(OutScript.decode(scriptOf(type, publicKey)) as never);

/** The address of regtest that has a testnet address's script. */
export const regtestAddressOf = (testnet: string): string =>
    addressesOf('bitcoin:regtest').encode(addressesOf('bitcoin:testnet').decode(testnet) as never);

/** The script that an address stands for, if the text is an address of any network. */
export function scriptIn(text: string): string | undefined {
    for (const chain of networks.keys()) {
        try {
            return toHex(OutScript.encode(addressesOf(chain).decode(text) as never));
        } catch {
            // It may be the next network's.
        }
    }
    return undefined;
}

/** The coins that a PSBT spends, as `ID:INDEX`. */
export function coinsOf(psbt: Buffer): string[] {
    const transaction = Transaction.fromPSBT(psbt, { allowUnknownOutputs: true });
    const inputs = Array.from({ length: transaction.inputsLength }, (_, place) => transaction.getInput(place));
    return inputs.map(({ txid, index }) => `${toHex(txid!).slice(2)}:${index}`);
}

/** Reads a PSBT of an account. It throws unless all coins are the account's, and their signatures cover the whole transaction. */
export function readPsbt(psbt: Buffer, account: PublicNode, type: ScriptType): BitcoinTransaction {
    const transaction = Transaction.fromPSBT(psbt, { allowUnknownOutputs: true });

    // The PSBT only says where to look: a script is the account's if it is derived there.
    const isOwn = (script: Uint8Array, { bip32Derivation, tapBip32Derivation }: ReturnType<Transaction['getOutput']>): boolean =>
        [...(bip32Derivation ?? []).map(([, origin]) => origin.path), ...(tapBip32Derivation ?? []).map(([, origin]) => origin.der.path)]
            .map((path) => path.slice(-2))
            .filter(([branch, index]) => branch! <= 1 && index! < hardened)
            .some((place) => Buffer.from(script).equals(scriptOf(type, derive(account, place).publicKey)));

    for (let place = 0; place < transaction.inputsLength; place++) {
        const input = transaction.getInput(place);
        const coin = input.nonWitnessUtxo?.outputs[input.index!] ?? input.witnessUtxo!;
        const coversAll = (input.sighashType ?? SigHash.DEFAULT) <= SigHash.ALL;
        if (!coversAll || !isOwn(coin.script, input)) throw new RangeError(`input ${place} is not signed wholly by the account`);
    }
    const outputs = Array.from({ length: transaction.outputsLength }, (_, place) => transaction.getOutput(place));
    return {
        outputs: outputs.map((output) => ({ script: toHex(output.script!), amount: output.amount!, isOwn: isOwn(output.script!, output) })),
        fee: transaction.fee,
    };
}
