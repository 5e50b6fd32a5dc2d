// How safe the keys are, as the grid judges it.
import { all, optional } from '../api.js';
import { badge } from '../ui/layout.js';
import { count, quoted, said, who } from '../ui/text.js';

const KEYS_SHOWN = 5;

/** Empty for a caller who sees none. A page that polls takes the grid's last look, which asks no node. */
export const askSafety = async query => (await optional(all('/v1/key-safety', query))) ?? [];

const holdersTone = key => (key.spare === 0 ? 'bad' : key.holdersRemedy ? 'warn' : 'good');
const backupTone = key => (key.backup === 'none' ? 'bad' : key.backupRemedy ? 'warn' : 'good');

const spareOf = key => (key.spare === 0 ? 'no holder' : count(key.spare, 'holder'));

export const spareBadge = key => key && badge(key.state === 'missing' ? 'missing' : spareOf(key), holdersTone(key));
export const backupBadge = key => key && badge(key.backup, backupTone(key));

/** A summary of the grid's, and what to do about it. */
export const finding = (summary, remedy) => [said(summary), '.', remedy && [' To do: ', said(remedy), '.']];

// One need for all keys that lack the same.
function needsOf(keys, aspectOf) {
  const alike = Map.groupBy(
    keys.map(key => ({ name: key.name, ...aspectOf(key) })).filter(aspect => aspect.remedy),
    aspect => `${aspect.summary} ${aspect.remedy}`,
  );
  return [...alike.values()].map(same => {
    const [{ tone, summary, remedy }] = same;
    const names = same.slice(0, KEYS_SHOWN).map(aspect => aspect.name);
    const more = same.length > KEYS_SHOWN ? ` and ${same.length - KEYS_SHOWN} more` : '';
    const title = said(`${same.length > 1 ? 'Keys' : 'Key'} ${names.join(', ')}${more}`);
    return { tone, icon: 'key', path: 'keys', title, about: finding(summary, remedy) };
  });
}

const freezeNeed = (key, { client, by, reason }) => ({
  tone: 'bad',
  icon: 'pause',
  path: 'keys',
  title: said(`Key ${key.name} is frozen${client ? ` for the client ${client}` : ''}`),
  about: [said(who(by)), ': ', quoted(reason), ' Payments wait until the key’s quorum lifts the freeze.'],
});

export const keyNeeds = keys => [
  ...keys.flatMap(key => (key.freezes ?? []).map(freeze => freezeNeed(key, freeze))),
  ...needsOf(keys, key => ({ tone: holdersTone(key), summary: key.holdersSummary, remedy: key.holdersRemedy })),
  ...needsOf(keys, key => ({ tone: backupTone(key), summary: key.backupSummary, remedy: key.backupRemedy })),
];
