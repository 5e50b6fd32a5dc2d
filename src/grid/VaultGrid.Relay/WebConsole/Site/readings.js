// Requests in plain words, as the relay reads them from their bytes.
import { get, optional } from './api.js';
import { aside, badge, capital, link, sentence, table, time, who } from './parts.js';

const EFFECTS = ['transfer', 'allowance', 'revocation', 'delegation', 'ownership', 'deployment', 'message', 'call'];
const KEPT = 500, HEADLINE = 200;
const headlines = new Map();

export const read = id => get(`/console/api/requests/${id}`);
export const isEffect = line => EFFECTS.includes(line.label);
export const isTotal = line => line.label === 'total';
export const titleOf = action => action === 'sign' ? 'Signature' : capital(action.replaceAll('-', ' '));

async function headlineOf(id) {
  const reading = await optional(read(id));
  if (!reading) return {};
  const [first, ...more] = reading.lines.filter(reading.lines.some(isTotal) ? isTotal : isEffect).map(({ value }) => value.length > HEADLINE ? `${value.slice(0, HEADLINE)}…` : value);
  return { effect: more.length > 0 ? `${first}, and ${more.length} more` : first, purpose: reading.purpose, warns: reading.lines.some(line => line.isWarning) };
}

/** The requests of a listing, each with its first effect and its purpose. */
export function described(requests) {
  if (headlines.size > KEPT) headlines.clear();
  return Promise.all(requests.map(async request => {
    const headline = headlines.get(request.hash) ?? await headlineOf(request.requestId);
    headlines.set(request.hash, headline);
    return { ...request, ...headline };
  }));
}

export const requestTable = (label, requests, empty) => table(label, requests, {
  Request: request => [link(`request/${request.requestId}`, sentence(request.effect ?? titleOf(request.action))), request.purpose && aside(`“${request.purpose}”`)],
  State: request => [badge(request.state), ' ', request.warns && request.state === 'open' && badge('warning', 'warn')],
  Approvals: request => request.approvals,
  Cluster: request => request.clusters?.join(', ') ?? request.cluster,
  Filed: request => [time(request.filed), aside(who(request.caller))],
}, empty);
