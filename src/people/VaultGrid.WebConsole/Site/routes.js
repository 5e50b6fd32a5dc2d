// The pages, by the first part of the address behind '#/', and who serves each. Those with an icon stand in the menu, if `isFor` the
// user's rights. The others name the entry that they belong under. One that `isOpen` needs no sign-in.
import { isApprover, isReviewer } from './host.js';

const [RELAY, APPROVER, REVIEWER] = [!isApprover, isApprover && !isReviewer, isReviewer];
const BOTH = RELAY || APPROVER;

export const routes = [
  { on: RELAY, path: '', title: 'Overview', icon: 'grid', page: 'overview' },
  { on: APPROVER, path: '', title: 'Inbox', icon: 'pen', page: 'inbox' },
  { on: REVIEWER, path: '', title: 'Cases', icon: 'shield', page: 'cases' },
  { on: BOTH, path: 'requests', title: 'Requests', icon: 'check', page: 'requests' },
  { on: BOTH, path: 'request', title: 'Request', under: 'requests', page: 'request' },
  { on: BOTH, path: 'wallet', title: 'Wallet', icon: 'wallet', page: 'wallet' },
  { on: RELAY, path: 'pay', title: 'Pay', under: 'wallet', page: 'pay' },
  { on: BOTH, path: 'payment', title: 'Payment', under: 'wallet', page: 'payment' },
  { on: BOTH, path: 'keys', title: 'Keys', icon: 'key', page: RELAY ? 'keys' : 'own-keys' },
  { on: !RELAY, path: 'cases', title: 'Cases', under: REVIEWER ? '' : 'keys', page: 'cases' },
  { on: RELAY, path: 'clusters', title: 'Clusters', icon: 'node', page: 'clusters' },
  { on: RELAY, path: 'sessions', title: 'Sessions', icon: 'pulse', page: 'sessions' },
  { on: RELAY, path: 'devices', title: 'Devices', icon: 'chip', page: 'devices', isFor: rights => rights.has('operate') },
  { on: RELAY, path: 'audit', title: 'Audit log', icon: 'log', page: 'audit', isFor: rights => rights.hasAnywhere('audit') },
  { on: RELAY, path: 'passkeys', title: 'Passkeys', icon: 'shield', page: 'passkeys' },
  { on: APPROVER, path: 'enrol', title: 'Enrol this phone', page: 'enrol', isOpen: true },
].filter(route => route.on);
