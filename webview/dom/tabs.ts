// The tabs above the pages of a panel, each with an optional count.

import { button, element } from './element.ts';

export interface Tabs<Name extends string> {
  readonly element: HTMLElement;
  select(name: Name): void;
  setCount(name: Name, count: string): void;
  setDisabled(name: Name, isDisabled: boolean): void;
}

/** The first tab is selected. `choose` has to call `select`. */
export function createTabs<Name extends string>(titles: Readonly<Record<Name, string>>, choose: (name: Name) => void): Tabs<Name> {
  const names = Object.keys(titles) as Name[];
  const buttons = names.map((name) => button({ role: 'tab' }, () => choose(name), titles[name], ' ', element('span', { class: 'count' })));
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
