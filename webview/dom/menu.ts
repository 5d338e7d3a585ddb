// A button that opens a menu below itself.

import { type Attributes, button, type Child, element } from './element.ts';
import { handleMenuKey } from './menuKeys.ts';

let menuCount = 0;

/** `groups`: of {@link menuItem}s. `attributes` and `label` are those of the button. */
export function createMenu(attributes: Attributes, label: readonly Child[], groups: readonly (readonly HTMLElement[])[]): HTMLElement {
  const items = groups.map((group) => element('div', {}, ...group));
  const list = element('div', { class: 'menu', id: `menu-${++menuCount}`, popover: 'auto' }, ...items);
  const opener = element('button', { ...attributes, popovertarget: list.id }, ...label);
  list.addEventListener('beforetoggle', () => {
    const { left, bottom } = opener.getBoundingClientRect();
    list.style.setProperty('--opener-left', `${left}px`);
    list.style.setProperty('--opener-bottom', `${bottom}px`);
  });
  const menu = element('div', { class: 'with-menu' }, opener, list);
  menu.addEventListener('keydown', (event) => handleMenuKey(list, event));
  return menu;
}

/** It closes its menu before it runs. */
export function menuItem(attributes: Attributes, run: () => void, ...content: readonly Child[]): HTMLButtonElement {
  const choose = (): void => {
    item.closest<HTMLElement>('.menu')?.hidePopover();
    run();
  };
  const item = button(attributes, choose, ...content);
  return item;
}
