import { all, get, optional, post } from '../api.js';
import { jsonOf } from '../bytes.js';
import { freezesOf } from '../keys/freezes.js';
import { totalsCard } from '../keys/totals.js';
import { askSafety, backupBadge, finding, spareBadge } from '../needs/keys.js';
import { summary } from '../requests/brief.js';
import { hash } from '../ui/copy.js';
import { badge, card, facts, heading, link, notice, row, unverified } from '../ui/layout.js';
import { table } from '../ui/table.js';
import { address, count, said } from '../ui/text.js';
import { time } from '../ui/time.js';
import { shareStateOf } from '../words.js';

function quorum(key) {
  if (key.policyDocument === '0x') return null;
  const policy = jsonOf(key.policyDocument);
  return row(
    `${policy.quorum} of ${policy.admins.length}`,
    policy.rules && badge(count(policy.rules.length, 'rule')),
    policy.passkeys && badge(count(policy.passkeys.length, 'passkey')),
  );
}

const kindOf = key =>
  key.threshold ? `${key.kind}, ${key.threshold.needed} of ${key.threshold.clusters.length} clusters` : key.kind;
const shareBadge = holder => badge(`${holder.node} ${shareStateOf(holder)}`, holder.state === 'held' ? 'good' : 'warn');
const holders = key => row(key.holders.map(holder => (holder.state ? shareBadge(holder) : badge(holder))));

async function list() {
  const { clusters } = await get('/v1/grid');
  const paths = ['/v1/shared-keys', ...clusters.map(({ cluster }) => `/v1/clusters/${cluster}/keys`)];
  const [shared, ...ofClusters] = await Promise.all(paths.map(async path => (await optional(all(path))) ?? []));
  const safety = new Map((await askSafety()).map(key => [key.key, key]));
  const missing = [...safety.values()].filter(key => key.state === 'missing');
  const common = {
    Kind: kindOf,
    Quorum: quorum,
    Holders: holders,
    'Can lose': key => spareBadge(safety.get(key.key)),
    Backup: key => backupBadge(safety.get(key.key)),
  };
  return [
    heading('Keys', 'Who holds each key, and who approves its use.'),
    missing.map(key => notice('bad', 'Key ', said(key.name), ' is ', finding(key.holdersSummary, key.holdersRemedy))),
    card(
      'Keys of clusters',
      table(
        'Keys of clusters',
        ofClusters.flat().filter(({ key }) => !shared.some(other => other.key === key)),
        {
          Key: key => link(`keys/${key.cluster}/${key.keyId}`, said(key.keyId)),
          Cluster: key => key.cluster,
          ...common,
          Created: key => time(key.created),
        },
        'No keys yet. ‘vaultgrid key create’ asks for one.',
      ),
    ),
    card(
      'Shared keys',
      table(
        'Shared keys',
        shared,
        {
          Key: key => link(`keys/shared/${key.key}`, said(key.keyId)),
          State: key => [
            badge(key.state),
            key.imported && badge('imported', 'warn'),
            key.isRefreshDue && badge('refresh due', 'warn'),
          ],
          ...common,
          Version: key => key.version,
        },
        'No shared keys yet. ‘vaultgrid key create --custody shared’ asks for one.',
      ),
    ),
  ];
}

async function one(place, name) {
  const key = await get(place === 'shared' ? `/v1/shared-keys/${name}` : `/v1/clusters/${place}/keys/${name}`);
  const safety = (await askSafety({ name: key.keyId })).find(judged => judged.key === key.key);
  const publicKey = key.publicKey ?? key.threshold?.publicKey;
  const check = unverified(place === 'shared' ? `hsm getpk ${key.keyId}` : `key show ${place}/${key.keyId}`);
  return [
    heading(said(key.keyId), kindOf(key)),
    await freezesOf(key, safety),
    card(
      'Key',
      facts({
        Hash: address(key.key),
        'Public key': publicKey && [address(publicKey), check],
        Source: key.imported && [badge('imported', 'warn'), ' It was whole before it was shared.'],
        Holders: holders(key),
        Safety: safety && finding(safety.holdersSummary, safety.holdersRemedy),
        Backup: safety && finding(safety.backupSummary, safety.backupRemedy),
        Blamed: key.blamed?.map(blame => `${blame.node} (${blame.why})`).join(', '),
        Created: time(key.created),
      }),
    ),
    key.state !== 'deleted' && (await totalsCard(key)),
    key.state !== 'deleted' &&
      card('Policy in force', summary(await post('/console/api/policy', { document: key.policyDocument }))),
    key.history &&
      card(
        'Versions of its shares',
        table('Versions', key.history, {
          Version: version => version.number,
          'Made by': version => version.made,
          Holders: version => `${version.parties}, of which ${version.faulty} may fail`,
          Hash: version => hash(version.hash),
          Seen: version => time(version.seen),
        }),
      ),
  ];
}

export default ({ args }) => (args.length > 0 ? one(...args) : list());
