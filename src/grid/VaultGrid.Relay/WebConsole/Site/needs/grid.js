// What is wrong with the grid itself.
import { badge } from '../ui/layout.js';
import { DAY, msUntil, relative } from '../ui/time.js';

const LISTS_SOON_MS = 2 * DAY;

function nodeNeed(nodes, title) {
  const about = nodes.map(node => `Node ${node.node}`).join(', ');
  return nodes.length > 0 && { tone: 'bad', icon: 'node', path: 'clusters', title, about };
}

function siteNeed(sites = []) {
  const away = sites.filter(site => site.state === 'unreachable');
  const about = away.map(site => site.name).join(', ');
  return away.length > 0 && { tone: 'bad', icon: 'node', path: 'clusters', title: 'Sites that do not answer', about };
}

function listNeed(nodes) {
  const [due] = nodes
    .flatMap(node => node.revocationLists ?? [])
    .map(list => list.nextUpdate)
    .sort();
  if (!due || msUntil(due) > LISTS_SOON_MS) return null;
  const isPast = msUntil(due) < 0;
  const tone = isPast ? 'bad' : 'warn';
  return {
    tone,
    icon: 'clock',
    path: 'clusters',
    title: 'Publish new revocation lists',
    about: 'Enclaves use no key once a list has expired.',
    badges: badge([isPast ? 'expired ' : 'expires ', relative(due)], tone),
  };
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
  listNeed(nodes),
  grid.rights === 'open' && OPEN_GRID,
];
