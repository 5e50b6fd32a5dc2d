import { get, search } from '../api.js';
import { capital, card, heading, pager, tabs } from '../parts.js';
import { described, requestTable } from '../readings.js';

export default async function ({ query, live }) {
  const { state, cluster, after } = Object.fromEntries(query);
  async function ask() {
    const page = await get('/v1/requests', { state, cluster, after, limit: 25 });
    return { ...page, items: await described(page.items) };
  }
  return [
    heading('Requests', 'Everything that was asked of the grid, newest first.'),
    tabs('State', [undefined, 'open', 'done', 'refused', 'expired'].map(each => [capital(each ?? 'all'), `requests${search({ state: each, cluster })}`, each === state])),
    card(cluster ? `History of cluster ${cluster}` : 'History',
      await live(ask, page => [requestTable('Requests', page.items, 'No such requests here.'), pager('requests', query, page.next)])),
  ];
}
