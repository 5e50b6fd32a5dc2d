// The approver's first page: what this person can still do something about.
import { get } from '../api.js';
import { askDeposits, awaits, whyHeld } from '../approver/deposits.js';
import { askFreezes, frozen, whyFrozen } from '../approver/freezing.js';
import { needList } from '../needs/list.js';
import { askOpenRequests, requestNeeds } from '../needs/requests.js';
import { hearsayCard, legend } from '../requests/hearsay.js';
import { heading } from '../ui/layout.js';
import { later } from '../ui/live.js';
import { count, said, sentence } from '../ui/text.js';

const EVERY_MS = 15_000;

// Each costs statements of enclaves.
const KEYS_LOOKED_AT = 10;

const unchecked = (title, path) => problem => ({ tone: 'warn', icon: 'key', path, title, about: sentence(problem.message) });

async function needsOf(key, caller) {
  const path = `keys/${key.key}`;
  const [freezes, refused] = await Promise.all([askFreezes(key), askDeposits(key, 'refused')]);
  const [first, ...others] = refused.filter(deposit => awaits(deposit, caller));
  const more = others.length > 0 && `, and ${others.length} more`;
  return [
    ...freezes.map(freeze => ({ tone: 'bad', icon: 'key', path, title: [frozen(freeze), ': ', said(key.name)], about: whyFrozen(freeze) })),
    first && { tone: 'warn', icon: 'wallet', path, title: ['A deposit of ', said(first.amount), ' is held', more], about: whyHeld(first) },
  ];
}

async function keyNeeds(caller) {
  const keys = await get('/console/api/keys');
  const left = keys.splice(KEYS_LOOKED_AT);
  const ask = key => needsOf(key, caller).catch(unchecked(['Key ', said(key.name), ' can’t be checked'], `keys/${key.key}`));
  const rest = left.length > 0 && { tone: 'busy', icon: 'key', path: 'keys', title: `${count(left.length, 'more key')} to look at` };
  return [...(await Promise.all(keys.map(ask))).flat(), rest];
}

export default function ({ caller, live }) {
  const ask = () => Promise.all([askOpenRequests(caller), keyNeeds(caller).catch(unchecked('Your keys can’t be listed', 'keys'))]);
  const draw = ([open, ofKeys]) => needList(requestNeeds(open, []).concat(ofKeys));
  return [
    heading('Inbox'),
    hearsayCard('What needs you', later(live(ask, draw, EVERY_MS))),
    legend('The grid chooses what is listed. Open an entry to see what you would sign.'),
  ];
}
