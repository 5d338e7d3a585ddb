// The tabs above the pages of a panel, each with an optional count.

import { button, element } from './element.ts';

export interface Tabs<Name extends string> {
  readonly element: HTMLElement;
  select(name: Name): void;
  setCount(name: Name, count: string): void;
  setDisabled(name: Name, isDisabled: boolean): void;
}

/** A tab shows one of its pages at a time. */
type Tab = readonly [title: string, ...pages: HTMLElement[]];

/** The first tab is selected. `choose` has to call `select`. Names must be unique in the document. */
export function createTabs<Name extends string>(tabs: Readonly<Record<Name, Tab>>, choose: (name: Name) => void): Tabs<Name> {
  const names = Object.keys(tabs) as Name[];
  const buttons = names.map((name) => createTab(`tab-${name}`, tabs[name], () => choose(name)));
  const list = element('div', { class: 'tabs', role: 'tablist' }, ...buttons);
  list.addEventListener('keydown', ({ key, target }) => {
    if (key !== 'ArrowLeft' && key !== 'ArrowRight') return;
    const usable = buttons.filter(({ disabled }) => !disabled);
    const next = usable.at((usable.indexOf(target as HTMLButtonElement) + (key === 'ArrowLeft' ? -1 : 1)) % usable.length)!;
    next.focus();
    next.click();
  });
  const select = (selected: Name): void => {
    for (const [at, name] of names.entries()) {
      buttons[at].ariaSelected = String(name === selected);
      buttons[at].tabIndex = name === selected ? 0 : -1;
    }
  };
  select(names[0]);
  return {
    element: list,
    select,
    setCount(name, count) {
      const label = buttons[names.indexOf(name)].lastElementChild!;
      // Replacing the text during a press would lose the click.
      if (label.textContent !== count) label.textContent = count;
    },
    setDisabled: (name, isDisabled) => void buttons[names.indexOf(name)].toggleAttribute('disabled', isDisabled),
  };
}

function createTab(id: string, [title, ...pages]: Tab, choose: () => void): HTMLButtonElement {
  for (const [at, page] of pages.entries()) Object.assign(page, { id: `${id}-${at}`, role: 'tabpanel', ariaLabel: title });
  const attributes = { role: 'tab', 'aria-controls': pages.map((page) => page.id).join(' ') };
  return button(attributes, choose, title, ' ', element('span', { class: 'count' }));
}
