// In the approver: a reviewer's keys, and the cases of one key.
import { get, search } from '../api.js';
import { keyPath } from '../approver/forms.js';
import { nounOf, openCase } from '../cases/dialog.js';
import { hearsay, hearsayCard, legend } from '../requests/hearsay.js';
import { action, button, field, form, input } from '../ui/controls.js';
import { download, h } from '../ui/dom.js';
import { aside, card, heading, link, pager, spread, tabs } from '../ui/layout.js';
import { right, table } from '../ui/table.js';
import { capital, said, sentence } from '../ui/text.js';
import { relative } from '../ui/time.js';
import { verdictWords } from '../wallet/screenings.js';

const EVERY_MS = 15_000;
const STATES = ['waiting', 'refused', 'frozen', 'blocked', 'cleared', 'released', 'returned'];

async function queues({ live }) {
  const columns = {
    Key: queue => link(`cases/${queue.key}`, said(queue.name)),
    Waiting: queue => `${queue.hasMore ? 'More than ' : ''}${queue.waiting}`,
    Oldest: queue => queue.oldest && relative(queue.oldest),
  };
  const draw = all => table('Your keys', all, columns, 'No key that you may see names you as a reviewer.');
  return [heading('Cases'), hearsayCard('Your keys', await live(() => get('/console/api/queues'), draw, EVERY_MS))];
}

async function exportCases(path, state) {
  // Without the byte order mark, Excel reads a file in the machine's code page.
  download(`cases-${state}.csv`, '\ufeff' + (await get(`${path}/export`, { state })));
}

function caseTable(key, cases, refresh) {
  const columns = {
    Case: one => [h('strong', {}, capital(nounOf(one))), aside(hearsay(said(one.deposit?.reference ?? one.case)))],
    Does: ({ does }) => [said(does[0]), does.length > 1 && aside(`and ${does.length - 1} more`)],
    Why: one => hearsay(sentence(one.why) ?? one.verdicts.slice(-1).map(verdictWords)),
    Asked: one => hearsay(relative(one.asked)),
    Action: right(one => button('Open', () => openCase(key, one, refresh))),
  };
  return table('Cases', cases, columns, 'No such case.');
}

async function queue({ args: [key, state = 'waiting'], query, live }) {
  const path = `${keyPath({ key })}/cases`;
  const sought = query.get('case');
  const ask = () => get(path, { state, case: sought, after: query.get('after') });
  const draw = ({ name, items, next }, refresh) =>
    card(said(name), caseTable({ key }, items, refresh), pager(`cases/${key}/${state}`, query, next, ['Oldest', 'Newer']));
  const tab = each => [capital(each), `cases/${key}/${each}`, !sought && each === state];
  function find(typed) {
    location.hash = `#/cases/${key}${search({ case: typed.case.trim() })}`;
  }
  return [
    spread(heading('Cases', 'Oldest first.'), !sought && action('Export as CSV', () => exportCases(path, state), '')),
    tabs('States', STATES.map(tab)),
    await live(ask, draw, EVERY_MS),
    card('Find a case', form('Find', find, field('Case', input('case', { required: true }), 'A deposit’s id, or ACCOUNT/PAYMENT.'))),
    legend('The grid chooses what is listed.'),
  ];
}

export default visit => (visit.args.length > 0 ? queue(visit) : queues(visit));
