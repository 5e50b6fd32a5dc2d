// What was paid to an account, and the watcher that sees it (docs/build/deposits.md).
import { amount } from '../ui/amounts.js';
import { command, hash } from '../ui/copy.js';
import { aside, badge, notice } from '../ui/layout.js';
import { right, table } from '../ui/table.js';
import { quoted, said, sentence } from '../ui/text.js';
import { time } from '../ui/time.js';

export function watcherState(watch) {
  if (!watch.isWatched)
    return [
      aside('Deposits to this account are not recorded. This starts it:'),
      command(`vaultgrid wallet watch ${watch.account}`),
    ];
  if (watch.alarm)
    return [
      notice('bad', 'No deposit is credited. ', sentence(watch.alarm)),
      aside('Take back the credits of lost deposits. Then an operator resumes the watcher:'),
      command(`vaultgrid wallet watch ${watch.account} --resume`),
    ];
  if (watch.problem)
    return notice('warn', 'The watcher has stopped, so deposits may be missing here. ', sentence(watch.problem));
  return aside('Credit a deposit once it is final.');
}

const whyHeld = ({ state, reason, screeners }) =>
  reason
    ? aside(state === 'frozen' ? 'Frozen: ' : 'Refused: ', quoted(reason))
    : aside('Waits for screening by ', said(screeners.join(' and ')));

// The sender is left out: people copy addresses from such lists, and look-alikes pay dust to get into them.
export const depositTable = deposits =>
  table(
    'Deposits',
    deposits,
    {
      Customer: deposit => said(deposit.reference) ?? 'The account itself',
      Amount: right(deposit => amount(deposit.amount, deposit.asset)),
      State: deposit => [
        badge(deposit.state),
        deposit.wasFinal && aside('It had been final: take its credit back.'),
        ['held', 'blocked', 'frozen'].includes(deposit.state) && whyHeld(deposit.screening),
      ],
      Transaction: deposit => hash(deposit.hash),
      Seen: deposit => time(deposit.seen),
    },
    'No deposits yet.',
  );
