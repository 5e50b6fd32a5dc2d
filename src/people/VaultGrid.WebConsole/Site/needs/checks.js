// What the grid's own checks have found, as the doctor and the alerts tell it.
import { get, optional } from '../api.js';
import { badge } from '../ui/layout.js';
import { said, sentence } from '../ui/text.js';

/** @typedef {{ check: string, status: string, subject: string, account?: string, cause?: string, wayOut?: string }} Finding */

/** @type {Record<string, string>} */
const TONES = { failed: 'bad', warning: 'warn' };

/** Empty for a caller who sees nothing, and on a grid that has no checks yet. */
export const askChecks = async () => (await optional(get('/v1/checks')))?.findings ?? [];

/** @param {Finding} finding */
const pageOf = ({ check, account }) => account && `wallet/${account}${check === 'deposits' ? '/deposits' : ''}`;

/** @param {Finding} finding */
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

/**
 * A node that doesn't answer has an entry of its own.
 * @param {Finding} finding
 */
const needsSomebody = ({ status, subject }) => status in TONES || (status === 'unchecked' && subject === 'the grid');

/** @param {Finding[]} findings */
export const checkNeeds = findings => findings.filter(needsSomebody).map(checkNeed);
