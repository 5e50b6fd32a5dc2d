import { derive, type ExtendedKey, readExtendedKey, stepsOf } from '../chains/bip32.js';
import { hashOf } from '../encoding/bytes.js';
import { failClosed, hasCode, unverified, VaultGridError } from '../errors.js';
import { HolderAgreement, needsAgreement } from './holder-agreement.js';
import type { Members } from './members.js';
import type { KeyPin, Pins } from './pins.js';
import type { StatedKey, StateStatement } from './state-statement.js';

/** A key as the grid names it. The cluster that it was opened in comes first. */
export interface NamedKey {
    name: string;
    hash: string;
    clusters: string[];
}

const isCopied = (key: StatedKey): boolean => key.birth.kind === 'bip32';

/** Has members state keys and their public keys. */
export class Keys {
    constructor(
        private readonly members: Members,
        private readonly pins: Pins,
    ) {}

    /** The key with its extended public key at a path. */
    async at(named: NamedKey, path: string): Promise<{ key: StatedKey; extended: ExtendedKey }> {
        try {
            return await this.verify(named, path);
        } catch (error) {
            // An account names the clusters that held its key when it was opened, and a resharing may have taken the key out of them.
            const clusters = await this.members.holdersOf(named.hash);
            if (clusters.length === 0 || clusters.includes(named.clusters[0]!)) throw error;
            return this.verify({ ...named, clusters }, path);
        }
    }

    /** The key without a public key, which a member states only on secp256k1. */
    async find(named: NamedKey): Promise<StatedKey> {
        const holders = await this.members.holdersOf(named.hash);
        return (await this.ask({ ...named, clusters: [...named.clusters, ...holders] }, '')).key!;
    }

    private async verify(named: NamedKey, path: string): Promise<{ key: StatedKey; extended: ExtendedKey }> {
        const found = await this.state(named, path);
        if (isCopied(found.key)) return found;

        // No single member has a dealt or shared key, so none is believed about its addresses: they must follow from the birth record.
        const { extended: root } = path === 'm' ? found : await this.state(named, 'm');
        const { kind, fingerprint } = found.key.birth;
        const isRoot = hashOf(kind === 'threshold-ecdsa' ? 'bip32-root' : 'shared-key', root.publicKey, root.chainCode) === fingerprint;
        const derived = failClosed(`the path ${path}`, () => derive(root, stepsOf(path)));
        if (!isRoot || !derived.publicKey.equals(found.extended.publicKey) || !derived.chainCode.equals(found.extended.chainCode))
            throw unverified(`the public key that a member states for '${named.name}' doesn't follow from its creation record`);
        return found;
    }

    private async state(named: NamedKey, path: string): Promise<{ key: StatedKey; extended: ExtendedKey }> {
        const { key, extendedKey } = await this.ask(named, path);
        return { key: key!, extended: failClosed('the stated public key', () => readExtendedKey(extendedKey)) };
    }

    private async ask(named: NamedKey, path: string): Promise<StateStatement> {
        const [home] = named.clusters;
        if (home === undefined) throw unverified(`the grid names no cluster that holds the key '${named.name}'`);
        const pinned = this.pins.of(home);
        const namesake = pinned.keys.find((pin) => pin.name === named.name && pin.key !== named.hash && !pin.deleted);
        if (namesake) throw unverified(`the grid shows the key ${named.hash} as '${named.name}', and the pins have ${namesake.key}`);

        let state = await this.askOne(named, path, pinned);
        const stated = state.key!;
        if (needsAgreement(stated, pinned.keys)) {
            const holders = new HolderAgreement(this.members, this.pins, home);
            await holders.hear(stated);

            // The first to answer may be the one that lies.
            if (!holders.agree(stated))
                state = await this.askOne(named, path, pinned, (key) => {
                    if (needsAgreement(key, pinned.keys) && !holders.agree(key)) throw holders.tooFew(key);
                });
        }
        this.pins.advanceKey(home, named.name, named.hash, state.key!.policy);
        return state;
    }

    // A key of several clusters must stay usable while the first is down. Another one speaks for it only under the same administrators.
    private async askOne(named: NamedKey, path: string, pinned: ReturnType<Pins['of']>, check?: (key: StatedKey) => void): Promise<StateStatement> {
        const home = pinned.cluster;
        const failures = [];
        for (const cluster of new Set(named.clusters)) {
            try {
                return await this.members.ask(cluster, named.hash, path, (stated) => {
                    const key = checkKey(stated, named, pinned.keys);
                    if (cluster !== home && (stated.admins !== pinned.admins.hash || isCopied(key) || !key.clusters.includes(home)))
                        throw unverified(`node ${stated.node} doesn't speak for cluster ${home}`);
                    check?.(key);
                });
            } catch (error) {
                if (hasCode(error, 'policy.path', 'caller.rate')) throw error;
                failures.push(error);
            }
        }
        throw failures[0];
    }
}

function checkKey({ key, node }: StateStatement, named: NamedKey, pins: KeyPin[]): StatedKey {
    if (key?.hash !== named.hash) throw unverified(`node ${node} doesn't hold the key ${named.hash}`);
    if (key.standing === 'deleted') throw new VaultGridError('key.unknown', `the key '${key.birth.keyId}' was deleted`);
    if (key.standing !== 'held') throw unverified(`node ${node} doesn't hold the key ${named.hash}`);
    if (key.birth.keyId !== named.name) throw unverified(`the grid and the enclaves disagree about the name of '${key.birth.keyId}'`);
    const pin = pins.find((each) => each.key === named.hash);
    if (pin?.deleted) throw unverified(`node ${node} still holds '${pin.name}', which the pins know to be deleted`);
    if (pin?.policy && key.policy.number <= pin.policy.number && key.policy.hash !== pin.policy.hash)
        throw unverified(`node ${node} has policy ${key.policy.number} of '${pin.name}', not the pinned policy ${pin.policy.number}`);
    return key;
}
