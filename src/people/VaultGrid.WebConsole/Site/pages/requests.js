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
  const { state, cluster, awaits, after } = Object.fromEntries(query);
  const tab = each => [capital(each ?? 'all'), `requests${search({ state: each, cluster })}`, !awaits && each === state];
  const draw = page => [requestTable(page.items), pager('requests', query, page.next)];
  async function ask() {
    const page = await get('/v1/requests', { state, cluster, awaits, after, limit: ROWS });
    return { ...page, items: await withReadings(page.items) };
  }
  const own = isApprover ? [['Waiting for you', 'requests?awaits=me', Boolean(awaits)]] : [];
  return [
    heading('Requests', `Everything that was asked of ${isApprover ? 'your keys' : 'the grid'}, newest first.`),
    tabs('State', [...STATES.map(tab), ...own]),
    (isApprover ? hearsayCard : card)(cluster ? `History of cluster ${cluster}` : 'History', await live(ask, draw)),
  ];
}
