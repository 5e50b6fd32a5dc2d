// Who serves the pages: here, a relay. 'vaultgrid approver' serves approver/host.js in this file's place.
export const isApprover = false;
export const isReviewer = false;
export const SILENCE = 'The relay does not answer.';
