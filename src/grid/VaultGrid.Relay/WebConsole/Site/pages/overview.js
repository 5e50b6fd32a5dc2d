import { clustersOf, get, optional } from '../api.js';
import { timeline } from '../charts.js';
import { h } from '../dom.js';
import { aside, badge, card, columns, count, heading, link, notice, row, table, time, toneOf } from '../parts.js';
import { described, requestTable } from '../readings.js';

const RECENT = 200, WAITING_SHOWN = 8;
const SOON_MS = 2 * 24 * 3600_000;

async function ask() {
  const requests = async state => await optional(get('/v1/requests', { state, limit: RECENT })) ?? { items: [] };
  const grid = await get('/v1/grid');
  const [clusters, recent, open] = await Promise.all([clustersOf(grid), requests(), requests('open')]);
  return { grid, clusters, recent: recent.items, open: `${open.items.length}${open.next ? '+' : ''}`, waiting: await described(open.items.slice(0, WAITING_SHOWN)) };
}

const figure = (path, label, value, about) => h('a', { class: 'card figure', href: `#/${path}` }, label, h('strong', {}, value), aside(about));

function troubles(grid, nodes) {
  const named = (some, what) => some.length > 0 && notice('bad', `${what}: ${some.map(node => node.node).join(', ')}. `, link('clusters', 'See the clusters'));
  const [due] = nodes.flatMap(node => node.revocationLists ?? []).map(list => list.nextUpdate).sort();
  return [
    named(nodes.filter(node => node.phase === 'detached'), 'Nodes that do not answer'),
    named(nodes.filter(node => node.alarms?.length > 0), 'Nodes that raised an alarm'),
    Date.parse(due) - Date.now() < SOON_MS && notice('warn', 'A revocation list is good until ', time(due), '. Enclaves use no key after that: publish new lists.'),
    grid.rights === 'open' && notice('warn', 'This grid has no approved rights: every client may ask for everything.'),
  ];
}

function draw({ grid, clusters, recent, open, waiting }) {
  const nodes = clusters.flatMap(cluster => cluster.nodes);
  const sum = member => grid.clusters.reduce((total, cluster) => total + cluster[member], 0);
  return [
    troubles(grid, nodes),
    h('div', { class: 'figures' },
      figure('requests?state=open', 'Open requests', open, 'not carried out yet'),
      figure('clusters', 'Nodes serving', `${sum('serving')} of ${sum('nodes')}`, `in ${count(grid.clusters.length, 'cluster')}`),
      figure('keys', 'Keys', new Set(nodes.flatMap(node => node.keys ?? []).map(key => key.key)).size, 'held in enclaves'),
      figure('requests?state=refused', 'Refused', recent.filter(request => request.state === 'refused').length, `of the last ${count(recent.length, 'request')}`)),
    card('Open requests', requestTable('Open requests', waiting, 'Nothing waits for approval.')),
    columns(
      card('Recent requests', timeline('Requests', recent.map(({ filed, state }) => ({ at: filed, state })))),
      card('Clusters', table('Clusters', clusters, {
        Cluster: cluster => [link(`clusters/${cluster.cluster}`, `Cluster ${cluster.cluster}`), aside(cluster.assignment?.customer)],
        Nodes: cluster => row(cluster.nodes.map(({ node, phase }) => badge(`node ${node}: ${phase}`, toneOf(phase)))),
        Keys: cluster => cluster.keys,
      }))),
  ];
}

export default async ({ live }) => [heading('Overview', 'What needs you, and how the grid is doing.'), await live(ask, draw)];
