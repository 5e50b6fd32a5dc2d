// In the approver: the keys that the person administers, and all that they can do about one.
import { get, orProblem } from '../api.js';
import { askChanges, changeCard, removalNotices } from '../approver/changes.js';
import { askDeposits, depositCard } from '../approver/deposits.js';
import { keyPath } from '../approver/forms.js';
import { askFreezes, freezeButton, freezeCard } from '../approver/freezing.js';
import { payeeCard, priceCard } from '../approver/payees.js';
import { askTotals } from '../approver/standing.js';
import { askWaiting, waitingCard } from '../approver/waiting.js';
import { totalsTable } from '../keys/totals.js';
import { phoneCard } from '../phones/card.js';
import { summary } from '../requests/brief.js';
import { hearsay, hearsayCard, legend } from '../requests/hearsay.js';
import { hash } from '../ui/copy.js';
import { h } from '../ui/dom.js';
import { card, failure, fold, heading, link, notice, row, spread } from '../ui/layout.js';
import { later } from '../ui/live.js';
import { table } from '../ui/table.js';
import { count, said, sentence } from '../ui/text.js';

const EVERY_MS = 15_000;
const PATIENCE_MS = 1000;
const HELD = ['refused', 'waiting', 'frozen'];

async function list() {
  const columns = {
    Key: key => link(`keys/${key.key}`, said(key.name)),
    Cluster: key => key.cluster,
    Hash: key => hash(key.key),
  };
  return [
    heading('Keys', 'Open a key to change its payees and prices, decide on a held deposit, or freeze it.'),
    hearsayCard('Your keys', table('Your keys', await get('/console/api/keys'), columns, 'No key’s policy lists you.')),
  ];
}

const blindly = (key, label) => freezeButton({ key, name: 'this key', clients: [] }, () => {}, label);

// A freeze must not wait for holders that are down.
const unverified = (key, problem) => [
  spread(heading('This key can’t be verified now', 'You can still freeze it.'), blindly(key)),
  hash(key),
  failure(problem),
];

async function askFrozen(key) {
  const freezes = await askFreezes(key);
  return { freezes, waiting: freezes.length > 0 && (await orProblem(askWaiting(key.key))) };
}

const frozenCards = (key, { freezes, waiting }, refresh) => [
  freezes.map(freeze => freezeCard(key, freeze)),
  waiting && (waiting.problem ? failure(waiting.problem) : waitingCard(waiting, refresh)),
];

const quorumCard = ({ quorum, approvers, quorumProblem }) =>
  card(
    'Who can approve',
    h('p', {}, `It takes ${count(quorum, 'approval')}. Who can give one: `, said(approvers.join(', ') || 'nobody'), '.'),
    quorumProblem && notice('warn', hearsay(sentence(quorumProblem))),
  );

async function verified({ args: [named], caller, live }) {
  const key = await orProblem(get(keyPath({ key: named })));
  if (key.problem) return unverified(named, key.problem);
  const askHeld = async () => (await Promise.all(HELD.map(state => askDeposits(key, state)))).flat();

  // None of these may keep anybody from freezing.
  const freezes = live(() => askFrozen(key), (frozen, again) => frozenCards(key, frozen, again), EVERY_MS);
  const changes = live(() => askChanges(key), (all, again) => changeCard(key, all, caller, again), EVERY_MS);
  const removals = live(() => get(`${keyPath(key)}/freezes`), told => removalNotices(told.removals ?? []), EVERY_MS);
  const deposits = live(askHeld, (held, refresh) => depositCard(key, held, caller, refresh), EVERY_MS);
  const totals = live(() => askTotals(key), limits => limits && hearsayCard('Totals', totalsTable(limits)), EVERY_MS);
  const refresh = () => freezes.then(region => region.refresh(), failure);
  return [
    spread(heading(said(key.name), `Policy ${key.policyNumber}, verified against your pins.`), freezeButton(key, refresh)),
    later(freezes),
    later(deposits),
    row(link('wallet', 'Balances and payments'), link(`cases/${named}`, 'Screening cases')),
    later(changes),
    later(totals),
    later(removals),
    payeeCard(key),
    priceCard(key),
    quorumCard(key),
    phoneCard(key),
    fold('The whole policy', summary(key.summary)),
    legend('This program has verified or decoded the others.'),
  ];
}

// Nor for holders that hang.
async function one(visit) {
  const page = verified(visit);
  const soon = await Promise.race([page, new Promise(resolve => setTimeout(resolve, PATIENCE_MS))]);
  return soon ?? later(page, spread(heading('Verifying this key…', 'You need not wait to freeze it.'), blindly(visit.args[0], 'Freeze now')));
}

export default visit => (visit.args.length > 0 ? one(visit) : list());
