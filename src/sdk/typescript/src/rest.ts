import { setTimeout as sleep } from 'node:timers/promises';
import type { AuthorityFile, ProblemDetails } from './api.js';
import { malformed, VaultGridError } from './errors.js';
import type { Authorities } from './tls/authorities.js';
import type { Identity } from './tls/identity.js';
import { type Answer, Relay } from './tls/relay.js';

const refreshEvery = 5 * 60_000;
const firstPause = 200;
const longestPause = 10_000;

export type Query = Record<string, string | number | undefined>;

/** A path below `/v1`. Its ids are checked, since other characters could lead to another resource. */
export function route(parts: TemplateStringsArray, ...ids: string[]): string {
    const stray = ids.find((id) => typeof id !== 'string' || !/^[A-Za-z0-9][\w-]*$/.test(id));
    if (stray !== undefined) throw malformed(`'${stray}' is no id: expected letters, digits, hyphens and underscores`);
    return String.raw(parts, ...ids);
}

/** The REST interface (docs/reference/rest.md). Calls are repeated while the grid is busy or away, so each must be idempotent. */
export class Rest {
    private relay: Relay;
    private refreshed?: { at: number; done: Promise<void> };

    constructor(
        private readonly address: URL,
        private readonly identity: Identity,
        private readonly authorities: Authorities,
        private readonly limits: { timeout: number; retries: number },
    ) {
        this.relay = new Relay(address, identity, authorities, 'refused');
    }

    get<T>(path: string, query: Query = {}, signal?: AbortSignal): Promise<T> {
        const given = Object.entries(query).filter(([, value]) => value !== undefined);
        const search = given.map(([name, value]) => `${name}=${encodeURIComponent(value!)}`).join('&');
        return this.call('GET', search ? `${path}?${search}` : path, undefined, signal);
    }

    post<T>(path: string, body: object): Promise<T> {
        return this.call('POST', path, JSON.stringify(body));
    }

    /** Takes the grid's newer CAs and revocation lists, also from a relay whose own lists have run out. */
    async refresh(): Promise<void> {
        const tolerant = new Relay(this.address, this.identity, this.authorities, 'tolerated');
        try {
            const answer = await tolerant.send('GET', '/v1/authorities', undefined, AbortSignal.timeout(this.limits.timeout));
            this.authorities.take((JSON.parse(answer.body) as AuthorityFile).pem);
        } catch {
            // The known lists count until they are overdue, and then each call says so.
        }
    }

    close(): void {
        this.relay.close();
    }

    private async call<T>(method: string, path: string, body?: string, signal?: AbortSignal): Promise<T> {
        await this.keepFresh();
        for (let tried = 0; ; tried++) {
            const { value, refusal, askedPause = 0 } = await this.attempt<T>(method, `/v1${path}`, body, signal);
            if (!refusal) return value!;
            if (refusal.code === 'revocations.overdue') this.refreshed = undefined;
            if (!refusal.isRetriable || tried >= this.limits.retries || askedPause > longestPause) throw refusal;
            await sleep(askedPause + Math.random() * Math.min(firstPause * 2 ** tried, longestPause), undefined, { signal });
        }
    }

    // New connections are made under the new lists, so that a revoked relay is noticed. The old ones end with their calls.
    private keepFresh(): Promise<void> {
        if (!this.refreshed || Date.now() - this.refreshed.at > refreshEvery) {
            const done = this.refresh().then(() => {
                this.relay.retire();
                this.relay = new Relay(this.address, this.identity, this.authorities, 'refused');
            });
            this.refreshed = { at: Date.now(), done };
        }
        return this.refreshed.done;
    }

    private async attempt<T>(method: string, target: string, body?: string, signal?: AbortSignal): Promise<Attempt<T>> {
        const limit = AbortSignal.timeout(this.limits.timeout);
        try {
            return read(await this.relay.send(method, target, body, signal ? AbortSignal.any([signal, limit]) : limit));
        } catch (error) {
            signal?.throwIfAborted();
            const why = limit.aborted ? `no answer within ${this.limits.timeout} ms` : (error as Error).message;
            return {
                refusal:
                    error instanceof VaultGridError ? error : new VaultGridError('grid.unavailable', `the grid can't be reached: ${why}`),
            };
        }
    }
}

interface Attempt<T> {
    value?: T;
    refusal?: VaultGridError;
    askedPause?: number;
}

// What isn't the grid's JSON, such as a proxy's page, counts as no answer.
function read<T>({ status, retryAfter, body }: Answer): Attempt<T> {
    const json: unknown = JSON.parse(body);
    if (status === 200) return { value: json as T };
    const { code = 'grid.unavailable', detail = `the server answered ${status}`, reason } = json as Partial<ProblemDetails>;
    return { refusal: new VaultGridError(code, detail, reason), askedPause: (Number(retryAfter) || 0) * 1000 };
}
