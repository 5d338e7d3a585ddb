// Creates dialogs, including the list of keyboard shortcuts.

import { t, translatable } from '../../src/text/translate.ts';
import { button, type Child, element } from '../dom/element.ts';
import { icon } from '../dom/icons.ts';
import { type Command, keyLabel } from '../input/commands.ts';

export function createDialog(title: string, body: HTMLElement): HTMLDialogElement {
  const dialog = element('dialog', { 'aria-label': title });
  const close = button({ 'aria-label': t('Close {0}', title), title: t('Close (Esc)') }, () => dialog.close(), icon('close'));
  dialog.append(element('div', { class: 'head' }, element('h1', {}, title), close), element('div', { class: 'body' }, body));
  // A click on the backdrop has the dialog as its target, and closes it.
  dialog.addEventListener('click', (event) => {
    if (event.target === dialog) dialog.close();
  });
  return dialog;
}

/** Opens a modal dialog, which is removed when it closes. */
export function showDialog(title: string, ...content: readonly Child[]): HTMLDialogElement {
  const dialog = createDialog(title, element('div', { class: 'prose' }, ...content));
  dialog.addEventListener('close', () => dialog.remove());
  document.body.append(dialog);
  dialog.showModal();
  return dialog;
}

/** What a double-click does: in an editor, it opens the source. */
const doubleClickActions: Readonly<Record<'zoom' | 'source', string>> = {
  zoom: translatable('Zoom to the item under the pointer'),
  source: translatable('Go to source'),
};

const pointerActions: readonly (readonly [string, string])[] = [
  [translatable('Zoom at the pointer'), translatable('Ctrl+wheel, pinch')],
  [translatable('Scroll lanes'), translatable('wheel')],
  [translatable('Pan'), translatable('Shift+drag, Shift+wheel')],
  [translatable('Select an area'), translatable('drag')],
  [translatable('Compare its order with another item'), translatable('Shift+click')],
];

export function createHelp(commands: readonly Command[], doubleClick: keyof typeof doubleClickActions): HTMLDialogElement {
  const body = element('div', { class: 'keys' });
  for (const group of [
    translatable('Move'),
    translatable('Select'),
    translatable('View'),
    translatable('Search'),
    translatable('Messages'),
  ]) {
    const list = element('dl');
    for (const command of commands.filter((each) => each.group === group)) {
      list.append(element('dt', {}, t(command.title)), element('dd', {}, ...command.keys.map((key) => element('kbd', {}, keyLabel(key)))));
    }
    body.append(element('section', {}, element('h2', {}, t(group)), list));
  }
  const pointer = element('dl');
  for (const [action, gesture] of [...pointerActions, [doubleClickActions[doubleClick], translatable('double-click')] as const])
    pointer.append(element('dt', {}, t(action)), element('dd', {}, element('kbd', {}, t(gesture))));
  body.append(element('section', {}, element('h2', {}, t('Mouse')), pointer));
  return createDialog(t('Keyboard shortcuts'), body);
}
