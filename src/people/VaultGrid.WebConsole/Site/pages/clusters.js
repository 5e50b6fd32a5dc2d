import { clustersOf, get } from '../api.js';
import { askExpiries, EXPIRY_TONES, expiryName } from '../needs/grid.js';
import { hash } from '../ui/copy.js';
import { h } from '../ui/dom.js';
import { badge, card, heading, link, notice, row } from '../ui/layout.js';
import { right, table } from '../ui/table.js';
import { said, who } from '../ui/text.js';
import { time } from '../ui/time.js';
import { phaseOf } from '../words.js';

const alarmNotice = (node, alarm) =>
  notice(
    'bad',
    `Node ${node.node} raised an alarm: what ${alarm.nodes.join(', ')} sent failed its checks, for key `,
    hash(alarm.key),
  );

const clusterCard = ({ cluster, nodes, assignment }, rights) =>
  card(
    [`Cluster ${cluster} `, assignment?.customer && badge(assignment.customer)],
    nodes.map(node => node.alarms?.map(alarm => alarmNotice(node, alarm))),
    table(`Nodes of cluster ${cluster}`, nodes, {
      Node: node => h('strong', {}, `Node\u00a0${node.node}`),
      Phase: node => badge(phaseOf(node)),
      Adapter: node => node.adapter,
      Software: node => node.softwareVersion?.split('+')[0],
      Keys: right(node => node.keys?.length),
      'Device key': node => hash(node.deviceKey),
      'Last seen': node => time(node.lastSeen),
    }),
    row(
      link(`requests?cluster=${cluster}`, 'Requests'),
      rights.has('audit', { clusters: [cluster] }) && link(`audit/${cluster}`, 'Audit log'),
    ),
  );

const SITE_TONES = { reachable: 'good', unreachable: 'bad', unknown: 'plain' };

const sitesCard = sites =>
  card(
    'Other sites',
    table('Other sites', sites, {
      Site: site => h('strong', {}, site.name),
      Clusters: site => site.clusters.join(', '),
      State: site => badge(site.state, SITE_TONES[site.state]),
      Problem: site => site.problem && said(site.problem),
    }),
  );

const NEXT_SHOWN = 10;

const expiriesCard = expiries =>
  card(
    'What expires next',
    table(
      'What expires next',
      expiries.filter((expiry, place) => place < NEXT_SHOWN || expiry.stage !== 'later'),
      {
        Whose: expiry => h('strong', {}, said(who(expiry.owner))),
        What: expiry => said(expiryName(expiry)),
        Expires: expiry => time(expiry.expires),
        Stage: expiry => badge(expiry.stage, EXPIRY_TONES[expiry.stage]),
        'To do': expiry => expiry.stage !== 'later' && said(expiry.remedy),
      },
    ),
  );

async function askAll() {
  const [grid, expiries] = await Promise.all([get('/v1/grid'), askExpiries()]);
  return { clusters: await clustersOf(grid), sites: grid.sites, expiries };
}

export default async function ({ args: [chosen], rights, live }) {
  const ask = async () => (chosen ? { clusters: [await get(`/v1/clusters/${chosen}`)] } : askAll());
  const draw = ({ clusters, sites, expiries }) => [
    clusters.map(cluster => clusterCard(cluster, rights)),
    sites && sitesCard(sites),
    expiries?.length > 0 && expiriesCard(expiries),
  ];
  return [
    heading(
      'Clusters',
      'Each node is an enclave. Members serve. A detached node does not answer; a suspended one doubts its store.',
    ),
    await live(ask, draw),
  ];
}
