import { createHash, randomBytes, X509Certificate } from 'node:crypto';
import type { ClusterRecords, DeviceStatement, SharedKeyEvidence, SharedKeyStatus } from '../api.js';
import { fromHex, toHex } from '../encoding/bytes.js';
import { WireReader } from '../encoding/wire.js';
import { failClosed, hasCode, isRetriable, unverified } from '../errors.js';
import { type Rest, route } from '../rest.js';
import type { Authorities } from '../tls/authorities.js';
import { devicePath, keyHashOf, verifiesStatement } from '../tls/certificates.js';
import type { Pins } from './pins.js';
import { RecordChains } from './record-chains.js';
import { readStateStatement, type StatedKey, type StateStatement } from './state-statement.js';

export interface MemberStatement {
    state: StateStatement;
    /** The nodes of the membership record that it states. */
    members: string[];
}

export interface FirstHolders {
    nodes: string[];
    faulty: number;
}

/** Asks a cluster's members for their state with a fresh nonce, verifies it, and advances the cluster's pins. */
export class Members {
    constructor(
        private readonly rest: Rest,
        private readonly pins: Pins,
        private readonly authorities: Authorities,
        /** Only they can ask their own members. */
        readonly otherSites: Rest[],
    ) {}

    /** The first statement about a key, and a path unless that is empty, that passes a check. */
    async ask(cluster: string, key: string, path: string, check: (state: StateStatement) => void): Promise<StateStatement> {
        const failures = [];
        for (const askMember of await this.questions(cluster, key, path)) {
            try {
                const { state } = await askMember();
                check(state);
                return state;
            } catch (error) {
                if (hasCode(error, 'policy.path', 'caller.rate')) throw error;
                failures.push(error);
            }
        }
        throw (
            failures.find((error) => hasCode(error, 'grid.unverified')) ??
            failures.find((error) => !isRetriable(error)) ??
            failures[0] ??
            unverified(`the grid shows no membership record of cluster ${cluster}`)
        );
    }

    /** For each member that the grid shows, a call that gets its verified statement. */
    async questions(cluster: string, key: string, path: string, site = this.rest, signal?: AbortSignal): Promise<(() => Promise<MemberStatement>)[]> {
        // No honest answer is older than the pins before it was asked for, while later pins may be newer.
        const pinned = this.pins.of(cluster);
        const records = await site.get<ClusterRecords>(route`/clusters/${cluster}/records`, {}, signal);
        const chains = failClosed(`the records of cluster ${cluster}`, () => new RecordChains(cluster, records));
        return chains.candidates.map((node) => async () => {
            const query = { nonce: toHex(randomBytes(32)), key, path };
            const signed = await site.get<DeviceStatement>(route`/clusters/${cluster}/nodes/${node}/state`, { ...query, path: path || undefined }, signal);
            const what = `the statement of node ${cluster}/${node}`;
            const { state, device } = failClosed(what, () => readSigned(signed, `${cluster}/${node}`, query));
            const { admins, membership } = failClosed(`a record of cluster ${cluster}`, () => {
                const approving = chains.followAdmins(state.admins, pinned.admins.hash);
                return { admins: approving.at(-1)!, membership: chains.followMembers(state.membership, pinned.membership, approving) };
            });
            if (membership.devices?.[membership.nodes.indexOf(node)] !== keyHashOf(device))
                throw unverified(`membership record ${membership.number} doesn't name the device key that signed for node ${state.node}`);
            await this.checkCertificate(cluster, state, device);
            this.pins.advanceCluster(
                cluster,
                { number: Number(admins.number), hash: admins.hash },
                { number: Number(membership.number), hash: membership.hash },
            );
            return { state, members: membership.nodes.map((index) => `${cluster}/${index}`) };
        });
    }

    /** The holders that a shared key's creation request names. The key's hash covers that request. */
    async firstHolders({ hash, birth }: StatedKey): Promise<FirstHolders> {
        const { evidence } = await this.rest.get<SharedKeyEvidence>(route`/shared-keys/${hash}/evidence`);
        return failClosed(`the evidence of '${birth.keyId}'`, () => {
            const request = new WireReader(fromHex(evidence)).bytes();
            if (toHex(createHash('sha256').update(request).digest()) !== birth.request)
                throw unverified(`the grid doesn't show the request that made the key ${hash}`);
            const { nodes, f } = JSON.parse(request.toString()) as { nodes: string[]; f: string };
            return { nodes, faulty: Number(f) };
        });
    }

    /** The clusters that hold a shared key now, by the grid's word; none for any other key. */
    async holdersOf(key: string): Promise<string[]> {
        const report = await this.rest.get<SharedKeyStatus>(route`/shared-keys/${key}`).catch(() => undefined);
        return report?.clusters ?? [];
    }

    // A CA can't name a device, but it can revoke one. This client's bundle may be older than the CA that issued the certificate.
    private async checkCertificate(cluster: string, state: StateStatement, device: X509Certificate): Promise<void> {
        if (!this.authorities.hasRoot(state.root)) throw unverified(`node ${state.node} has another Root than the client's CA bundle`);
        const fault = () => failClosed("the node's certificate", () => this.authorities.fault(device, devicePath(cluster), 'tolerated'));
        if (!fault()) return;
        await this.rest.refresh();
        const lasting = fault();
        if (lasting) throw unverified(lasting.detail);
    }
}

function readSigned(signed: DeviceStatement, node: string, query: StateStatement['query']) {
    const bytes = fromHex(signed.statement);
    const state = readStateStatement(bytes);
    const device = new X509Certificate(fromHex(signed.certificate));
    if (!verifiesStatement(device, bytes, fromHex(signed.signature)))
        throw unverified(`the statement of node ${node} has no valid signature`);
    if (state.node !== node) throw unverified(`the statement that came for node ${node} is of another node`);
    if (state.query.nonce !== query.nonce || state.query.key !== query.key || state.query.path !== query.path)
        throw unverified(`the statement of node ${node} answers another question, or has another nonce`);
    return { state, device };
}
