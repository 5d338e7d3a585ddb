// The menu of the header: a button that opens groups of commands with their keys.

import { t } from '../../../src/text/translate.ts';
import { button, element } from '../../dom/element.ts';
import { icon } from '../../dom/icons.ts';
import { type Command, type CommandId, keyLabel } from '../../input/commands.ts';

interface Menu {
  readonly element: HTMLElement;
  item(id: CommandId): HTMLButtonElement;
}

export function createMenu(groups: readonly (readonly Command[])[], run: (id: CommandId) => void): Menu {
  const list = element('div', { class: 'menu', id: 'menu', popover: 'auto' });
  const items = new Map<CommandId, HTMLButtonElement>();
  for (const { id, title, keys } of groups.flat()) {
    const choose = (): void => {
      list.hidePopover();
      run(id);
    };
    items.set(id, button({ 'data-command': id }, choose, t(title), keys.length === 0 ? null : element('kbd', {}, keyLabel(keys[0]))));
  }
  const item = (id: CommandId): HTMLButtonElement => items.get(id)!;
  list.append(...groups.map((group) => element('div', {}, ...group.map(({ id }) => item(id)))));
  const opener = element('button', { class: 'outlined', popovertarget: list.id, title: t('More'), 'aria-label': t('More') }, icon('more'));
  const menu = element('div', { class: 'more' }, opener, list);
  menu.addEventListener('keydown', (event) => {
    if (!list.matches(':popover-open')) return;
    // The browser closes the menu. The selection stays.
    if (event.key === 'Escape') event.stopPropagation();
    if (event.key === 'ArrowDown' || event.key === 'ArrowUp') moveFocus([...items.values()], event);
  });
  return { element: menu, item };
}

function moveFocus(items: readonly HTMLButtonElement[], event: KeyboardEvent): void {
  event.preventDefault();
  const usable = items.filter((item) => !item.disabled && item.checkVisibility());
  if (event.key === 'ArrowUp') usable.reverse();
  usable[(usable.findIndex((item) => item.matches(':focus')) + 1) % usable.length].focus();
}
