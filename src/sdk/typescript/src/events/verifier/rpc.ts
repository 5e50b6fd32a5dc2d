import { readFile } from 'node:fs/promises';

/** The backend's node fails. It ends a check at any depth, which is then `pending`. */
export class Unanswered extends Error {
    constructor(
        message: string,
        /** True where the node answered with an error of JSON-RPC. */
        readonly isRefusal = false,
    ) {
        super(message);
    }
}

/** JSON-RPC to one node. No message shows its URL, which may hold a password or an API key. */
export class Rpc {
    private readonly url: URL;
    private readonly login: string | undefined;

    constructor(
        url: string | URL,
        private readonly credentialsFile: string | undefined,
        private readonly timeout: number,
    ) {
        this.url = new URL(url);
        if (this.url.username || this.url.password) this.login = decodeURIComponent(`${this.url.username}:${this.url.password}`);
        this.url.username = this.url.password = '';
    }

    /** A result of null is a failure too: every question here is about something that the node must have. */
    async call<T>(method: string, ...params: unknown[]): Promise<T> {
        const { result, error } = await this.post(JSON.stringify({ jsonrpc: '2.0', id: 1, method, params })).catch((cause: Error) => {
            throw new Unanswered(`${method} failed (${cause instanceof Unanswered ? cause.message : cause.name})`);
        });
        if (error) throw new Unanswered(`${method} was refused (${error.message})`, true);
        if (result === null || result === undefined) throw new Unanswered(`${method} found nothing`);
        return result as T;
    }

    private async post(body: string): Promise<{ result?: unknown; error?: { message: string } | null }> {
        // Bitcoin Core writes a new cookie at each start.
        const secret = this.credentialsFile ? (await readFile(this.credentialsFile, 'utf8')).trim() : this.login;
        const authorization = secret && (secret.includes(':') ? `Basic ${Buffer.from(secret).toString('base64')}` : `Bearer ${secret}`);
        const headers = { 'content-type': 'application/json', ...(authorization && { authorization }) };
        const signal = AbortSignal.timeout(this.timeout);
        const answer = await fetch(this.url, { method: 'POST', headers, body, redirect: 'error', signal });
        const json = await answer.json().catch(() => undefined);
        if (typeof json !== 'object' || json === null) throw new Unanswered(`HTTP ${answer.status}`);
        return json;
    }
}
