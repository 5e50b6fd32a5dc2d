// Chromium with a profile of its own, set up as docs/console.md tells people to: it trusts the grid's root and has a client's certificate.
import { mkdirSync, writeFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { chromium } from 'playwright-core';
import { origin, PATIENCE, shell } from './grid.mjs';

export async function openBrowser() {
  mkdirSync('home/profile/Default', { recursive: true });
  shell(`
    mkdir -p home/.pki/nssdb
    openssl pkcs12 -export -in client.pem -inkey client.key -passin file:passphrase -passout pass:test -out client.p12
    certutil -d sql:home/.pki/nssdb -N --empty-password
    certutil -d sql:home/.pki/nssdb -A -t C,, -n root -i root.pem
    pk12util -d sql:home/.pki/nssdb -i client.p12 -W test`);

  // Nobody is there to answer the dialog that asks which certificate to use.
  const exceptions = { auto_select_certificate: { [`${origin},*`]: { setting: { filters: [{}] } } } };
  writeFileSync('home/profile/Default/Preferences', JSON.stringify({ profile: { content_settings: { exceptions } } }));

  const browser = await chromium.launchPersistentContext('home/profile', {
    executablePath: shell('command -v chromium').trim(),
    env: { ...process.env, HOME: resolve('home') },
    args: [
      '--disable-background-networking',
      '--disable-component-update',
      '--disable-gpu',
      '--disable-quic',
      '--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE localhost, EXCLUDE 127.0.0.1',
    ],
    viewport: { width: 1440, height: 900 },
  });
  browser.setDefaultTimeout(PATIENCE);
  return browser;
}

/** Plugs in a security key whose user is always there and knows the PIN. */
export async function plugInSecurityKey(page) {
  const tools = await page.context().newCDPSession(page);
  await tools.send('WebAuthn.enable');
  await tools.send('WebAuthn.addVirtualAuthenticator', {
    options: {
      protocol: 'ctap2',
      transport: 'usb',
      hasResidentKey: true,
      hasUserVerification: true,
      isUserVerified: true,
    },
  });
}
