import { X509Certificate } from 'node:crypto';
import type { ClusterRecord, ClusterRecords } from '../api.js';
import { fromHex, hashOf, sha256, tagged } from '../encoding/bytes.js';
import { unverified } from '../errors.js';
import { keyHashOf, verifiesStatement } from '../tls/certificates.js';
import type { DocumentPin } from './pins.js';

interface Chained {
    hash: string;
    v: number;
    number: string;
    predecessor: string;
}

export interface AdminsPolicy extends Chained {
    keyId: string;
    quorum: string;
    /** Each is `IDENTITY KEYHASH`. */
    admins: string[];
}

export interface Membership extends Chained {
    cluster: string;
    nodes: string[];
    devices?: string[];
}

type Request = Record<string, string | undefined> & { clusters?: string[] };

// Some records have a certificate as their document.
function jsonOf<T>(hex: string): Partial<T> {
    try {
        return (JSON.parse(fromHex(hex).toString()) as Partial<T> | null) ?? {};
    } catch {
        return {};
    }
}

/** Oldest first, as far back as the documents are there. Each names its predecessor by hash, so there is no circle. */
function ancestry<T extends Chained>(newest: string, documents: Map<string, T>): T[] {
    const chain = [];
    for (let next = documents.get(newest); next; next = documents.get(next.predecessor)) chain.unshift(next);
    return chain;
}

/**
 * Follows a cluster's administrators and members back from a document in force to the pins. The records are a heap that the grid
 * supplies: only those that a hash leads to are looked at. An approval counts by the key that the policy lists, so no CA can add one.
 */
export class RecordChains {
    private readonly policies = new Map<string, AdminsPolicy>();
    private readonly memberships = new Map<string, Membership>();

    constructor(
        private readonly cluster: string,
        private readonly supplied: ClusterRecords,
    ) {
        for (const hex of [...supplied.policies, ...supplied.records.map((record) => record.document)]) {
            const document = jsonOf<AdminsPolicy & Membership>(hex) as AdminsPolicy & Membership;
            if (document.keyId === 'provisioning') {
                const hash = hashOf('policy', fromHex(hex));
                this.policies.set(hash, { ...document, hash });
            } else if (document.cluster === cluster && Array.isArray(document.nodes)) {
                const hash = hashOf('membership', fromHex(hex));
                this.memberships.set(hash, { ...document, hash });
            }
        }
    }

    /** The nodes of the newest membership record, unverified: they are worth asking. */
    get candidates(): string[] {
        return [...this.memberships.values()].sort((one, other) => Number(other.number) - Number(one.number))[0]?.nodes ?? [];
    }

    /** The policies from the pinned one to the one in force. Earlier ones may have been replaced because their keys were stolen. */
    followAdmins(inForce: string, pinned: string): AdminsPolicy[] {
        const all = ancestry(inForce, this.policies);
        const start = all.findIndex((policy) => policy.hash === pinned);
        if (start < 0)
            throw unverified(`the administrators' policy ${inForce} of cluster ${this.cluster} doesn't descend from the pinned ${pinned}`);
        const chain = all.slice(start);
        for (const [place, next] of chain.slice(1).entries()) {
            if (!this.isApproved(chain[place]!, (request) => request.action === 'change-admins' && request.nextPolicy === next.hash))
                throw unverified(`the administrators' policy ${next.number} of cluster ${this.cluster} lacks a quorum's approvals`);
        }
        return chain;
    }

    /** The membership record in force. It names all earlier ones by hash, so its approvals cover them. */
    followMembers(inForce: string, pinned: DocumentPin | undefined, approving: AdminsPolicy[]): Membership {
        const chain = ancestry(inForce, this.memberships);
        if (chain[0]?.predecessor !== 'none')
            throw unverified(`the grid doesn't show the membership record ${inForce} of cluster ${this.cluster} with all before it`);
        const newest = chain.at(-1)!;
        const what = `membership record ${newest.number} of cluster ${this.cluster}`;
        if (pinned && !chain.some((record) => record.hash === pinned.hash))
            throw unverified(`${what} doesn't descend from the pinned record ${pinned.number}`);
        const namesIt = (request: Request): boolean => request.action === 'change-membership' && request.membership === inForce;
        if (inForce !== pinned?.hash && !approving.some((policy) => this.isApproved(policy, namesIt)))
            throw unverified(`${what} lacks the approvals of the pinned administrators or their successors`);
        return newest;
    }

    private isApproved(policy: AdminsPolicy, isWanted: (request: Request) => boolean): boolean {
        return this.supplied.records.some((record) => {
            const request = jsonOf<Request>(record.request) as Request;
            const isForCluster = request.cluster === this.cluster || request.clusters?.includes(this.cluster);
            return isForCluster && request.policy === policy.hash && isWanted(request) && hasQuorum(record, policy);
        });
    }
}

// A passkey's approval isn't counted.
function hasQuorum({ request, approvals }: ClusterRecord, policy: AdminsPolicy): boolean {
    const statement = tagged('approve', sha256(fromHex(request)));
    const listed = new Set(policy.admins.map((admin) => admin.split(' ')[1]));
    const counted = new Set<string>();
    for (const approval of approvals) {
        const certificate = new X509Certificate(fromHex(approval.certificate));
        const key = keyHashOf(certificate);
        if (listed.has(key) && verifiesStatement(certificate, statement, fromHex(approval.signature))) counted.add(key);
    }
    return counted.size >= Number(policy.quorum);
}
