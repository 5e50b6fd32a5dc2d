import { X509Certificate } from 'node:crypto';
import type { IncomingMessage } from 'node:http';
import { Agent, request } from 'node:https';
import { isIP } from 'node:net';
import { VaultGridError } from '../errors.js';
import type { Authorities } from './authorities.js';
import { relayPath } from './certificates.js';
import type { Identity } from './identity.js';

const answerLimit = 16 << 20;

export interface Answer {
    status: number;
    retryAfter?: string;
    body: string;
}

/** Connections to a relay over mutual TLS 1.3. Its certificate counts by VaultGrid's rules, never by the machine's trust store. */
export class Relay {
    private readonly agent: Agent;

    constructor(
        private readonly address: URL,
        identity: Identity,
        authorities: Authorities,
        overdue: 'refused' | 'tolerated',
    ) {
        this.agent = new Agent({
            ...identity.tls,
            ca: authorities.roots.map((root) => root.toString()),
            minVersion: 'TLSv1.3',
            rejectUnauthorized: true,
            keepAlive: overdue === 'refused',
            // A relay cuts a caller's connections beyond 256, also one that brings a payment's signature. Further calls wait here.
            maxSockets: 128,
            // A resumed session would skip the check below.
            maxCachedSessions: 0,
            checkServerIdentity: (host, peer) => {
                try {
                    const certificate = new X509Certificate(peer.raw);
                    return authorities.fault(certificate, relayPath, overdue) ?? hostFault(certificate, host);
                } catch {
                    return new VaultGridError('certificate.malformed', "the relay's certificate is none of VaultGrid's");
                }
            },
        });
    }

    async send(method: string, target: string, body: string | undefined, signal: AbortSignal): Promise<Answer> {
        const headers = body === undefined ? {} : { 'content-type': 'application/json' };
        const response = await new Promise<IncomingMessage>((resolve, reject) => {
            request(new URL(target, this.address), { method, headers, signal, agent: this.agent }, resolve).on('error', reject).end(body);
        });
        const chunks: Buffer[] = [];
        let length = 0;
        for await (const chunk of response as AsyncIterable<Buffer>) {
            length += chunk.length;
            if (length > answerLimit) throw new VaultGridError('input.too-large', `the answer is larger than ${answerLimit} bytes`);
            chunks.push(chunk);
        }
        return { status: response.statusCode!, retryAfter: response.headers['retry-after'], body: Buffer.concat(chunks).toString() };
    }

    /** Closes the idle connections, and the others when their calls end. */
    retire(): void {
        this.agent.maxFreeSockets = 0;
        for (const socket of Object.values(this.agent.freeSockets).flat()) socket?.destroy();
    }

    close(): void {
        this.agent.destroy();
    }
}

function hostFault(certificate: X509Certificate, host: string): VaultGridError | undefined {
    const named = isIP(host) ? certificate.checkIP(host) : certificate.checkHost(host, { subject: 'never', wildcards: false });
    return named ? undefined : new VaultGridError('certificate.untrusted', `the relay's certificate doesn't name the host '${host}'`);
}
