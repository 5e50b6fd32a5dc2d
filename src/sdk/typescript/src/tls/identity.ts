import { createPrivateKey, type KeyObject, X509Certificate } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import { malformed, VaultGridError } from '../errors.js';

/** Who this client is, in TLS and in its own calls. */
export interface Identity {
    certificate: X509Certificate;
    key: KeyObject;
    /** The files' contents, as TLS takes them. */
    tls: { cert: Buffer; key: Buffer; passphrase?: string };
}

export async function openIdentity(certificateFile: string, keyFile: string, passphraseFile?: string): Promise<Identity> {
    const passphrase = passphraseFile ? (await readFile(passphraseFile, 'utf8')).replace(/\r?\n$/, '') : undefined;
    const tls = { cert: await readFile(certificateFile), key: await readFile(keyFile), passphrase };
    let identity;
    try {
        identity = {
            certificate: new X509Certificate(tls.cert),
            key: createPrivateKey({ key: tls.key, passphrase: passphrase ?? '' }),
            tls,
        };
    } catch {
        throw malformed(`expected a certificate in ${certificateFile} and a private key in ${keyFile}, in PEM, with the key's passphrase`);
    }
    if (!identity.certificate.checkPrivateKey(identity.key))
        throw new VaultGridError('certificate.key', `${keyFile} is not the key of ${certificateFile}`);
    return identity;
}

/** The name that rules know a client by: `payouts` for `vaultgrid://client/payouts`. */
export const nameOf = ({ certificate }: Identity): string =>
    /URI:vaultgrid:\/\/(?:[^/]+\/)?client\/([^,]+)/.exec(certificate.subjectAltName ?? '')?.[1] ?? '';
