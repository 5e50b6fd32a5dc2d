// The approver's first page: what this person can still do something about.
import { get } from '../api.js';
import { lostNeeds } from '../approver/changes.js';
import { awaits, whyHeld } from '../approver/deposits.js';
import { frozen, whyFrozen } from '../approver/freezing.js';
import { needList } from '../needs/list.js';
import { askOpenRequests, requestNeeds } from '../needs/requests.js';
import { hearsayCard, legend } from '../requests/hearsay.js';
import { heading } from '../ui/layout.js';
import { later } from '../ui/live.js';
import { said, sentence } from '../ui/text.js';

const EVERY_MS = 15_000;

function keyNeeds({ key, name, freezes, refused = [], lost = [], problem }, caller) {
  const need = (tone, icon, title, about) => ({ tone, icon, path: `keys/${key}`, title, about });
  const [first, ...others] = refused.filter(screening => awaits(screening, caller));
  const more = others.length > 0 && `, and ${others.length} more`;
  const held = ({ amount, asset }) => ['A deposit of ', said(`${amount} ${asset}`), ' is held', more];
  return [
    ...(freezes?.items ?? []).map(freeze => need('bad', 'key', [frozen(freeze), ': ', said(name)], whyFrozen(freeze))),
    first && need('warn', 'wallet', held(first.deposit), whyHeld(first)),
    ...lostNeeds({ key }, lost, caller),
    problem && need('warn', 'key', ['No news of key ', said(name)], sentence(problem)),
  ];
}

const unlisted = problem => ({
  tone: 'warn',
  icon: 'key',
  path: 'keys',
  title: 'Your keys can’t be listed',
  about: sentence(problem.message),
});

export default function ({ caller, live }) {
  const askKeys = () => get('/console/api/key-news').then(keys => keys.flatMap(key => keyNeeds(key, caller)), unlisted);
  const ask = () => Promise.all([askOpenRequests(caller), askKeys()]);
  const draw = ([open, ofKeys]) => needList(requestNeeds(open, []).concat(ofKeys));
  return [
    heading('Inbox'),
    hearsayCard('What needs you', later(live(ask, draw, EVERY_MS))),
    legend('The grid chooses what is listed. Open an entry to see what you would sign.'),
  ];
}
