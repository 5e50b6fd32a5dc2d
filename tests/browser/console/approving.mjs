// What counts as an approval, and what enclaves make of a security key.
import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { approveAs, enact, origin, rest, shell } from '../grid.mjs';
import { choose, day, dialog, fileAnother, offered, open, page, press, runAs, sees, shown, step } from './page.mjs';

async function openAnother(like, changes) {
  const requestId = await fileAnother(like, changes);
  await open(`request/${requestId}`);
  return requestId;
}

async function approveByTouch() {
  await press('Approve');
  await sees(/admin\/1\)? approved/);
}

step('a browser that has nothing but the certificate approves, and its administrator counts once', async () => {
  await page.evaluate(() => localStorage.clear());
  await open('passkeys');
  writeFileSync('utf-16.pem', `\ufeff${readFileSync(`${day.passkey}.pem`)}`, 'utf16le');
  await choose('utf-16.pem');
  await sees('now has the certificate');
  const id = await openAnother();
  await approveByTouch();
  assert.equal((await approveAs(1, id)).approvals, 1);
  assert.deepEqual(await offered(), ['Approve', 'Reject']);
  assert.equal((await rest(`/v1/requests/${id}/execute`, null)).code, 'approval.quorum');
});

step('enclaves that sign together take the security key as well', async () => {
  const passkey = `--add ${day.passkey}.pem --origin ${origin}/console --kind device-bound`;
  shell(`vaultgrid key passkeys joint --cluster 1 ${passkey} --purpose passkey --out joint.json`);
  const { nextPolicy } = await enact('joint');
  const signed = (await rest('/v1/requests')).items.find(request => request.session);
  const id = await openAnother(signed.requestId, { policy: nextPolicy });
  await approveByTouch();
  await approveAs(3, id);
  await press('Carry it out');
  await sees('Request done');
});

step(
  'a security key that was revoked after it approved counts no more, and the own key takes its place',
  async () => {
    const id = await openAnother();
    await approveByTouch();
    await approveAs(2, id);
    shell(`vaultgrid ca revoke ca --certificate ${day.passkey}.pem; vaultgrid ca bundle ca --out revoked.pem`);
    await rest('/v1/authorities', { pem: readFileSync('revoked.pem', 'utf8') });
    assert.equal((await rest(`/v1/requests/${id}`)).approvals, 1);
    await open(`request/${id}`);
    await press('Approve');

    // Nobody is there to read and confirm, so the command is given the hash to expect.
    const { hash } = await rest(`/v1/requests/${id}`);
    runAs(1, `${await shown(`approve ${id}`)} --hash ${hash}`);
    await dialog.getByRole('button', { name: 'Close' }).press('Enter');
    await press('Carry it out');
    await sees('Request done');
  },
);

step('a revoked security key is offered no more', async () => {
  await openAnother();
  await press('Approve');
  await sees('Approve with your own key');
  await page.keyboard.press('Escape');
});
