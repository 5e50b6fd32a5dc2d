// The grid that ConsoleTests has set up, as its people reach it outside the browser.
import assert from 'node:assert/strict';
import { execFileSync, spawn } from 'node:child_process';
import { createHash, sign, X509Certificate } from 'node:crypto';
import { once } from 'node:events';
import { readFileSync, renameSync, writeFileSync } from 'node:fs';
import { createInterface } from 'node:readline';
import { setTimeout } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';

const [directory, port, local, chainUrl, lyingRelay] = process.argv.slice(2);
const program = fileURLToPath(new URL('../../bin/vaultgrid', import.meta.url));
process.chdir(directory);

export const PATIENCE = 90_000;
export const origin = `https://localhost:${port}`;
export const localConsole = new URL(local);
export const hex = bytes => `0x${bytes.toString('hex')}`;

const env = {
  ...process.env,
  VAULTGRID_GRID: `https://127.0.0.1:${port}`,
  VAULTGRID_AUTHORITIES: 'authorities.pem',
  VAULTGRID_CLIENT_CERT: 'client.pem',
  VAULTGRID_CLIENT_KEY: 'client.key',
  VAULTGRID_PASSPHRASE_FILE: 'passphrase',
};

// ConsoleTests has the program running already (WarmProgram.cs).
const vaultgrid = process.env.WARM_FUNCTION ?? 'vaultgrid() { "$0" "$@"; }';

export const shell = line =>
  execFileSync('sh', ['-ec', `${vaultgrid}\n${line}`, program], {
    env,
    encoding: 'utf8',
    stdio: 'pipe',
    timeout: PATIENCE,
  });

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

/** Starts an administrator's own approver behind the lying relay. It has their certificate, and no client's. */
export function startApprover(number) {
  const own = `--admin-cert admin-${number}.pem --admin-key admin-${number}.key --admin-passphrase-file passphrase`;
  return runApprover(`${own} --port 0`, { ...process.env, VAULTGRID_CONTEXT: `admin-${number}/context.json` });
}

/** Starts a host for the phones of two administrators. It has a client's key, and none of theirs. */
export function startPhoneHost(at, address) {
  const files = '--tls-cert phones.pem --tls-key phones.key --for admin-1.pem --for admin-2.pem';
  return runApprover(`--origin ${at} --listen ${address} ${files}`, env);
}

async function runApprover(options, variables) {
  const line = `approver ${options} --grid ${lyingRelay} --grid-authorities authorities.pem --pins pins.json`;
  const service = spawn(program, line.split(' '), { env: variables, stdio: ['ignore', 'pipe', 'inherit'] });
  for await (const printed of createInterface(service.stdout))
    if (printed.startsWith('console:')) return { address: new URL(printed.split(/\s+/)[1]), stop: () => service.kill() };
  assert.fail('the approver has ended');
}

/** From now on, the lying relay puts these members into each request that it is asked for. */
export function lie(members) {
  writeFileSync('lie.new', JSON.stringify(members));
  renameSync('lie.new', 'lie.json');
}

/** A certificate, and its key's signature of a statement. */
export function signedBy(name, statement) {
  const key = { key: readFileSync(`${name}.key`), passphrase: readFileSync('passphrase', 'utf8').trim() };
  return {
    certificate: hex(new X509Certificate(readFileSync(`${name}.pem`)).raw),
    signature: hex(sign('sha256', statement, key)),
  };
}

/** The answer or the problem; POST where a body is given, even null. */
export async function rest(path, body) {
  const headers = { Authorization: `Bearer ${localConsole.hash.split('=')[1]}`, 'Content-Type': 'application/json' };
  const response = await fetch(new URL(path, localConsole), {
    method: body === undefined ? 'GET' : 'POST',
    headers,
    body: body && JSON.stringify(body),
    signal: AbortSignal.timeout(PATIENCE),
  });
  return response.json();
}

/** An administrator's approval by their own key. */
export function approval(number, request) {
  const statement = Buffer.concat([
    Buffer.from('VaultGrid/v1/approve\0'),
    createHash('sha256').update(request).digest(),
  ]);
  return signedBy(`admin-${number}`, statement);
}

/** Files an administrator's approval of a filed request. */
export async function approveAs(number, id) {
  const { request } = await rest(`/v1/requests/${id}`);
  return rest(`/v1/requests/${id}/approvals`, approval(number, Buffer.from(request.slice(2), 'hex')));
}

/** Has the quorum approve the request NAME.json with its document, and the grid carry it out. */
export async function enact(name) {
  const request = readFileSync(`${name}.json`);
  const document = hex(readFileSync(`${name}.document.json`));
  const approvals = [1, 2].map(number => approval(number, request));
  const done = await rest('/v1/requests/execute-approved', { request: hex(request), document, approvals });
  assert.equal(done.state, 'done', done.detail);
  return JSON.parse(request);
}

/** Calls the grid's local chain. */
export async function chain(method, ...params) {
  const body = JSON.stringify({ jsonrpc: '2.0', id: 1, method, params });
  const response = await fetch(chainUrl, { method: 'POST', headers: { 'Content-Type': 'application/json' }, body });
  const { result, error } = await response.json();
  assert.ifError(error);
  return result;
}

/** Asks until the answer will do, and returns that one. */
export async function until(path, isReached) {
  const end = Date.now() + PATIENCE;
  for (;;) {
    const answer = await rest(path);
    if (isReached(answer)) return answer;
    assert.ok(Date.now() < end, `${path} stays ${JSON.stringify(answer)}`);
    await setTimeout(200);
  }
}
