// Keyboard shortcuts: finds and runs the command for a key press.

import type { Command } from './commands.ts';

/** The name of a key press in the command list, such as `Mod+Shift+z`. */
export function keyName(event: Pick<KeyboardEvent, 'key' | 'ctrlKey' | 'metaKey' | 'altKey' | 'shiftKey'>): string {
  const letter = event.key.length === 1;
  const key = letter ? event.key.toLowerCase() : event.key;
  // Characters such as `?` and `+` already imply Shift; only letters and named keys get the prefix.
  const shift = event.shiftKey && (!letter || /[a-z]/.test(key));
  return `${event.ctrlKey || event.metaKey ? 'Mod+' : ''}${event.altKey ? 'Alt+' : ''}${shift ? 'Shift+' : ''}${key}`;
}

/** Whether AltGr or the Option key of a Mac has only served to type the character, as for `[` on a German keyboard. */
function isTypedWithAlt(event: KeyboardEvent): boolean {
  const hasOption = navigator.platform.startsWith('Mac') && event.altKey && !event.ctrlKey;
  return /^[\p{P}\p{S}]$/u.test(event.key) && !event.metaKey && (hasOption || event.getModifierState('AltGraph'));
}

/** Lists, menus and scrolled panels need the arrows, Home and Enter. A button elsewhere, as in the header, needs only Enter. */
function needsKey(target: Element, name: string): boolean {
  const isPicture = target === document.body || target.closest('[role=application]') !== null;
  if (isPicture || !/^(Shift\+)?(Arrow|Enter|Home)/.test(name)) return false;
  const isPlainButton = target.matches('button') && target.closest('.panel, [popover], [role=grid], [role=tree]') === null;
  return !isPlainButton || name.endsWith('Enter');
}

/** Runs commands for key presses anywhere on the page, except in form fields and open dialogs, while `view` is on the page. */
export function listenToKeys<Id>(
  view: Element,
  commands: readonly (Pick<Command, 'keys'> & { readonly id: Id })[],
  run: (id: Id) => void,
): void {
  document.addEventListener('keydown', (event) => {
    if (!view.isConnected) return;
    // A dialog that has just closed keeps the focus until the next frame.
    const target = event.target instanceof Element && event.target.closest('dialog:not([open])') === null ? event.target : document.body;
    const name = keyName(event);
    const boundTo = (key: string) => commands.find(({ keys }) => keys.includes(key));
    const command = boundTo(name) ?? (isTypedWithAlt(event) ? boundTo(event.key) : undefined);
    if (command === undefined) return;
    // VS Code listens on the window, and would run its own Undo or Go Back. It still gets plain keys, which can end a chord.
    if (event.ctrlKey || event.metaKey || event.altKey) event.stopPropagation();
    if (target.closest('input:not([type=checkbox]), select, textarea, dialog[open]') !== null) return;
    // A control that has used the key may be gone by now, as the dialog of a note is after Enter.
    if (event.defaultPrevented || needsKey(target, name)) return;
    event.preventDefault();
    run(command.id);
  });
}
