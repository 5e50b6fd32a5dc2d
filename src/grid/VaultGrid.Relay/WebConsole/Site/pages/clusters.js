import { clustersOf, get } from '../api.js';
import { hash } from '../ui/copy.js';
import { h } from '../ui/dom.js';
import { badge, card, heading, link, notice, row } from '../ui/layout.js';
import { right, table } from '../ui/table.js';
import { said } from '../ui/text.js';
import { time } from '../ui/time.js';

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
      Phase: node => badge(node.phase),
      Adapter: node => node.adapter,
      Version: node => node.softwareVersion?.split('+')[0],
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

async function askAll() {
  const grid = await get('/v1/grid');
  return { clusters: await clustersOf(grid), sites: grid.sites };
}

export default async function ({ args: [chosen], rights, live }) {
  const ask = async () => (chosen ? { clusters: [await get(`/v1/clusters/${chosen}`)] } : askAll());
  const draw = ({ clusters, sites }) => [
    clusters.map(cluster => clusterCard(cluster, rights)),
    sites && sitesCard(sites),
  ];
  return [
    heading('Clusters', 'Each node is an enclave. Members serve; a detached node does not answer.'),
    await live(ask, draw),
  ];
}
