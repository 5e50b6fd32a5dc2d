// The grid that ConsoleTests has set up, as its people reach it outside the browser.
import { execFileSync, spawn } from 'node:child_process';
import { createHash, sign, X509Certificate } from 'node:crypto';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';

const [directory, port, local] = process.argv.slice(2);
const program = fileURLToPath(new URL('../../bin/vaultgrid', import.meta.url));
process.chdir(directory);

export const PATIENCE = 90_000;
export const origin = `https://localhost:${port}`;
export const localConsole = new URL(local);
export const hex = bytes => `0x${bytes.toString('hex')}`;

const env = {
  ...process.env, VAULTGRID_GRID: `https://127.0.0.1:${port}`, VAULTGRID_AUTHORITIES: 'authorities.pem',
  VAULTGRID_CLIENT_CERT: 'client.pem', VAULTGRID_CLIENT_KEY: 'client.key', VAULTGRID_PASSPHRASE_FILE: 'passphrase',
};

export const shell = line => execFileSync('sh', ['-ec', `vaultgrid() { "$0" "$@"; }; ${line}`, program], { env, encoding: 'utf8', stdio: 'pipe', timeout: PATIENCE });

/** Does some work while a command serves, from its first output on. */
export async function serving(line, work) {
  const service = spawn(program, line.trim().split(' '), { env, stdio: ['ignore', 'pipe', 'inherit'] });
  try {
    await once(service.stdout, 'data', { signal: AbortSignal.timeout(PATIENCE) });
    await work();
  } finally {
    service.kill();
  }
}

/** The answer or the problem; POST where there is a body. */
export async function rest(path, body) {
  const headers = { Authorization: `Bearer ${localConsole.hash.split('=')[1]}`, 'Content-Type': 'application/json' };
  const response = await fetch(new URL(path, localConsole), { method: body ? 'POST' : 'GET', headers, body: JSON.stringify(body), signal: AbortSignal.timeout(PATIENCE) });
  return response.json();
}

/** An administrator's approval by their own key. */
export function approval(number, request) {
  const statement = Buffer.concat([Buffer.from('VaultGrid/v1/approve\0'), createHash('sha256').update(request).digest()]);
  const key = { key: readFileSync(`admin-${number}.key`), passphrase: readFileSync('passphrase', 'utf8').trim() };
  return { certificate: hex(new X509Certificate(readFileSync(`admin-${number}.pem`)).raw), signature: hex(sign('sha256', statement, key)) };
}
