// What has become of a request, and of the payment that it was filed for.
import { isApprover } from '../host.js';
import { hash } from '../ui/copy.js';
import { h } from '../ui/dom.js';
import { aside, badge, facts, failure, link, notice } from '../ui/layout.js';
import { said, sentence } from '../ui/text.js';
import { time } from '../ui/time.js';
import { paymentPage, progress } from '../wallet/payments.js';
import { hearsay, hearsayCard } from './hearsay.js';
import { stateOf } from './readings.js';

// Of a Solana transaction. A longer list is a batch of digests.
const mostSigners = 12;

function refusal(status) {
  if (!status.refusal || stateOf(status) === 'rejected') return null;
  return status.state === 'open'
    ? notice('busy', 'At the last attempt: ', sentence(status.refusal.detail))
    : failure(status.refusal);
}

const clusterPart = part =>
  h('p', {}, `${part.cluster}: `, said(part.refusal?.detail) ?? (part.node ? 'done' : 'not yet'));

export const requestCard = status =>
  hearsayCard(
    ['Request ', badge(stateOf(status))],
    refusal(status),
    facts({ Filed: time(status.filed), Ended: status.state !== 'open' && time(status.changed) }),
  );

/** Which nodes did what, for the technical details. */
export function nodeFacts(status) {
  const signers = status.message?.signers ?? status.signature?.participants;
  const blamed = status.blamed ?? status.message?.blamed;
  const told = facts({
    'Carried out by': status.node && `node ${status.node}`,
    Clusters: status.parts?.map(clusterPart),
    'Signed by': signers && `nodes ${signers.join(', ')}`,
    'Who failed': blamed?.map(blame => `${blame.node} (${blame.why})`).join(', '),
    Signature: hash((status.signature ?? status.message)?.signature),
    Signatures: !status.signedBitcoin && status.signatures?.length <= mostSigners && status.signatures.map(part => hash(part.signature)),
    'Signed transaction': hash(status.signature?.rawTransaction ?? status.signedBitcoin?.transaction),
    Session: !isApprover && status.session && link(`sessions/session/${status.session}`, 'Who signed'),
    Ceremony: !isApprover && status.ceremony && link(`sessions/ceremony/${status.ceremony}`, 'Who took part'),
  });
  return told && [aside(hearsay('All that follows')), told];
}

export function paymentCard(payment) {
  if (payment.batch)
    return hearsayCard(
      'Batch',
      facts({ Account: link(`wallet/${payment.account}`, said(payment.account)), Id: said(payment.batch) }),
    );
  return hearsayCard(
    ['Payment ', badge(payment.state)],
    progress(payment),
    facts({ Order: link(paymentPage(payment), said(payment.id)) }),
  );
}
