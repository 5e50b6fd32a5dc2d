// What is wrong with the grid itself.
import { get, optional } from '../api.js';
import { badge } from '../ui/layout.js';
import { said, who } from '../ui/text.js';
import { relative } from '../ui/time.js';

const OWNERS_SHOWN = 5;

function nodeNeed(nodes, title) {
  const about = nodes.map(node => `Node ${node.node}`).join(', ');
  return nodes.length > 0 && { tone: 'bad', icon: 'node', path: 'clusters', title, about };
}

function siteNeed(sites = []) {
  const away = sites.filter(site => site.state === 'unreachable');
  const about = away.map(site => site.name).join(', ');
  return away.length > 0 && { tone: 'bad', icon: 'node', path: 'clusters', title: 'Sites that do not answer', about };
}

export const EXPIRY_TONES = { later: 'plain', soon: 'warn', urgent: 'bad', expired: 'bad' };
const EXPIRY_NAMES = { list: 'Revocation list', certificate: 'Certificate', 'tee-collateral': 'TEE collateral' };

export const expiryName = expiry => EXPIRY_NAMES[expiry.kind] ?? expiry.kind;

/** The first to expire first. Empty for a caller who sees none. */
export const askExpiries = async () => (await optional(get('/v1/expiries', { limit: 500 })))?.items ?? [];

// One need for all that the same step cures.
export function expiryNeeds(expiries) {
  const due = expiries.filter(expiry => expiry.stage !== 'later');
  const cureOf = expiry => `${expiry.kind} ${expiry.remedy}`;
  return [...new Set(due.map(cureOf))].map(cure => {
    const alike = due.filter(expiry => cureOf(expiry) === cure);
    const [first] = alike;
    const named = alike.map(expiry => who(expiry.owner));
    const more = alike.length > OWNERS_SHOWN ? ` and ${alike.length - OWNERS_SHOWN} more` : '';
    const owners = named.slice(0, OWNERS_SHOWN).join(', ');
    const tone = EXPIRY_TONES[first.stage] ?? 'warn';
    return {
      tone,
      icon: 'clock',
      path: 'clusters',
      title: said(`${expiryName(first)} of ${owners}${more}`),
      about: ['To do: ', said(first.remedy), '.'],
      badges: badge([first.stage === 'expired' ? 'expired ' : 'expires ', relative(first.expires)], tone),
    };
  });
}

const OPEN_GRID = {
  tone: 'warn',
  icon: 'shield',
  path: 'clusters',
  title: 'This grid has no approved rights',
  about: 'Every client may ask for everything.',
};

export const gridNeeds = (grid, nodes) => [
  nodeNeed(
    nodes.filter(node => node.phase === 'detached'),
    'Nodes that do not answer',
  ),
  nodeNeed(
    nodes.filter(node => node.alarms?.length > 0),
    'Nodes that raised an alarm',
  ),
  siteNeed(grid.sites),
  grid.rights === 'open' && OPEN_GRID,
];
