// The desk's first page: what needs somebody, the balances, and then how the grid is doing.
import { clustersOf, get, optional } from '../api.js';
import { askChecks, checkNeeds } from '../needs/checks.js';
import { askExpiries, expiryNeeds, gridNeeds } from '../needs/grid.js';
import { askSafety, keyNeeds } from '../needs/keys.js';
import { askLimits, limitNeeds } from '../needs/limits.js';
import { needList } from '../needs/list.js';
import { askOpenRequests, requestNeeds } from '../needs/requests.js';
import { askAccounts, blockedPayments, walletNeeds } from '../needs/wallet.js';
import { askWebhooks, webhookNeeds } from '../needs/webhooks.js';
import { stateOf } from '../requests/readings.js';
import { timeline } from '../ui/charts.js';
import { h } from '../ui/dom.js';
import { aside, badge, card, columns, heading, link, linkButton, notice, row, spread, toneOf } from '../ui/layout.js';
import { later } from '../ui/live.js';
import { right, table } from '../ui/table.js';
import { count, said, sentence } from '../ui/text.js';
import { canPayFrom, chainNames, listAccounts, withBalances } from '../wallet/accounts.js';
import { balanceTiles, isIncomplete, totals } from '../wallet/balances.js';
import { phaseOf } from '../words.js';

const RECENT = 200;
const NEEDS_EVERY_MS = 10_000;
const OTHERS_EVERY_MS = 20_000;

async function askGrid() {
  const grid = await get('/v1/grid');
  return { grid, clusters: await clustersOf(grid) };
}

const unknown = (what, problem) => ({ tone: 'warn', icon: 'alert', title: `No news of ${what}`, about: sentence(problem.message) });

async function askGridNeeds() {
  const { grid, clusters } = await askGrid();
  return gridNeeds(grid, clusters.flatMap(cluster => cluster.nodes));
}

// A source that fails becomes one entry, and hides no other.
async function askNeeds(caller) {
  const wallet = askAccounts();
  const blocked = wallet.then(blockedPayments, () => []);
  const sources = {
    'the grid': askGridNeeds(),
    'the checks': askChecks().then(checkNeeds),
    'what expires': askExpiries().then(expiryNeeds),
    requests: askOpenRequests(caller).then(async open => requestNeeds(open, await blocked)),
    'the wallet': wallet.then(walletNeeds),
    keys: askSafety({ cached: true }).then(keyNeeds),
    totals: askLimits().then(limitNeeds),
    webhooks: askWebhooks().then(webhookNeeds),
  };
  const asked = Object.entries(sources).map(([what, needs]) => needs.catch(problem => unknown(what, problem)));
  return (await Promise.all(asked)).flat();
}

function drawBalances({ items: accounts, next }, chainName) {
  const lacking = accounts.filter(isIncomplete).map(account => account.name);
  return [
    balanceTiles(totals(accounts, chainName)),
    lacking.length > 0 &&
      notice('warn', 'These sums are too low: the blockchain nodes don’t tell all balances of ', said(lacking.join(', ')), '.'),
    next && aside(`These are the sums of the first ${count(accounts.length, 'account')}.`),
  ];
}

async function balancesCard(rights, live) {
  const [first, chainName] = await Promise.all([listAccounts(), chainNames()]);
  if (first.items.length === 0) return null;
  const paying = first.items.filter(account => canPayFrom(account, rights));
  const actions = row(
    link('wallet', 'All accounts'),
    paying.length === 1 && linkButton(`pay/${paying[0].name}`, 'Pay', 'primary'),
  );
  const balances = live(
    async () => withBalances(await listAccounts()),
    page => drawBalances(page, chainName),
    OTHERS_EVERY_MS,
  );
  return h('section', { class: 'card' }, spread(h('h2', {}, 'Balances'), actions), later(balances));
}

const askActivity = () => Promise.all([askGrid(), optional(get('/v1/requests', { limit: RECENT }))]);

function drawActivity([{ clusters }, recent]) {
  const events = (recent?.items ?? []).map(request => ({ at: request.filed, state: stateOf(request) }));
  const nodeBadge = node => badge(`${node.node} ${phaseOf(node)}`, toneOf(phaseOf(node)));
  return columns(
    card('Recent requests', timeline('Requests', events)),
    card(
      'Clusters',
      table('Clusters', clusters, {
        Cluster: ({ cluster, assignment }) => [
          link(`clusters/${cluster}`, `Cluster\u00a0${cluster}`),
          assignment && aside(said(assignment.customer)),
        ],
        Nodes: cluster => row(cluster.nodes.map(nodeBadge)),
        Keys: right(cluster => cluster.keys),
      }),
    ),
  );
}

export default async function ({ caller, rights, live }) {
  const needs = later(live(() => askNeeds(caller), needList, NEEDS_EVERY_MS));
  const activity = later(live(askActivity, drawActivity, OTHERS_EVERY_MS));
  return [
    heading('Overview'),
    card('What needs you', needs),
    await balancesCard(rights, live).catch(problem => notice('warn', problem.message)),
    activity,
  ];
}
