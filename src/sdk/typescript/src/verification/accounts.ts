import type { DepositAddress, WalletAccountStatus } from '../api.js';
import { derive, type ExtendedKey, fromXpub } from '../chains/bip32.js';
import { bitcoinAddressOf, type ScriptType, scriptTypesOf } from '../chains/bitcoin.js';
import { ethereumAddressOf, isEvm } from '../chains/ethereum.js';
import { sha256 } from '../encoding/bytes.js';
import { failClosed, unverified } from '../errors.js';
import type { Keys, NamedKey } from './keys.js';
import type { Pins } from './pins.js';
import type { StatedKey } from './state-statement.js';

const firstIndex = 2n ** 20n;
const attempts = [0, 1, 2, 3];

/** An account of a key of the grid, with what a member has signed about it. */
export interface StatedAccount {
    status: WalletAccountStatus;
    key: StatedKey;
    extended: ExtendedKey;
    /** Of a Bitcoin account. */
    scriptType?: ScriptType;
}

const isOwn = (account: WalletAccountStatus): boolean => account.key === undefined && account.keyId === undefined;

/** Verifies the wallet's addresses. No enclave knows accounts by name, so each keeps the address that was verified first. */
export class Accounts {
    constructor(
        private readonly keys: Keys,
        private readonly pins: Pins,
    ) {}

    /** Verifies any account. No enclave knows a user's own key, so the pins must have such an account. */
    async verify(name: string, account: WalletAccountStatus): Promise<WalletAccountStatus> {
        if (!isOwn(account)) return (await this.state(name, account)).status;
        if (!this.pins.accounts.has(name))
            throw unverified(`the grid says that '${name}' is of a user's own key, and the pins don't have it`);
        this.checkPin(name, account);
        const { extendedPublicKey } = account;
        if (extendedPublicKey !== undefined) failClosed(`the account '${name}'`, () => scriptTypeOf(account, fromXpub(extendedPublicKey)));
        return account;
    }

    /** Verifies an account of a key of the grid. */
    async state(name: string, status: WalletAccountStatus): Promise<StatedAccount> {
        const { key, extended } = await this.keys.at(keyOf(status), status.path);
        const scriptType = failClosed(`the account '${name}'`, () => {
            if (!isEvm(status.chain)) return scriptTypeOf(status, extended);
            if (status.extendedPublicKey !== undefined || status.address !== ethereumAddressOf(extended.publicKey))
                throw otherAddress(status);
            return undefined;
        });
        this.checkPin(name, status);
        this.pins.accounts.set(name, { name, chain: status.chain, address: status.address });
        return { status, key, extended, scriptType };
    }

    /** Verifies that each address is the account's own, and the one that its reference leads to (docs/build/deposits.md). */
    async verifyDepositAddresses({ status, extended, scriptType }: StatedAccount, addresses: DepositAddress[]): Promise<void> {
        const branch = scriptType ? `${status.path}/0` : status.path.replace(/\/\d+$/, '');
        const parent = scriptType ? derive(extended, [0]) : (await this.keys.at(keyOf(status), branch)).extended;
        for (const { account, reference, address, path } of addresses) {
            const index = attempts
                .map((attempt) => indexOf(status.address, reference, attempt))
                .find((each) => path === `${branch}/${each}`);
            if (account !== status.name || index === undefined)
                throw unverified(`the path that the grid shows is not that of '${reference}'`);
            const { publicKey } = derive(parent, [index]);
            if (address !== (scriptType ? bitcoinAddressOf(scriptType, publicKey, status.chain) : ethereumAddressOf(publicKey)))
                throw unverified(`the address that the grid shows for '${reference}' is not that of '${status.keyId}' at ${path}`);
        }

        // An enclave states a key only where the policy leads. If it leads to one hashed index, it has a star there.
        if (addresses[0]) await this.keys.at(keyOf(status), addresses[0].path);
    }

    private checkPin(name: string, account: WalletAccountStatus): void {
        if (account.name !== name) throw unverified(`the grid answered for another account than '${name}'`);
        const pinned = this.pins.accounts.get(name);
        if (pinned && (pinned.chain !== account.chain || pinned.address !== account.address))
            throw unverified(`the grid shows another address for '${name}' than the pinned ${pinned.address} on ${pinned.chain}`);
    }
}

function keyOf({ name, key, keyId, clusters, path }: WalletAccountStatus): NamedKey {
    if (!key || !keyId || !Array.isArray(clusters) || !path) throw unverified(`the account '${name}' names no key of the grid`);
    return { name: keyId, hash: key, clusters };
}

const otherAddress = (account: WalletAccountStatus): Error =>
    unverified(`the address that the grid shows for '${account.name}' is not that of its key at ${account.path}`);

function scriptTypeOf(account: WalletAccountStatus, extended: ExtendedKey): ScriptType {
    const first = derive(extended, [0, 0]).publicKey;
    const type = scriptTypesOf(account.path).find((each) => bitcoinAddressOf(each, first, account.chain) === account.address);
    if (!type || !fromXpub(account.extendedPublicKey!).bytes.equals(extended.bytes)) throw otherAddress(account);
    return type;
}

function indexOf(accountAddress: string, reference: string, attempt: number): number {
    const hash = sha256(Buffer.from(`vaultgrid deposit address v1\n${accountAddress}\n${reference}\n${attempt}`));
    return Number(firstIndex + (hash.readBigUInt64BE() % (2n ** 31n - firstIndex)));
}
