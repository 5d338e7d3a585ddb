// The menus of the nodes of a running cluster, which kill or restart their commands.

import { type NodeAction, nodeActions } from '../../src/model/contract/cluster.ts';
import { t, translatable } from '../../src/text/translate.ts';
import { button, element } from '../dom/element.ts';
import { icon } from '../dom/icons.ts';
import { handleMenuKey } from '../dom/menuKeys.ts';

const titles: Readonly<Record<NodeAction, string>> = { kill: translatable('Kill'), restart: translatable('Restart') };

export interface MenuNode {
  readonly name: string;
  /** The position of its command in the cluster; −1 if it has none, and so no menu. */
  readonly start: number;
}

/** The function fills `overlay`, which has one row of a grid for each node. An open menu stays while the nodes do. */
export function createNodeMenus(
  overlay: HTMLElement,
  act: (action: NodeAction, start: number) => void,
): (nodes: readonly MenuNode[]) => void {
  let shown = '[]';
  return (nodes) => {
    if (shown === JSON.stringify(nodes)) return;
    shown = JSON.stringify(nodes);
    overlay.replaceChildren(...nodes.map((node) => (node.start < 0 ? element('div') : menuOf(node, act))));
  };
}

function menuOf({ name, start }: MenuNode, act: (action: NodeAction, start: number) => void): HTMLElement {
  const choose = (action: NodeAction): void => {
    list.hidePopover();
    act(action, start);
  };
  const items = nodeActions.map((action) => button({}, () => choose(action), t(titles[action])));
  const list = element('div', { class: 'menu', popover: 'auto' }, element('div', {}, ...items));
  list.addEventListener('keydown', (event) => handleMenuKey(list, event));
  const open = (event: Event): void => {
    event.preventDefault();
    const { left, bottom } = opener.getBoundingClientRect();
    list.style.inset = `${Math.min(bottom, innerHeight - 80)}px auto auto ${left}px`;
    list.showPopover();
    items[0].focus();
  };
  const label = t('Kill or restart {0}', name);
  const opener = button({ class: 'outlined opener', title: label, 'aria-label': label, 'aria-haspopup': 'true' }, open, icon('more'));
  const row = element('div', {}, opener, list);
  row.addEventListener('contextmenu', open);
  return row;
}
