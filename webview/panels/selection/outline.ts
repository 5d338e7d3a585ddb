// The tree of events: the timeline for screen readers. It is visible while it has the focus, and its focused item is the selection.

import { t } from '../../../src/text/translate.ts';
import { element } from '../../dom/element.ts';
import type { CommandId } from '../../input/commands.ts';
import { createSerialQueue } from '../../state/serialQueue.ts';
import type { ViewContext } from '../viewContext.ts';
import { type OutlineNode, OutlineNodes } from './outlineNodes.ts';

export function createOutline({ source, store, selecting, announcer, onError }: ViewContext, run: (id: CommandId) => void): HTMLElement {
  const tree = element('div', { class: 'outline', role: 'tree', tabindex: 0, 'aria-label': t('Events in causal order') });
  const nodes = new OutlineNodes(tree, (parent, skipped) => source.outline(parent, skipped > 0 ? 0 : store.get().window.fromNs, skipped));
  const queue = createSerialQueue();
  const enqueue = (work: () => Promise<unknown>): void => void queue.enqueue(work).catch(onError);
  const goTo = async (node: OutlineNode | null | undefined): Promise<void> => {
    if (node === null || node === undefined) return;
    await nodes.activate(node);
    await selecting.select(node.select, { reveal: node.parent === null ? 'no' : 'pan' });
  };
  const expand = async (node: OutlineNode): Promise<void> => {
    if (!(await nodes.expand(node)))
      announcer.showToast(node.parent === null ? t('No events in or after the visible time') : t('No known effect'));
  };
  const keys: Readonly<Record<string, (node: OutlineNode) => unknown>> = {
    ArrowDown: (node) => goTo(nodes.beside(node, 1)),
    ArrowUp: (node) => goTo(nodes.beside(node, -1)),
    ArrowRight: (node) => (nodes.isExpanded(node) ? goTo(nodes.beside(node, 1)) : expand(node)),
    ArrowLeft: (node) => (nodes.isExpanded(node) ? nodes.collapse(node) : goTo(node.parent)),
    Home: () => goTo(nodes.all.at(0)),
    End: () => goTo(nodes.all.at(-1)),
    Enter: (node) => goTo(node).then(() => run('reveal')),
    ' ': goTo,
  };
  tree.addEventListener('keydown', (event) => {
    if (!Object.hasOwn(keys, event.key) || event.altKey || event.ctrlKey || event.metaKey) return;
    event.preventDefault();
    enqueue(async () => nodes.active && keys[event.key](nodes.active));
  });
  tree.addEventListener('click', ({ target }) => enqueue(() => goTo(nodes.all.find(({ item }) => item === target))));
  // It keeps its place as long as its item is selected. Otherwise, the trace or the visible time may have changed.
  tree.addEventListener('focus', () => nodes.active?.select !== store.get().selection && enqueue(() => nodes.reset()));
  store.subscribe(({ selection }, before) => {
    if (selection === null && before.selection !== null && document.activeElement === tree) enqueue(() => nodes.reset());
  });
  return tree;
}
