// What 'vaultgrid approver --reviewer' serves as /console/host.js.
export const isApprover = true;
export const isReviewer = true;
export const SILENCE = 'The approver does not answer. Is ‘vaultgrid approver --reviewer’ still running?';
