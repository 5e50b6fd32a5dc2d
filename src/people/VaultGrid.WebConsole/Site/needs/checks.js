// What the grid's own checks have found, as the doctor and the alerts tell it.
import { get, optional } from '../api.js';
import { badge } from '../ui/layout.js';
import { said, sentence } from '../ui/text.js';

const TONES = { failed: 'bad', warning: 'warn' };

/** Empty for a caller who sees nothing, and on a grid that has no checks yet. */
export const askChecks = async () => (await optional(get('/v1/checks')))?.findings ?? [];

const pageOf = ({ check, account }) => account && `wallet/${account}${check === 'deposits' ? '/deposits' : ''}`;

function checkNeed(finding) {
  const tone = TONES[finding.status] ?? 'warn';
  return {
    tone,
    icon: 'alert',
    path: pageOf(finding),
    title: sentence(`${finding.subject}: ${finding.cause}`),
    about: ['To do: ', said(finding.wayOut), '.'],
    badges: badge(finding.check, tone),
  };
}

// A node that doesn't answer has an entry of its own.
const needsSomebody = ({ status, subject }) => status in TONES || (status === 'unchecked' && subject === 'the grid');

export const checkNeeds = findings => findings.filter(needsSomebody).map(checkNeed);
