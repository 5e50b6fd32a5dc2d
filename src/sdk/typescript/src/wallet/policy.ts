import type { KeyStatus } from '../api.js';
import { fromHex, hashOf } from '../encoding/bytes.js';
import { failClosed, unverified } from '../errors.js';
import { type Rest, route } from '../rest.js';
import { isShared } from '../verification/holder-agreement.js';
import type { StatedKey } from '../verification/state-statement.js';

/** The members of a key's policy that this package reads (docs/reference/formats.md). */
export interface Policy {
    algorithms: string[];
    paths: string[];
    rules?: string[];
    tokens?: string[];
    tokenNames?: string[];
    /** `LIST ADDRESS` */
    addresses?: string[];
    /** The hashes of the earlier policies whose signing requests stay open. */
    keeps?: string[];
}

/** The policy that a member has stated for a key. */
export async function policyOf(rest: Rest, key: StatedKey): Promise<Policy> {
    const { birth, hash, clusters, policy } = key;
    const report = await rest.get<KeyStatus>(isShared(key) ? route`/shared-keys/${hash}` : route`/clusters/${clusters[0]!}/keys/${birth.keyId}`);
    return failClosed(`the policy of '${birth.keyId}'`, () => {
        const document = fromHex(report.policyDocument);
        if (hashOf('policy', document) !== policy.hash)
            throw unverified(`the grid and the enclaves disagree about the policy of '${birth.keyId}'`);
        return JSON.parse(document.toString()) as Policy;
    });
}
