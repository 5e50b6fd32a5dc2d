// A shared key at (3,1), whose second policy the pins haven't seen.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { walletBehind } from './lying-relay.js';

const key = process.env.KEY;
const isState = (url) => url.includes('/state?');

// The relay answers for these nodes with the first node's statement.
const hiding = (nodes) => [[new RegExp(`/nodes/[${nodes}]/state`), ({ url }, ask) => ask({ url: url.replace(/nodes\/\d/, 'nodes/1') })]];

test("one holder's statement is too little, however often it comes", async (t) => {
    const { grid } = await walletBehind(t, hiding('23'));
    await assert.rejects(grid.key(key), { code: 'grid.unverified', detail: /too few holders .* state policy 2/ });
});

test('two holders pin the policy, and then one is enough', async (t) => {
    const { grid, asked } = await walletBehind(t, hiding('3'));
    await grid.key(key);
    asked.length = 0;
    await grid.key(key);
    assert.equal(asked.filter((url) => isState(url) && !url.includes('/nodes/3/')).length, 1);
});
