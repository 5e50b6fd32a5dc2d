// Calls to the program that served the page.
import { SILENCE } from './host.js';
import { touch } from './phones/passkey.js';

const TIMEOUT_MS = 60_000;
const PAGE = 500;

/** A refusal, with its stable code. */
export class Problem extends Error {
  constructor(code, message, status, needs) {
    super(message);
    Object.assign(this, { code, status, needs });
  }
}

/** Keeps the token of a local console's address, and takes it out of the address bar. */
export function takeToken() {
  const token = /^#token=(\w+)$/.exec(location.hash)?.[1];
  if (!token) return;
  localStorage.setItem('token', token);
  history.replaceState(null, '', '#/');
}

async function call(method, path, body, signed) {
  const token = localStorage.getItem('token');
  const headers = {
    ...(token && { Authorization: `Bearer ${token}` }),
    ...(body && { 'Content-Type': 'application/json' }),
    ...signed,
  };
  let response, answer;
  try {
    response = await fetch(path, {
      method,
      headers,
      body: JSON.stringify(body),
      cache: 'no-store',
      signal: AbortSignal.timeout(TIMEOUT_MS),
    });
    answer = await response.json();
  } catch {
    throw new Problem('grid.unavailable', SILENCE);
  }
  if (answer?.needs === 'touch' && !signed) return call(method, path, body, await touch(answer));
  if (!response.ok) throw new Problem(answer.code, answer.detail, response.status, answer.needs);
  return answer;
}

/** A query string of the members that have a value. */
export function search(query) {
  const text = new URLSearchParams(Object.entries(query).filter(([, value]) => (value ?? '') !== '')).toString();
  return text && `?${text}`;
}

export const get = (path, query = {}) => call('GET', path + search(query));
export const post = (path, body) => call('POST', path, body);

/** The items of a listing, of ten pages at most. */
export async function all(path, query = {}) {
  const items = [];
  for (let pages = 0, after; pages < 10; pages++) {
    const page = await get(path, { ...query, limit: PAGE, after });
    items.push(...page.items);
    after = page.next;
    if (!after) break;
  }
  return items;
}

/** Undefined for what isn't there, or isn't the caller's to see. */
export const optional = asked =>
  asked.catch(problem => {
    if (problem.status !== 403 && problem.status !== 404) throw problem;
  });

/** `{ problem }` in place of an answer, for a part of a page that may fail alone. */
export const orProblem = asked => asked.catch(problem => ({ problem }));

/** The clusters that the caller sees, with their nodes. */
export async function clustersOf(grid) {
  const clusters = await Promise.all(grid.clusters.map(({ cluster }) => optional(get(`/v1/clusters/${cluster}`))));
  return clusters.filter(Boolean);
}
