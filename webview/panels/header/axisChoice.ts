// The choice between time and steps, which stands at the axis of each view.

import { t, translatable } from '../../../src/text/translate.ts';
import { element } from '../../dom/element.ts';
import { icon } from '../../dom/icons.ts';
import { createMenu, menuItem } from '../../dom/menu.ts';

type Axis = 'logical' | 'real';

const axes: Readonly<Record<Axis, { readonly label: string; readonly name: string; readonly meaning: string }>> = {
  real: { label: translatable('Axis: time'), name: translatable('Time'), meaning: translatable('how long things took') },
  logical: { label: translatable('Axis: steps'), name: translatable('Steps'), meaning: translatable('in which order they happened') },
};

interface AxisChoice {
  readonly element: HTMLElement;
  show(axis: Axis): void;
}

/** `toggle` changes to the other axis. */
export function createAxisChoice(tooltip: string, toggle: () => void): AxisChoice {
  let shown: Axis = 'real';
  const label = element('span', {}, t(axes[shown].label));
  const items = (Object.keys(axes) as Axis[]).map((axis) => {
    const { name, meaning } = axes[axis];
    const choose = (): void => void (axis !== shown && toggle());
    return menuItem(
      { 'data-axis': axis, 'aria-pressed': String(axis === shown) },
      choose,
      t(name),
      element('span', { class: 'dim' }, t(meaning)),
    );
  });
  return {
    element: createMenu({ class: 'axis-choice', title: tooltip }, [label, icon('collapse')], [items]),
    show(axis) {
      if (axis === shown) return;
      shown = axis;
      label.textContent = t(axes[axis].label);
      for (const item of items) item.ariaPressed = String(item.dataset['axis'] === axis);
    },
  };
}
