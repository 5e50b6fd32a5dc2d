// The reason that an administrator gives, and what a rejection does.
import { h } from '../ui/dom.js';

export const REASON = {
  required: true,
  autofocus: true,
  maxlength: 200,
  pattern: '[^\\p{C}]+',
  title: 'Up to 200 characters, all of them visible',
};

export function consequence({ action }) {
  const end =
    action === 'sign' ? 'One rejection ends it for good.' : 'It ends once so many have rejected it that no quorum remains.';
  return h('p', {}, end, ' Your reason is signed, and everybody who sees the request reads it.');
}
