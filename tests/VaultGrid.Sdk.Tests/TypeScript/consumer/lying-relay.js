// A relay with a real relay's certificate, between the package and the grid. Each test says how it lies.
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { Agent, createServer, request } from 'node:https';
import { dirname, join } from 'node:path';
import { text } from 'node:stream/consumers';
import { connect } from '@vaultgrid/client';

const { VAULTGRID_GRID, VAULTGRID_AUTHORITIES, VAULTGRID_PASSPHRASE_FILE } = process.env;
const passphrase = readFileSync(VAULTGRID_PASSPHRASE_FILE, 'utf8').trimEnd();
const ceremony = (file) => readFileSync(join(dirname(VAULTGRID_PASSPHRASE_FILE), file));

export const identityOf = (name) => ({ cert: ceremony(`${name}.pem`), key: ceremony(`${name}.key`), passphrase });

const agent = new Agent({ ...identityOf('client'), ca: readFileSync(VAULTGRID_AUTHORITIES), keepAlive: true });

/** Asks the real grid. */
export async function honestly(method, url, body) {
    const headers = body ? { 'content-type': 'application/json' } : {};
    const [response] = await once(request(VAULTGRID_GRID + url, { method, headers, agent }).end(body && JSON.stringify(body)), 'response');
    return { status: response.statusCode, json: JSON.parse(await text(response)) };
}

/**
 * Answers a wallet behind a relay that lasts as long as the test.
 * @param lies Pairs of a pattern of URLs and a function. It gets `{ url, body }` and a function that asks the grid, and answers JSON.
 */
export async function walletBehind(test, lies, { identity = identityOf('relay'), ...options } = {}) {
    const asked = [];
    const server = createServer(identity, async (incoming, outgoing) => {
        const call = { url: incoming.url, body: JSON.parse((await text(incoming)) || 'null') };
        asked.push(call.url);
        const forward = async (changed) => {
            const { url, body } = { ...call, ...changed };
            const { status, json } = await honestly(incoming.method, url, body);
            outgoing.statusCode = status;
            return json;
        };
        const lie = lies.find(([pattern]) => pattern.test(call.url))?.[1];
        outgoing.end(JSON.stringify(await (lie ? lie(call, forward) : forward())));
    });
    await once(server.listen(0, '127.0.0.1'), 'listening');
    const grid = await connect({ address: `https://127.0.0.1:${server.address().port}`, retries: 0, ...options });
    test.after(() => {
        grid.close();
        server.close();
    });
    return { grid, wallet: grid.wallet, asked };
}
