import assert from 'node:assert/strict';
import { test } from 'node:test';
import { connect } from '@vaultgrid/client';

const account = process.env.ACCOUNT;
const { wallet } = await connect();

test('customers still get verified addresses', async () => {
    assert.match((await wallet.getAddress(account, 'alice')).address, /^0x[0-9a-fA-F]{40}$/);
});

test('an own call is told of the freeze', async () => {
    const payer = await wallet.payer(account);
    await assert.rejects(payer.pay({ id: 'WD-1', to: `0x${'1'.repeat(40)}`, amount: '1' }), { code: 'key.frozen' });
});
