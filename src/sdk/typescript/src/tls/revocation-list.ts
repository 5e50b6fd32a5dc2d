import { constants, verify, type X509Certificate } from 'node:crypto';
import { toBigInt } from '../encoding/bytes.js';
import { extension, members, time, values } from '../encoding/der.js';

const sequence = 0x30;
const crlNumber = '2.5.29.20';
const schemes = ['sha256', 'sha384', 'sha512'].flatMap((hash) =>
    [constants.RSA_PKCS1_PADDING, constants.RSA_PKCS1_PSS_PADDING].map((padding) => ({ hash, padding })),
);

/** A CRL of RFC 5280. */
export class RevocationList {
    readonly number: bigint;
    readonly nextUpdate: number;
    private readonly signed: Buffer;
    private readonly signature: Buffer;
    private readonly issuer: Buffer;
    private readonly serials: Set<bigint>;

    constructor(der: Buffer) {
        const [body, , signature] = members(values(der)[0]!);
        const [, , issuer, , nextUpdate, ...rest] = members(body!);
        const entries = rest[0]!.tag === sequence ? members(rest[0]!) : [];
        this.number = toBigInt(extension(rest.at(-1)!, crlNumber).content);
        this.nextUpdate = time(nextUpdate!);
        this.signed = body!.whole;
        this.signature = signature!.content.subarray(1);
        this.issuer = issuer!.whole;
        this.serials = new Set(entries.map((entry) => toBigInt(members(entry)[0]!.content)));
    }

    isSignedBy(authority: X509Certificate): boolean {
        const subject = members(values(authority.raw)[0]!, 0)[5]!;
        const key = authority.publicKey;
        return (
            subject.whole.equals(this.issuer) &&
            schemes.some(({ hash, padding }) => verify(hash, this.signed, { key, padding }, this.signature))
        );
    }

    revokes(certificate: X509Certificate): boolean {
        return this.serials.has(BigInt(`0x${certificate.serialNumber}`));
    }
}
