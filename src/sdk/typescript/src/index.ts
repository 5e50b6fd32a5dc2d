export type * from './api.js';
export { VaultGridError } from './errors.js';
export type { EventQuery, Events } from './events/feed.js';
export { verifyWebhook, type WebhookHeaders } from './events/webhooks.js';
export { connect, type VaultGrid, type VaultGridOptions } from './grid.js';
export type { Payer } from './wallet/payer.js';
export type { Page, PageQuery, Wallet } from './wallet/wallet.js';
export type { Compared } from './wallet/orders.js';
