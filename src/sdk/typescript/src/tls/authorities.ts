import { X509Certificate } from 'node:crypto';
import { sha256, toHex } from '../encoding/bytes.js';
import { failClosed, malformed, VaultGridError } from '../errors.js';
import { keyHashOf, roleOf } from './certificates.js';
import { RevocationList } from './revocation-list.js';

const rootRole = '1';

function blocks(pem: string, label: string): Buffer[] {
    const found = pem.matchAll(new RegExp(`-----BEGIN ${label}-----([^-]*)-----END`, 'g'));
    return [...found].map(([, base64]) => Buffer.from(base64!, 'base64'));
}

const certificatesOf = (pem: string): X509Certificate[] => blocks(pem, 'CERTIFICATE').map((der) => new X509Certificate(der));

const isIssuedBy = (certificate: X509Certificate, issuer: X509Certificate): boolean =>
    certificate.checkIssued(issuer) && certificate.verify(issuer.publicKey);

/** The CAs and revocation lists that this client goes by. It only ever learns, and learns no Root. */
export class Authorities {
    /** Oldest first. */
    readonly roots: X509Certificate[];
    private readonly known: X509Certificate[];
    private readonly lists = new Map<string, RevocationList>();

    /** @param pem A bundle that came by a way you trust. */
    constructor(pem: string) {
        const what = 'the file of the authorities';
        this.roots = failClosed(what, () => certificatesOf(pem).filter((each) => roleOf(each) === rootRole), 'input.malformed');
        if (this.roots.length === 0) throw malformed(`${what} has no Root CA`);
        this.known = [...this.roots];
        failClosed(what, () => this.take(pem), 'input.malformed');
    }

    /** Takes the CAs that known ones issued, and their newer lists. Both prove themselves, whoever brings them. */
    take(pem: string): void {
        for (const offered of certificatesOf(pem)) {
            const isNew = !this.known.some((each) => each.raw.equals(offered.raw));
            if (isNew && offered.ca && this.known.some((issuer) => isIssuedBy(offered, issuer))) this.known.push(offered);
        }
        for (const list of blocks(pem, 'X509 CRL').map((der) => new RevocationList(der))) {
            const issuer = this.known.find((each) => list.isSignedBy(each));
            if (issuer && list.number > (this.listOf(issuer)?.number ?? -1n)) this.lists.set(keyHashOf(issuer), list);
        }
    }

    hasRoot(hash: string): boolean {
        return this.roots.some((root) => toHex(sha256(root.raw)) === hash && !this.hasEnded(root));
    }

    /**
     * Why a certificate doesn't count now, if it doesn't.
     * @param path Its role, and those of the CAs above it.
     */
    fault(certificate: X509Certificate, path: string[], overdue: 'refused' | 'tolerated'): VaultGridError | undefined {
        const name = certificate.subject.replaceAll('\n', ', ');
        const [role, ...above] = path;
        if (roleOf(certificate) !== role) return new VaultGridError('certificate.role', `${name} has another role than is needed`);
        if (!(Date.parse(certificate.validFrom) <= Date.now() && Date.now() <= Date.parse(certificate.validTo)))
            return new VaultGridError('certificate.expired', `${name} is valid from ${certificate.validFrom} to ${certificate.validTo}`);
        const untrusted = new VaultGridError('certificate.untrusted', `${name} has no certificate path to a Root that counts`);
        if (above.length === 0) return this.hasRoot(toHex(sha256(certificate.raw))) ? undefined : untrusted;

        const faults = this.known
            .filter((issuer) => isIssuedBy(certificate, issuer))
            .map((issuer) => this.fault(issuer, above, overdue) ?? this.listFault(certificate, name, issuer, overdue));
        return faults.includes(undefined) ? undefined : (faults[0] ?? untrusted);
    }

    private listFault(certificate: X509Certificate, name: string, issuer: X509Certificate, overdue: string): VaultGridError | undefined {
        const list = this.listOf(issuer);
        if (!list) return new VaultGridError('revocations.missing', `no revocation list of the CA that issued ${name} is known`);
        if (list.revokes(certificate)) return new VaultGridError('certificate.revoked', `${name} is revoked`);
        return overdue === 'tolerated' || Date.now() <= list.nextUpdate
            ? undefined
            : new VaultGridError('revocations.overdue', `list ${list.number} of the CA that issued ${name} is overdue`);
    }

    private listOf(issuer: X509Certificate): RevocationList | undefined {
        return this.lists.get(keyHashOf(issuer));
    }

    // The list of a later Root ends an earlier one.
    private hasEnded(root: X509Certificate): boolean {
        return this.roots.slice(this.roots.indexOf(root) + 1).some((later) => this.listOf(later)?.revokes(root));
    }
}
