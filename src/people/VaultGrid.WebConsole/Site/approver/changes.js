// What has become of a key's changes, and the ways to combine some, withdraw one or ask for one again (ChangeLine.cs).
import { get, post } from '../api.js';
import { hearsay, hearsayCard } from '../requests/hearsay.js';
import { action } from '../ui/controls.js';
import { aside, badge, link, notice, row } from '../ui/layout.js';
import { right, table } from '../ui/table.js';
import { address, quoted, said, sentence, who } from '../ui/text.js';
import { time } from '../ui/time.js';
import { keyPath, showProposal } from './forms.js';

/** @import { ChangeLine } from '../../answers.js' */

const ENDED_SHOWN = 10;

/** @param {{ key: string }} key @returns {Promise<ChangeLine[]>} */
export const askChanges = key => get(`${keyPath(key)}/changes`);

/** @param {{ key: string }} key @param {ChangeLine} change */
function askAgain(key, change) {
  const again = async () => showProposal(await post(`${keyPath(key)}/changes/${change.requestId}/again`));
  return change.isLost && (change.isRoutine ? action('Ask again', again, '') : aside('Its asker has to write it anew.'));
}

/**
 * @param {{ key: string }} key
 * @param {ChangeLine} change
 * @param {() => unknown} refresh
 */
function withdraw(key, change, refresh) {
  async function send() {
    await post(`${keyPath(key)}/changes/${change.requestId}/withdraw`);
    await refresh();
  }
  return action('Withdraw', send, '');
}

/** @param {{ key: string }} key @param {ChangeLine[]} open */
function combine(key, open) {
  const requests = open.map(change => change.requestId).join(',');
  const send = async () => showProposal(await post(`${keyPath(key)}/combine`, { requests }));
  return open.length > 1 && row(action(`Approve ${open.length} changes as one`, send, ''));
}

/**
 * @param {{ key: string }} key
 * @param {ChangeLine[]} changes
 * @param {string} caller
 * @param {() => unknown} refresh
 */
export function changeCard(key, changes, caller, refresh) {
  const open = changes.filter(change => change.state === 'open');
  const latest = changes.filter(change => !change.refiledAs);
  const shown = latest.filter((change, age) => age < ENDED_SHOWN || change.isLost || change.state === 'open');

  /** @param {ChangeLine} change */
  const isOwn = change => change.state === 'open' && change.askedBy.split(' ')[0] === caller;

  /** @type {Record<string, (change: ChangeLine) => unknown>} */
  const columns = {
    Change: change => [link(`request/${change.requestId}`, sentence(change.title)), aside(quoted(change.purpose))],
    State: change => [badge(change.state), change.detail && aside(sentence(change.detail))],
    When: change => [time(change.changed), aside('Asked by ', said(who(change.askedBy)))],
    Action: right((/** @type {ChangeLine} */ change) => (isOwn(change) ? withdraw(key, change, refresh) : askAgain(key, change))),
  };
  return shown.length > 0 && hearsayCard('Changes', table('Changes', shown, columns), combine(key, open.toReversed()));
}

/** @param {{ payee: string }[]} removals */
export const removalNotices = removals =>
  removals.map(({ payee }) =>
    notice('warn', hearsay('The quorum has removed ', address(payee), ', so it is not paid. Approve its removal once more to take it off the list.')),
  );

/**
 * The inbox's entries for changes that ended without effect. All administrators hear of them: each may rely on a removal that never came.
 * @param {{ key: string }} key
 * @param {ChangeLine[]} lost
 * @param {string} caller
 */
export const lostNeeds = (key, lost, caller) =>
  lost
    .filter(change => change.state !== 'rejected' || change.askedBy.startsWith(caller))
    .map(change => ({
      tone: 'warn',
      icon: 'alert',
      path: `keys/${key.key}`,
      title: ['Not in force: ', sentence(change.title)],
      about: [quoted(change.purpose), ' ', sentence(change.detail)],
      badges: [badge(change.state), change.state !== 'rejected' && askAgain(key, change)],
    }));
