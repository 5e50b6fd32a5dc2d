// Chromium with a profile of its own, set up as docs/reference/console.md tells people to: it trusts the grid's root and has a client's certificate.
import { mkdirSync, writeFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { chromium } from 'playwright-core';
import { origin, PATIENCE, shell } from './grid.mjs';

// No other test uses this loopback address, so a port that is free there stays so.
export const PHONE_HOST = { name: 'approve.localhost', address: '127.0.0.74' };

export async function openBrowser() {
  mkdirSync('home/profile/Default', { recursive: true });
  shell(`
    mkdir -p home/.pki/nssdb
    openssl pkcs12 -export -in client.pem -inkey client.key -passin file:passphrase -passout pass:test -out client.p12
    certutil -d sql:home/.pki/nssdb -N --empty-password
    certutil -d sql:home/.pki/nssdb -A -t C,, -n root -i root.pem
    openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -noenc -keyout phones.key -out phones.pem -subj /CN=phones \\
      -addext subjectAltName=DNS:${PHONE_HOST.name} -addext basicConstraints=CA:false
    certutil -d sql:home/.pki/nssdb -A -t P,, -n phones -i phones.pem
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
      `--host-resolver-rules=MAP ${PHONE_HOST.name} ${PHONE_HOST.address}, MAP * ~NOTFOUND, EXCLUDE localhost, EXCLUDE 127.0.0.1`,
    ],
    viewport: { width: 1440, height: 900 },
  });
  browser.setDefaultTimeout(PATIENCE);
  return browser;
}

let tools;

/** Plugs in a security key, in place of the last, whose user is always there and knows the PIN. Returns a way to list its passkeys. */
export async function plugInSecurityKey(page, passkeys = []) {
  tools ??= await page.context().newCDPSession(page);
  await tools.send('WebAuthn.disable');
  await tools.send('WebAuthn.enable');
  const plugged = await tools.send('WebAuthn.addVirtualAuthenticator', {
    options: {
      protocol: 'ctap2',
      transport: 'usb',
      hasResidentKey: true,
      hasUserVerification: true,
      isUserVerified: true,
    },
  });
  for (const credential of passkeys) await tools.send('WebAuthn.addCredential', { ...plugged, credential });
  return async () => (await tools.send('WebAuthn.getCredentials', plugged)).credentials;
}
