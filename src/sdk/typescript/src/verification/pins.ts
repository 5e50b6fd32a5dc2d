import { failClosed, VaultGridError } from '../errors.js';

export interface DocumentPin {
    number: number;
    hash: string;
}

export interface KeyPin {
    name: string;
    key: string;
    policy?: DocumentPin;
    deleted?: boolean;
}

export interface ClusterPins {
    cluster: string;
    keys: KeyPin[];
    admins?: DocumentPin;
    membership?: DocumentPin;
    firstAdmins?: string;
    devices?: { node: string; member: boolean }[];
}

export interface AccountPin {
    name: string;
    chain: string;
    address: string;
}

interface PinsFile {
    v: number;
    firstAdmins: string;
    clusters: ClusterPins[];
    accounts: AccountPin[];
}

// `freezes` bind those who restore a key, which this package never does. The enclaves enforce a freeze.
const fileMembers = ['v', 'firstAdmins', 'clusters', 'accounts', 'chains', 'domains', 'freezes'];

// A cluster's own `tee` binds those who seal keys to its members, which this package never does.
const clusterMembers = ['cluster', 'devices', 'keys', 'admins', 'membership', 'tee', 'firstAdmins'];

const newer = (pinned: DocumentPin | undefined, seen: DocumentPin): DocumentPin => (pinned && pinned.number >= seen.number ? pinned : seen);

/** A client's root of trust, and the newest state that it has verified since (docs/build/backend.md). It advances in memory only. */
export class Pins {
    private readonly firstAdmins: string;
    private readonly clusters: Map<string, ClusterPins>;
    private readonly sites: Map<string, string>;
    readonly accounts: Map<string, AccountPin>;

    constructor(json: string) {
        const file = failClosed('the pins file', () => checked(JSON.parse(json) as PinsFile), 'input.malformed');
        this.firstAdmins = file.firstAdmins;
        this.clusters = new Map(file.clusters.map((pins) => [pins.cluster, pins]));
        // Until a member has spoken, only the user can have set the policy.
        this.sites = new Map(file.clusters.map((pins) => [pins.cluster, (pins.membership ? pins.firstAdmins : pins.admins?.hash) ?? file.firstAdmins]));
        this.accounts = new Map(file.accounts.map((pin) => [pin.name, pin]));
    }

    /** A cluster's pins as they are now. They don't change when newer ones are seen. */
    of(cluster: string): ClusterPins & { admins: DocumentPin } {
        const pins = this.clusters.get(cluster) ?? { cluster, keys: [] };
        return { ...pins, admins: pins.admins ?? { number: 0, hash: this.firstAdmins } };
    }

    get hasSeveralSites(): boolean {
        return [...this.sites.values()].some((site) => site !== this.firstAdmins);
    }

    /** Clusters that began under the same administrators are one site. */
    countSites(clusters: string[]): number {
        return new Set(clusters.map((cluster) => this.sites.get(cluster) ?? this.firstAdmins)).size;
    }

    /** The pinned clusters of the site that a cluster is of. */
    siteOf(cluster: string): string[] {
        return [...this.clusters.keys()].filter((other) => this.countSites([cluster, other]) === 1);
    }

    /** The clusters in which a key was seen. */
    clustersOf(key: string): string[] {
        return [...this.clusters.values()].filter(({ keys }) => keys.some((pin) => pin.key === key)).map(({ cluster }) => cluster);
    }

    advanceCluster(cluster: string, admins: DocumentPin, membership: DocumentPin): void {
        const pins = this.of(cluster);
        this.clusters.set(cluster, { ...pins, admins: newer(pins.admins, admins), membership: newer(pins.membership, membership) });
    }

    advanceKey(cluster: string, name: string, key: string, policy: DocumentPin): void {
        const pins = this.of(cluster);
        const known = pins.keys.find((pin) => pin.key === key);
        const next = { ...known, name, key, policy: newer(known?.policy, policy) };
        this.clusters.set(cluster, { ...pins, keys: [...pins.keys.filter((pin) => pin !== known), next] });
    }
}

// An unknown member may be a demand, such as on the members' hardware. Leaving it out would verify less than the file asks for.
function checked(file: PinsFile): PinsFile {
    const unknown = [
        ...Object.keys(file).filter((name) => !fileMembers.includes(name)),
        ...file.clusters.flatMap((pins) => Object.keys(pins).filter((name) => !clusterMembers.includes(name))),
    ];
    if (file.v !== 1 || unknown.length > 0)
        throw new VaultGridError(
            'input.unsupported',
            `the pins have what this package can't check: ${unknown.join(', ') || `version ${file.v}`}`,
        );
    if (!/^0x[0-9a-f]{64}$/.test(file.firstAdmins) || !Array.isArray(file.accounts)) throw new TypeError();
    return file;
}
