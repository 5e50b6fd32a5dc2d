import { readFile } from 'node:fs/promises';
import { malformed } from './errors.js';
import { Events } from './events/feed.js';
import { Key } from './keys/key.js';
import { Rest } from './rest.js';
import { Authorities } from './tls/authorities.js';
import { openIdentity } from './tls/identity.js';
import { Accounts } from './verification/accounts.js';
import { Keys } from './verification/keys.js';
import { Members } from './verification/members.js';
import { Pins } from './verification/pins.js';
import { Wallet } from './wallet/wallet.js';

/** How to reach a grid. What is left out comes from the variables of the command line. */
export interface VaultGridOptions {
    /** The relay, `https://host:port`. Default: `VAULTGRID_GRID`. */
    address?: string;
    /** CA certificates and revocation lists, as your administrators gave them to you. Default: `VAULTGRID_AUTHORITIES`. */
    authoritiesFile?: string;
    /** The pins by which addresses are verified. It is only read. Default: `VAULTGRID_PINS`. */
    pinsFile?: string;
    /** This client's certificate, in PEM. Default: `VAULTGRID_CLIENT_CERT`. */
    certificateFile?: string;
    /** Its private key, in PEM. Default: `VAULTGRID_CLIENT_KEY`. */
    keyFile?: string;
    /** The key's passphrase, if it has one. Default: `VAULTGRID_PASSPHRASE_FILE`. */
    passphraseFile?: string;
    /** Milliseconds for one attempt. Default: 40,000. */
    timeout?: number;
    /** How often a call is repeated while the grid is busy or away. Default: 3. */
    retries?: number;
}

/** A grid. Keep one. */
export interface VaultGrid {
    readonly wallet: Wallet;
    readonly events: Events;
    /** Opens a key by its cluster and name, such as `1/treasury`, to sign beside the wallet. */
    key(reference: string): Promise<Key>;
    /** Closes the connections. Idle ones keep no process alive. */
    close(): void;
}

/** Reads the files, and connects at the first call. */
export async function connect(options: VaultGridOptions = {}): Promise<VaultGrid> {
    const setting = (name: 'address' | `${'authorities' | 'pins' | 'certificate' | 'key'}File`, variable: string): string => {
        const value = options[name] ?? process.env[variable];
        if (!value) throw malformed(`set the option ${name} or ${variable}`);
        return value;
    };

    // The wallet and its events stay with the home site, which comes first. The others only confirm a shared key's new policy.
    const addresses = setting('address', 'VAULTGRID_GRID').split(/\s*,\s*/).filter(Boolean);
    if (addresses.length === 0 || !addresses.every((address) => /^https:\/\/[^/?#@]+\/?$/.test(address)))
        throw malformed('the address of a grid is https://host:port and nothing more');
    const authorities = new Authorities(await readFile(setting('authoritiesFile', 'VAULTGRID_AUTHORITIES'), 'utf8'));
    const pins = new Pins(await readFile(setting('pinsFile', 'VAULTGRID_PINS'), 'utf8'));
    const identity = await openIdentity(
        setting('certificateFile', 'VAULTGRID_CLIENT_CERT'),
        setting('keyFile', 'VAULTGRID_CLIENT_KEY'),
        options.passphraseFile ?? process.env.VAULTGRID_PASSPHRASE_FILE,
    );

    const { timeout = 40_000, retries = 3 } = options;
    const sites = addresses.map((address) => new Rest(new URL(address), identity, authorities, { timeout, retries }));
    const rest = sites[0]!;
    const keys = new Keys(new Members(rest, pins, authorities, sites.slice(1)), pins);
    return {
        wallet: new Wallet(rest, identity, new Accounts(keys, pins)),
        events: new Events(rest, timeout),
        key: (reference) => Key.open(rest, identity, keys, reference),
        close: () => sites.forEach((site) => site.close()),
    };
}
