// Buttons, forms and dialogs. Each does one thing at a time, so that a double click does it once.
import { fill, focusPage, h } from './dom.js';
import { icon } from './icons.js';
import { aside, failure, row, spread, stack } from './layout.js';

export const button = (label, onclick, attributes) => h('button', { type: 'button', onclick, ...attributes }, label);
export const field = (label, control, hint) =>
  h('label', { class: 'field' }, label, control, hint && h('small', {}, hint));
export const input = (name, attributes) =>
  h('input', { name, autocomplete: 'off', spellcheck: 'false', ...attributes });

/** Runs a control's work and tells how it ended. The control is not disabled meanwhile, which would drop the keyboard's focus. */
export function worker(control, result = h('div', { class: 'stack', role: 'status' })) {
  async function run(work) {
    if (control.ariaDisabled === 'true') return;
    control.ariaDisabled = 'true';
    fill(result, aside('Working…'));
    try {
      fill(result, await work());
    } catch (problem) {
      fill(result, failure(problem));
    }
    control.ariaDisabled = null;
  }
  return { result, run };
}

export function action(label, work, kind = 'primary') {
  const control = button(label, () => run(work), { class: kind });
  const { result, run } = worker(control);
  return stack(row(control), result);
}

/** `submit` is the button's label, or `{ label, kind }`. */
export function form(submit, work, ...fields) {
  const control = h('button', { class: submit.kind ?? 'primary' }, submit.label ?? submit);
  const { result, run } = worker(control);
  function onsubmit(event) {
    event.preventDefault();
    run(() => work(Object.fromEntries(new FormData(event.target))));
  }
  return h('form', { class: 'stack', onsubmit }, fields, row(control), result);
}

/** Takes files that are dropped on it or chosen, one after the other. */
export function dropZone(label, work) {
  const chooser = h('input', {
    type: 'file',
    multiple: true,
    class: 'unseen',
    onchange: () => take([...chooser.files]),
  });
  const { result, run } = worker(chooser);
  const take = files =>
    run(async () => {
      chooser.value = '';
      const told = [];
      for (const file of files) told.push(await work(file).catch(failure));
      return told;
    });
  function ondrop(event) {
    event.preventDefault();
    take([...event.dataTransfer.files]);
  }
  return stack(
    h('label', { class: 'drop', ondragover: event => event.preventDefault(), ondrop }, chooser, label),
    result,
  );
}

export const closeDialog = () => document.querySelector('dialog[open]')?.close();

/** Opens a dialog over the page. Its Close button has the focus unless a field asks for it, so a key that is held down confirms nothing. */
export function openDialog(name, ...children) {
  const close = button(icon('cross'), closeDialog, { class: 'copy', 'aria-label': 'Close' });
  const top = spread(h('h2', { id: 'dialog-title' }, name), close);
  const dialog = h('dialog', { 'aria-labelledby': 'dialog-title', onclose }, stack(top, children));
  const opener = document.activeElement;
  function onclose() {
    dialog.remove();
    if (!opener.isConnected) focusPage();
  }

  // The second click of a double click lands on whatever has opened beneath the pointer.
  let clicks = 0;
  dialog.addEventListener(
    'click',
    event => {
      if (clicks++ > 0 || event.detail < 2) return;
      event.preventDefault();
      event.stopPropagation();
    },
    { capture: true },
  );

  closeDialog();
  document.body.append(dialog);
  dialog.showModal();
}
