// The pages, by the first part of the address behind '#/'. Those with an icon stand in the menu, if `isFor` the user's rights.
// The others name the entry that they belong under. One that `isOpen` needs no sign-in.
import { isApprover, isReviewer } from './host.js';

const relayRoutes = [
  { path: '', title: 'Overview', icon: 'grid', page: 'overview' },
  { path: 'requests', title: 'Requests', icon: 'check', page: 'requests' },
  { path: 'request', title: 'Request', under: 'requests', page: 'request' },
  { path: 'wallet', title: 'Wallet', icon: 'wallet', page: 'wallet' },
  { path: 'pay', title: 'Pay', under: 'wallet', page: 'pay' },
  { path: 'payment', title: 'Payment', under: 'wallet', page: 'payment' },
  { path: 'keys', title: 'Keys', icon: 'key', page: 'keys' },
  { path: 'clusters', title: 'Clusters', icon: 'node', page: 'clusters' },
  { path: 'sessions', title: 'Sessions', icon: 'pulse', page: 'sessions' },
  { path: 'devices', title: 'Devices', icon: 'chip', page: 'devices', isFor: rights => rights.has('operate') },
  { path: 'audit', title: 'Audit log', icon: 'log', page: 'audit', isFor: rights => rights.hasAnywhere('audit') },
  { path: 'passkeys', title: 'Passkeys', icon: 'shield', page: 'passkeys' },
];

const approverRoutes = [
  { path: '', title: 'Inbox', icon: 'check', page: 'inbox' },
  { path: 'requests', title: 'Requests', under: '', page: 'requests' },
  { path: 'request', title: 'Request', under: '', page: 'request' },
  { path: 'keys', title: 'Keys', icon: 'key', page: 'own-keys' },
  { path: 'cases', title: 'Cases', under: 'keys', page: 'cases' },
  { path: 'enrol', title: 'Enrol this phone', page: 'enrol', isOpen: true },
];

const reviewerRoutes = [
  { path: '', title: 'Cases', icon: 'shield', page: 'cases' },
  { path: 'cases', title: 'Cases', under: '', page: 'cases' },
];

const ownRoutes = isReviewer ? reviewerRoutes : approverRoutes;

export const routes = isApprover ? ownRoutes : relayRoutes;
