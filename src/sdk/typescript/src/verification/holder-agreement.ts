import { once } from 'node:events';
import { isRetriable, unverified, VaultGridError } from '../errors.js';
import type { FirstHolders, Members, MemberStatement } from './members.js';
import type { KeyPin, Pins } from './pins.js';
import type { StatedKey, StateStatement } from './state-statement.js';

const clusterOf = (node: string): string => node.split('/')[0]!;

export const isShared = (key: StatedKey): boolean => !['bip32', 'threshold-ecdsa'].includes(key.birth.kind);

/** True where one member's word would decide a shared key's policy: neither its pin nor its creation record names that. */
export function needsAgreement(key: StatedKey, pins: KeyPin[]): boolean {
    const known = pins.find((pin) => pin.key === key.hash)?.policy ?? { number: 1, hash: key.birth.policy };
    return isShared(key) && (key.policy.hash !== known.hash || key.policy.number !== known.number);
}

/**
 * Collects members' statements about a shared key, until more holders state a policy than can lie. A statement names its own holders
 * and f, so neither is believed (src/sdk/VaultGrid.Client/Verification/README.md, "A shared key's policy").
 */
export class HolderAgreement {
    private readonly said = new Map<string, MemberStatement>();
    private clusters: string[] = [];
    private first?: FirstHolders;
    private maySayMore = false;

    constructor(
        private readonly members: Members,
        private readonly pins: Pins,
        private readonly home: string,
    ) {}

    /** Asks as many members as it takes to hear this key's policy from enough holders. */
    async hear(key: StatedKey): Promise<void> {
        this.clusters = [this.home, ...key.clusters];

        // Whether a key is across sites is not the grid's to say.
        if (this.pins.hasSeveralSites) {
            this.first = await this.members.firstHolders(key);
            this.clusters.push(...this.pins.clustersOf(key.hash), ...this.first.nodes.map(clusterOf));
        }
        await this.ask(this.clusters, key);
        if (this.agree(key)) return;
        this.first ??= await this.members.firstHolders(key).catch((error) => this.note(error));
        if (this.agree(key)) return;
        await this.ask(this.pins.siteOf(this.home).filter((cluster) => !this.clusters.includes(cluster)), key);
    }

    /** True where enough holders state the policy that this statement has. */
    agree(key: StatedKey): boolean {
        const agreeing = [...this.said.values()].map(({ state }) => state).filter((state) => statesPolicyOf(state, key));
        return this.first && this.pins.countSites(this.clusters) > 1 ? this.agreeAcrossSites(agreeing, key, this.first) : this.agreeAtOneSite(agreeing, key);
    }

    tooFew(key: StatedKey): VaultGridError {
        const few = `too few holders of '${key.birth.keyId}' state policy ${key.policy.number}, which isn't pinned`;
        return this.maySayMore ? new VaultGridError('grid.unavailable', `${few}: others don't answer`) : unverified(few);
    }

    // All at once, and none is waited for once enough have answered.
    private async ask(clusters: string[], key: StatedKey): Promise<void> {
        const enough = new AbortController();
        const note = (error: unknown) => this.note(error);
        const take = (member: MemberStatement) => {
            this.said.set(member.state.node, member);
            if (this.agree(key)) enough.abort();
        };
        const calls = [...new Set(clusters)].flatMap((cluster) =>
            (this.pins.countSites([this.home, cluster]) > 1 ? [undefined, ...this.members.otherSites] : [undefined]).map((site) =>
                this.members
                    .questions(cluster, key.hash, '', site, enough.signal)
                    .then((questions) => Promise.all(questions.map((ask) => ask().then(take, note))), note),
            ),
        );
        await Promise.race([once(enough.signal, 'abort'), Promise.all(calls)]);
    }

    private note(error: unknown): undefined {
        this.maySayMore ||= isRetriable(error);
    }

    // A site can name as many devices as it likes.
    private agreeAcrossSites(agreeing: StateStatement[], key: StatedKey, first: FirstHolders): boolean {
        if (agreeing.length < key.needed) return false;
        if (agreeing.filter(({ node }) => first.nodes.includes(node)).length > first.faulty) return true;
        const sites = Math.max(2, Math.min(first.faulty + 1, this.pins.countSites(first.nodes.map(clusterOf)) - 1));
        return this.pins.countSites(agreeing.map(({ node }) => clusterOf(node))) >= sites;
    }

    private agreeAtOneSite(agreeing: StateStatement[], key: StatedKey): boolean {
        const { admins } = this.pins.of(this.home);
        const nodes = agreeing
            .filter((state) => clusterOf(state.node) === this.home || state.admins === admins.hash || this.first?.nodes.includes(state.node))
            .map(({ node }) => node);
        if (nodes.length < Math.max(2, key.needed)) return false;

        // Liars can hide the clusters of the honest holders. Where those are silent, the creation's f must do.
        const clusters = this.first && nodes.length > this.first.faulty ? nodes.map(clusterOf) : this.pins.siteOf(this.home);
        const others = new Set([...clusters.flatMap((cluster) => this.membersOf(cluster)), ...key.holders]);
        for (const { state } of this.said.values())
            if (nodes.includes(state.node) || !state.key || state.key.standing === 'released') others.delete(state.node);
        return nodes.length >= others.size;
    }

    private membersOf(cluster: string): string[] {
        const stated = [...this.said.values()].filter(({ state }) => clusterOf(state.node) === cluster).flatMap(({ members }) => members);
        return stated.length > 0 ? stated : (this.pins.of(cluster).devices ?? []).filter(({ member }) => member).map(({ node }) => node);
    }
}

const statesPolicyOf = ({ key }: StateStatement, { hash, policy }: StatedKey): boolean =>
    key?.hash === hash &&
    (key.standing === 'held' || key.standing === 'missing') &&
    key.policy.hash === policy.hash &&
    key.policy.number === policy.number;
