import { createHmac, timingSafeEqual } from 'node:crypto';
import type { GridEvent } from '../api.js';
import { malformed, unverified } from '../errors.js';

const toleranceInSeconds = 5 * 60;

/** As Node.js or the Fetch API has them. */
export type WebhookHeaders = Record<string, string | string[] | undefined> | { get(name: string): string | null };

/**
 * Verifies a webhook by the Standard Webhooks specification, and answers its event. It throws `grid.unverified` for any other request.
 * Delivery is at least once and in no order, so act once on each event's `id`.
 * @param secrets The endpoint's `whsec_…`, or several while it is rotated.
 * @param body The very bytes that arrived, before any JSON parser.
 */
export function verifyWebhook(secrets: string | string[], headers: WebhookHeaders, body: string | Uint8Array, now = new Date()): GridEvent {
    const keys = [secrets].flat().map(keyOf);
    const [id, timestamp, signatures] = ['id', 'timestamp', 'signature'].map((name) => header(headers, `webhook-${name}`));
    if (!(Math.abs(now.getTime() / 1000 - Number(timestamp)) <= toleranceInSeconds))
        throw unverified("the webhook's timestamp is more than five minutes from now");

    const expected = keys.map((key) =>
        Buffer.from(`v1,${createHmac('sha256', key).update(`${id}.${timestamp}.`).update(body).digest('base64')}`),
    );
    const given = signatures!.split(' ').map((signature) => Buffer.from(signature));
    if (!given.some((one) => expected.some((other) => one.length === other.length && timingSafeEqual(one, other))))
        throw unverified('the webhook has no valid signature');
    return JSON.parse(Buffer.from(body).toString()) as GridEvent;
}

function keyOf(secret: string): Buffer {
    if (!/^whsec_[A-Za-z0-9+/]{32,}={0,2}$/.test(secret)) throw malformed("a webhook's secret is whsec_ and at least 24 bytes in Base64");
    return Buffer.from(secret.slice('whsec_'.length), 'base64');
}

function header(headers: WebhookHeaders, name: string): string {
    const value =
        typeof headers.get === 'function' ? headers.get(name) : Object.entries(headers).find(([key]) => key.toLowerCase() === name)?.[1];
    if (typeof value !== 'string') throw unverified(`the webhook has no header ${name}`);
    return value;
}
