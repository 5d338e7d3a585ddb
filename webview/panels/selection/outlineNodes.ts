// The visible nodes of the tree of events. Children are loaded in parts, when the user gets to them.

import type { OutlinePage } from '../../../src/protocol/causes.ts';
import type { Selection } from '../../../src/protocol/selection.ts';
import { element } from '../../dom/element.ts';

export interface OutlineNode {
  readonly select: Selection;
  readonly parent: OutlineNode | null;
  readonly level: number;
  readonly name: string;
  readonly item: HTMLElement;
  /** For the last loaded child of a node that has more. */
  next: number | null;
}

type Load = (parent: Selection | null, skipped: number) => Promise<OutlinePage>;

export class OutlineNodes {
  /** From top to bottom. */
  all: OutlineNode[] = [];
  active: OutlineNode | null = null;
  readonly #tree: HTMLElement;
  readonly #load: Load;
  #lastId = 0;

  constructor(tree: HTMLElement, load: Load) {
    this.#tree = tree;
    this.#load = load;
  }

  async reset(): Promise<void> {
    this.all = [];
    this.active = null;
    this.#tree.replaceChildren();
    if (await this.#insert(null, 0, 0)) await this.activate(this.all[0]);
  }

  beside(node: OutlineNode, offset: 1 | -1): OutlineNode | undefined {
    return this.all[this.all.indexOf(node) + offset];
  }

  async activate(node: OutlineNode): Promise<void> {
    this.active?.item.removeAttribute('aria-selected');
    this.active = node;
    node.item.ariaSelected = 'true';
    this.#tree.setAttribute('aria-activedescendant', node.item.id);
    node.item.scrollIntoView({ block: 'nearest' });
    if (node.next !== null) await this.#insert(node.parent, node.next, this.all.indexOf(node) + 1);
    node.next = null;
  }

  isExpanded({ item }: OutlineNode): boolean {
    return item.ariaExpanded === 'true';
  }

  /** False if it has no children. */
  async expand(node: OutlineNode): Promise<boolean> {
    const hasChildren = await this.#insert(node, 0, this.all.indexOf(node) + 1);
    node.item.ariaExpanded = hasChildren ? 'true' : null;
    return hasChildren;
  }

  collapse(node: OutlineNode): void {
    const first = this.all.indexOf(node) + 1;
    const end = this.all.findIndex(({ level }, at) => at >= first && level <= node.level);
    for (const { item } of this.all.splice(first, (end < 0 ? this.all.length : end) - first)) item.remove();
    node.item.ariaExpanded = 'false';
  }

  async #insert(parent: OutlineNode | null, skipped: number, position: number): Promise<boolean> {
    let page = await this.#load(parent?.select ?? null, skipped);
    while (page.items.length === 0 && page.next !== null) page = await this.#load(parent?.select ?? null, page.next);
    const level = (parent?.level ?? 0) + 1;
    for (const [at, { name, select }] of page.items.entries()) {
      const duplicates = this.all.filter((other) => other.parent === parent && other.name === name).length;
      const attributes = { role: 'treeitem', id: `event-${++this.#lastId}`, 'aria-level': level, 'aria-expanded': 'false' };
      const item = element('div', attributes, duplicates === 0 ? name : `${name} (${duplicates + 1})`);
      item.style.setProperty('--level', String(level));
      this.#tree.insertBefore(item, this.all[position + at]?.item ?? null);
      this.all.splice(position + at, 0, { select, parent, level, name, item, next: at === page.items.length - 1 ? page.next : null });
    }
    return page.items.length > 0;
  }
}
