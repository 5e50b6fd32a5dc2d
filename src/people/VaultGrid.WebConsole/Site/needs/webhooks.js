// Webhooks whose events don't arrive.
import { get, optional } from '../api.js';
import { badge } from '../ui/layout.js';
import { count, said, sentence } from '../ui/text.js';

/** The caller's own; all for whoever operates the grid. */
export const askWebhooks = async () => (await optional(get('/v1/webhooks')))?.items ?? [];

function troubleOf({ name, state, detail, problem, failed }) {
  const run = verb => `run 'vaultgrid webhook ${verb} ${name}'`;
  if (state === 'disabled') return [state, detail, `mend that, and ${run('enable')}`];
  if (state === 'paused') return [state, detail, 'give its owner the right back, or remove it'];
  if (problem) return ['failing', problem, `mend that, and ${run('test')}`];
  return failed > 0 && ['incomplete', `${count(failed, 'event')} did not arrive`, run('resend')];
}

function webhookNeed(webhook) {
  const [state, cause, remedy] = troubleOf(webhook);
  return {
    tone: 'warn',
    icon: 'speech',
    title: ['Webhook ', said(webhook.name)],
    about: [sentence(cause), '. To do: ', said(remedy), '.'],
    badges: badge(state, 'warn'),
  };
}

export const webhookNeeds = webhooks => webhooks.filter(troubleOf).map(webhookNeed);
