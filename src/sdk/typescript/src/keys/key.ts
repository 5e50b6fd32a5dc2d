import type { KeyStatus, RequestStatus, SharedKeyEvidence, SharedKeyStatus } from '../api.js';
import { stepsOf } from '../chains/bip32.js';
import { fromHex, hashOf } from '../encoding/bytes.js';
import { failClosed, malformed, unverified, VaultGridError } from '../errors.js';
import { type Rest, route } from '../rest.js';
import { Reviewer } from '../screening/reviewer.js';
import { Screener } from '../screening/screener.js';
import type { Identity } from '../tls/identity.js';
import type { Keys } from '../verification/keys.js';
import type { StatedKey } from '../verification/state-statement.js';
import { type Asked, ownCall } from '../wallet/own-call.js';
import { policyOf } from '../wallet/policy.js';
import { childOf, rootOf } from './ed25519.js';

/** A key of the grid, verified under the pins, for the signers of `@vaultgrid/client/solana` and `@vaultgrid/client/tron`. */
export class Key {
    /**
     * Gets each warning of the grid about a transaction that a signer is about to hand out, such as a mint as the payee. If it throws,
     * the signer fails with that error. By default it emits a warning of the process.
     */
    onWarning: (warning: string) => void = (warning) => process.emitWarning(warning, 'VaultGridWarning');

    private constructor(
        private readonly rest: Rest,
        private readonly identity: Identity,
        private readonly keys: Keys,
        private stated: StatedKey,
    ) {}

    /** @internal */
    static async open(rest: Rest, identity: Identity, keys: Keys, reference: string): Promise<Key> {
        const [, cluster, name] = /^(\d+)\/([^/]+)$/.exec(reference) ?? [];
        if (!cluster || !name) throw malformed('a key is named with its cluster, as in 1/treasury');

        // A cluster reports another site's new shared key only after its next check, and older silos do so with any.
        const { items } = await rest.get<{ items: SharedKeyStatus[] }>('/shared-keys', { name });
        const shared = items.find((one) => one.state === 'in-use' && one.clusters.includes(cluster));
        const { key: hash } = shared ?? (await rest.get<KeyStatus>(route`/clusters/${cluster}/keys/${name}`));
        return new Key(rest, identity, keys, await keys.find({ name, hash, clusters: [cluster] }));
    }

    /** This key's cases, for a person whom its rules name behind `cases reviewed by`. */
    reviewer(): Reviewer {
        return new Reviewer(this.rest, this.identity, this.stated.clusters[0]!, this.stated.hash);
    }

    /** A screener for this key, whose rules name this client behind `screened by`. */
    screener(): Screener {
        return new Screener(this.rest, this.identity, this.stated.clusters[0]!, this.stated.hash);
    }

    /**
     * The public key at a path. It is refused where the key may not sign so, since what is paid there would be stuck.
     * @internal
     */
    async publicKey(algorithm: string, path: string): Promise<Buffer> {
        const steps = failClosed(`the path ${path}`, () => stepsOf(path), 'input.malformed');
        const { birth, hash, clusters } = (this.stated = await this.find());
        const { algorithms, paths } = await policyOf(this.rest, this.stated);
        if (!algorithms.includes(algorithm))
            throw new VaultGridError('policy.algorithm', `the policy of '${birth.keyId}' does not list ${algorithm}`);
        if (!paths.some((pattern) => new RegExp(`^${pattern.replaceAll('*', '\\d+')}$`).test(path)))
            throw new VaultGridError('policy.path', `the policy of '${birth.keyId}' allows ${paths.join(', ')}, and not the path ${path}`);
        if (birth.kind !== 'ed25519') return (await this.keys.at({ name: birth.keyId, hash, clusters }, path)).extended.publicKey;

        const { certified } = await this.rest.get<SharedKeyEvidence>(route`/shared-keys/${hash}/evidence`);
        return failClosed(`the public side of '${birth.keyId}'`, () => {
            const root = rootOf(fromHex(certified));
            if (hashOf('shared-key', root.publicKey, root.chainCode) !== birth.fingerprint)
                throw unverified(`the public key that the grid shows for '${birth.keyId}' doesn't follow from its creation record`);
            return steps.reduce(childOf, root).publicKey;
        });
    }

    /**
     * Has a transaction signed by this client's own call. The caller verifies the answer.
     * @internal
     */
    async sign(asked: Omit<Asked, 'key'>): Promise<RequestStatus> {
        const answer = await this.callAnywhere(asked);
        for (const warning of answer.warnings ?? []) this.onWarning(warning);
        return answer;
    }

    private async callAnywhere(asked: Omit<Asked, 'key'>): Promise<RequestStatus> {
        const call = async () => (await ownCall(this.rest, this.identity, { ...asked, key: this.stated })).signed;
        const before = `${this.stated.clusters}`;
        try {
            return await call();
        } catch (error) {
            // A signer may live for months, while its key is reshared to other clusters.
            if (!(error instanceof VaultGridError) || /^(policy|screening|caller)\./.test(error.code)) throw error;
            this.stated = await this.find().catch(() => this.stated);
            if (`${this.stated.clusters}` === before) throw error;
            return call();
        }
    }

    private find(): Promise<StatedKey> {
        const { birth, hash, clusters } = this.stated;
        return this.keys.find({ name: birth.keyId, hash, clusters });
    }
}

export const wrongSignature = (): VaultGridError =>
    new VaultGridError('enclave.fault', "the answer is not a signature of this transaction by this key, so don't use it");
