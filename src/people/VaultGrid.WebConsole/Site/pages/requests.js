// The history of requests.
import { get, search } from '../api.js';
import { isApprover } from '../host.js';
import { hearsayCard } from '../requests/hearsay.js';
import { requestTable } from '../requests/listing.js';
import { withReadings } from '../requests/readings.js';
import { card, heading, pager, tabs } from '../ui/layout.js';
import { capital } from '../ui/text.js';

const STATES = [undefined, 'open', 'done', 'refused', 'expired'];
const ROWS = 25;

export default async function ({ query, live }) {
  const { state, cluster, after } = Object.fromEntries(query);
  const tab = each => [capital(each ?? 'all'), `requests${search({ state: each, cluster })}`, each === state];
  const draw = page => [requestTable(page.items), pager('requests', query, page.next)];
  async function ask() {
    const page = await get('/v1/requests', { state, cluster, after, limit: ROWS });
    return { ...page, items: await withReadings(page.items) };
  }
  if (isApprover) return [heading('Requests'), hearsayCard('Waiting for you', await live(ask, draw))];
  return [
    heading('Requests', 'Everything that was asked of the grid, newest first.'),
    tabs('State', STATES.map(tab)),
    card(cluster ? `History of cluster ${cluster}` : 'History', await live(ask, draw)),
  ];
}
