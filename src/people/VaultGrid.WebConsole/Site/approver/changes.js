// What has become of a key's changes, and the way to ask for one again (ChangeLine.cs).
import { get, post } from '../api.js';
import { hearsayCard } from '../requests/hearsay.js';
import { action } from '../ui/controls.js';
import { aside, badge, link } from '../ui/layout.js';
import { right, table } from '../ui/table.js';
import { quoted, said, sentence, who } from '../ui/text.js';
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

/** @param {{ key: string }} key @param {ChangeLine[]} changes */
export function changeCard(key, changes) {
  const shown = changes.filter((change, age) => age < ENDED_SHOWN || change.isLost || ['open', 'waiting'].includes(change.state));

  /** @type {Record<string, (change: ChangeLine) => unknown>} */
  const columns = {
    Change: change => [link(`request/${change.requestId}`, sentence(change.title)), aside(quoted(change.purpose))],
    State: change => [badge(change.state), change.detail && aside(sentence(change.detail))],
    When: change => [time(change.changed), aside('Asked by ', said(who(change.askedBy)))],
    Action: right((/** @type {ChangeLine} */ change) => askAgain(key, change)),
  };
  return shown.length > 0 && hearsayCard('Changes', table('Changes', shown, columns));
}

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
