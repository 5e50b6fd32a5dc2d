import { constants, type KeyObject, sign, verify, type X509Certificate } from 'node:crypto';
import { sha256, toHex } from '../encoding/bytes.js';
import { extension, members, oid, values } from '../encoding/der.js';

const roles = '2.25.289823953318026556022781239105041513180.1.';
const certificatePolicies = '2.5.29.32';

/** The roles from a certificate up to the Root, by their OIDs' last arcs (docs/reference/formats.md, "Certificates"). */
export const relayPath = ['9', '4', '1'];
export const devicePath = (cluster: string): string[] => [`11.${cluster}`, `6.${cluster}`, '5', '1'];

export function roleOf(certificate: X509Certificate): string | undefined {
    const extensions = members(values(certificate.raw)[0]!, 0).at(-1)!;
    const policy = oid(members(extension(extensions, certificatePolicies), 0)[0]!);
    return policy.startsWith(roles) ? policy.slice(roles.length) : undefined;
}

/** The hash by which policies and membership records name a certificate's key. */
export const keyHashOf = (certificate: X509Certificate): string =>
    toHex(sha256(certificate.publicKey.export({ type: 'spki', format: 'der' })));

// ECDSA P-256 in DER, or RSA-PSS; both with SHA-256. An EC key ignores padding and salt.
export const signStatement = (key: KeyObject, statement: Buffer): Buffer =>
    sign('sha256', statement, { key, padding: constants.RSA_PKCS1_PSS_PADDING, saltLength: 32 });

export const verifiesStatement = (signer: X509Certificate, statement: Buffer, signature: Buffer): boolean =>
    verify(
        'sha256',
        statement,
        { key: signer.publicKey, padding: constants.RSA_PKCS1_PSS_PADDING, saltLength: constants.RSA_PSS_SALTLEN_AUTO },
        signature,
    );
