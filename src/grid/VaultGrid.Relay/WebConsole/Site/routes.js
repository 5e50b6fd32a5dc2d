// The pages, by the first part of the address behind '#/'. Those with an icon stand in the menu; the others name the entry that they belong under.
export const routes = [
  { path: '', title: 'Overview', icon: 'grid', load: () => import('./pages/overview.js') },
  { path: 'requests', title: 'Requests', icon: 'check', load: () => import('./pages/requests.js') },
  { path: 'request', title: 'Request', under: 'requests', load: () => import('./pages/request.js') },
  { path: 'wallet', title: 'Wallet', icon: 'wallet', load: () => import('./pages/wallet.js') },
  { path: 'keys', title: 'Keys', icon: 'key', load: () => import('./pages/keys.js') },
  { path: 'clusters', title: 'Clusters', icon: 'node', load: () => import('./pages/clusters.js') },
  { path: 'sessions', title: 'Sessions', icon: 'pulse', load: () => import('./pages/sessions.js') },
  { path: 'devices', title: 'Devices', icon: 'chip', load: () => import('./pages/devices.js') },
  { path: 'audit', title: 'Audit log', icon: 'log', load: () => import('./pages/audit.js') },
  { path: 'passkeys', title: 'Passkeys', icon: 'shield', load: () => import('./pages/passkeys.js') },
];
