// Bytes and their spellings.

const FILE_LIMIT = 64 * 1024;

export const utf8 = text => new TextEncoder().encode(text);
export const concat = (...parts) => Uint8Array.from(parts.flatMap(part => [...new Uint8Array(part)]));
export const toHex = bytes =>
  '0x' + Array.from(new Uint8Array(bytes), byte => byte.toString(16).padStart(2, '0')).join('');
export const fromHex = hex => Uint8Array.from(hex.slice(2).match(/../g) ?? [], pair => parseInt(pair, 16));
export const jsonOf = hex => JSON.parse(new TextDecoder().decode(fromHex(hex)));
export const sha256 = async bytes => toHex(await crypto.subtle.digest('SHA-256', bytes));

export function toPem(label, bytes) {
  const lines = btoa(String.fromCharCode(...bytes)).match(/.{1,64}/g);
  return [`-----BEGIN ${label}-----`, ...lines, `-----END ${label}-----`, ''].join('\n');
}

/** The first certificate of a PEM text, DER; null where there is none. */
export function certificateIn(text) {
  const found = /-----BEGIN CERTIFICATE-----([A-Za-z0-9+/=\s]+)-----END/.exec(text);
  return found && Uint8Array.from(atob(found[1]), letter => letter.charCodeAt(0));
}

/** A small file's text. Windows PowerShell saves UTF-16. */
export async function textOf(file) {
  if (file.size > FILE_LIMIT) throw new Error(`The file ${file.name} is too large to be a certificate or an approval.`);
  const bytes = new Uint8Array(await file.arrayBuffer());
  return new TextDecoder({ 0xff: 'utf-16le', 0xfe: 'utf-16be' }[bytes[0]] ?? 'utf-8').decode(bytes);
}
