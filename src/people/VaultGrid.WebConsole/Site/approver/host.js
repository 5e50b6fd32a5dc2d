// What 'vaultgrid approver' serves as /console/host.js.
export const isApprover = true;
export const isReviewer = false;
export const SILENCE = 'The approver does not answer. Is ‘vaultgrid approver’ still running?';
