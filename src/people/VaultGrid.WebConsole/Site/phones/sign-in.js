// Stands in the place of any page until a phone has signed in, so that a link still leads to its request.
import { post } from '../api.js';
import { assertion } from '../authenticator.js';
import { fromHex } from '../bytes.js';
import { action } from '../ui/controls.js';
import { aside, heading } from '../ui/layout.js';
import { remember } from './passkey.js';

async function signIn() {
  const challenge = await post('/console/api/phone/challenge');
  const { id, signature } = await assertion(fromHex(challenge));
  const { token, ...passkey } = await post('/console/api/phone/sign-in', { challenge, assertion: signature });
  localStorage.setItem('token', token);
  remember({ ...passkey, id });

  // The page remembers readings, which the host may have shown to somebody else, or before its restart.
  location.reload();
}

export const signInPage = () => [
  heading('Sign in', 'Signing in approves nothing. Each answer takes a touch of its own.'),
  action('Sign in with your passkey', signIn),
  aside('No passkey yet? Open a key in the approver on your computer, and choose Enrol a phone.'),
];
