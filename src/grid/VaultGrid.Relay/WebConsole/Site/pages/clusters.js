import { clustersOf, get } from '../api.js';
import { badge, card, hash, heading, link, notice, row, table, time } from '../parts.js';

const clusterCard = ({ cluster, nodes, assignment }) => card([`Cluster ${cluster} `, assignment?.customer && badge(assignment.customer)],
  nodes.map(node => node.alarms?.map(alarm => notice('bad', `Node ${node.node} raised an alarm: what ${alarm.nodes.join(', ')} sent failed its checks, for key `, hash(alarm.key)))),
  table(`Nodes of cluster ${cluster}`, nodes, {
    Node: node => node.node,
    Phase: node => badge(node.phase),
    Adapter: node => node.adapter,
    Version: node => node.softwareVersion?.split('+')[0],
    Keys: node => node.keys?.length,
    'Device key': node => hash(node.deviceKey),
    'Last seen': node => time(node.lastSeen),
  }),
  row(link(`requests?cluster=${cluster}`, 'Requests'), link(`audit/${cluster}`, 'Audit log')));

export default async ({ args: [cluster], live }) => [
  heading('Clusters', 'Each node is an enclave. Members serve; a detached node does not answer.'),
  await live(async () => cluster ? [await get(`/v1/clusters/${cluster}`)] : clustersOf(await get('/v1/grid')), clusters => clusters.map(clusterCard)),
];
