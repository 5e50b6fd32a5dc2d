import { get, post } from '../api.js';
import { bars, tally } from '../ui/charts.js';
import { action } from '../ui/controls.js';
import { command, hash } from '../ui/copy.js';
import { aside, badge, card, columns, facts, failure, heading, notice, pager, tabs } from '../ui/layout.js';
import { right, table } from '../ui/table.js';
import { address, count, said } from '../ui/text.js';
import { exactTime } from '../ui/time.js';

const PAGE = 50;

async function verify(cluster) {
  const { entries, checkpoints, root, findings, unconfirmed } = await post(`/console/api/clusters/${cluster}/verify`);
  return [
    notice(
      findings.length > 0 ? 'warn' : 'good',
      `${count(entries, 'entry', 'entries')} verified, with ${count(checkpoints, 'checkpoint')}. Merkle root: `,
      address(root),
    ),
    findings.map(finding => notice('bad', `The grid could not follow ${finding}`)),
    unconfirmed.length > 0 &&
      notice('warn', `These nodes did not confirm where their log ends: ${unconfirmed.join(', ')}.`),
  ];
}

async function logOf(cluster, query) {
  const log = await get(`/v1/clusters/${cluster}/audit`);
  const end = Number(query.get('after') ?? log.size);
  const start = Math.max(0, end - PAGE);
  const { items } = await get(`/v1/clusters/${cluster}/audit/entries`, {
    after: start,
    limit: Math.max(1, end - start),
  });
  return [
    log.chains.filter(chain => chain.finding).map(chain => notice('bad', `Node ${chain.node}: `, said(chain.finding))),
    columns(
      card(
        'Verification',
        facts({ Entries: log.size.toLocaleString(), 'Merkle root': hash(log.root) }),
        action('Verify the log', () => verify(cluster)),
        aside(
          'The relay checks every entry and signature against ends that the enclaves sign now. To trust no relay, run:',
        ),
        command(`vaultgrid audit verify ${cluster}`),
      ),
      card('Actions on this page', bars(tally(items.map(entry => entry.action)))),
    ),
    card(
      'Entries',
      table('Entries, newest first', items.toReversed(), {
        Action: entry => [entry.action, aside(said(entry.subject))],
        Position: right(entry => entry.position),
        Time: entry => exactTime(entry.time),
        Node: entry => entry.node,
        Outcome: entry => badge(entry.outcome, entry.outcome === 'done' ? 'good' : 'bad'),
        Request: entry => [
          hash(entry.request),
          entry.approvals.length > 0 && aside(count(entry.approvals.length, 'approval')),
        ],
      }),
      pager(`audit/${cluster}`, query, start > 0 && start),
    ),
  ];
}

export default async function ({ args, query, rights }) {
  const seen = (await get('/v1/grid')).clusters.map(({ cluster }) => String(cluster));
  const clusters = seen.filter(cluster => rights.has('audit', { clusters: [cluster] }));
  const chosen = args[0] ?? clusters[0];
  return [
    heading('Audit log', 'What the enclaves did, written and signed by themselves.'),
    tabs(
      'Cluster',
      clusters.map(cluster => [`Cluster ${cluster}`, `audit/${cluster}`, cluster === chosen]),
    ),
    chosen ? await logOf(chosen, query).catch(failure) : aside('You may see no cluster.'),
  ];
}
