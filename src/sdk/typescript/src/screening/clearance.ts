// Whose signatures let a deposit be swept (docs/reference/formats.md, "Screening").
import { createPublicKey, verify, X509Certificate } from 'node:crypto';
import type { ScreeningVerdict } from '../api.js';
import { fromHex, sha256, tagged } from '../encoding/bytes.js';
import { WireReader } from '../encoding/wire.js';
import { keyHashOf, verifiesStatement } from '../tls/certificates.js';
import { statementOf } from './verdict.js';

/** The members of a policy that say who clears deposits. Each entry of a list but `reviewers` begins with an identity. */
export interface ClearingPolicy {
    quorum: string | number;
    admins: string[];
    permissions: string[];
    depositScreener?: string;
    reviewers?: string[];
    ownPasskeys?: string[];
}

const assertionTag = tagged('webauthn');
const [flagsAt, presentAndVerified] = [32, 0x05];

/** True where the screener of deposits or a reviewer has cleared a sheet, or the quorum has released it. */
export function isCleared(policy: ClearingPolicy, sheet: string, verdicts: ScreeningVerdict[]): boolean {
    const clearers = [policy.depositScreener ?? [], policy.reviewers ?? []].flat().map((name) => `vaultgrid://client/${name}`);
    const admins = new Set<string>();
    for (const verdict of verdicts.filter((one) => one.clears)) {
        const signer = new X509Certificate(fromHex(verdict.certificate));
        const statement = statementOf(sheet, verdict);
        const signature = fromHex(verdict.signature);
        const isSigned = verifiesStatement(signer, statement, signature);
        if (isSigned && holdersOf(signer, policy.permissions).some((client) => clearers.includes(client))) return true;
        const [admin] = holdersOf(signer, policy.admins);
        if (admin && (isSigned || policy.ownPasskeys?.some((passkey) => isAsserted(passkey, admin, statement, signature))))
            admins.add(admin);
    }
    return admins.size >= Number(policy.quorum);
}

const holdersOf = (signer: X509Certificate, entries: string[]): string[] =>
    entries.map((entry) => entry.split(' ')).flatMap(([identity, key]) => (key === keyHashOf(signer) ? [identity!] : []));

// A release from a phone: WebAuthn level 3, §7.2.
function isAsserted(passkey: string, admin: string, statement: Buffer, assertion: Buffer): boolean {
    const [identity, origin, spki] = passkey.split(' ');
    if (identity !== admin || !assertion.subarray(0, assertionTag.length).equals(assertionTag)) return false;
    const reader = new WireReader(assertion.subarray(assertionTag.length));
    const [data, client, signature] = [reader.bytes(), reader.bytes(), reader.bytes()];
    const key = createPublicKey({ key: fromHex(spki!), format: 'der', type: 'spki' });
    if (!verify('sha256', Buffer.concat([data, sha256(client)]), key, signature)) return false;
    const said = JSON.parse(new TextDecoder().decode(client)) as Record<string, unknown>;
    return (
        data.subarray(0, flagsAt).equals(sha256(Buffer.from(new URL(origin!).hostname))) &&
        (data[flagsAt]! & presentAndVerified) === presentAndVerified &&
        said.type === 'webauthn.get' &&
        said.challenge === statement.toString('base64url') &&
        said.origin === origin &&
        !said.crossOrigin &&
        !said.topOrigin
    );
}
