// Offers to look for the nodes of a program whose Messages view is empty.

import { isAuto } from '../../src/model/trace/survey.ts';
import type { Overview } from '../../src/protocol/timelineSource.ts';
import { t } from '../../src/text/translate.ts';
import { button, element } from '../dom/element.ts';
import type { ViewHost } from '../host/host.ts';
import type { DiagramState } from './diagramControl.ts';
import { withWholeOptions } from './wholeOptions.ts';

/** Whether a finished run has no messages, and has not looked for its nodes. */
export function lacksNodes(diagram: DiagramState['diagram'], { ended, isImported, fields }: Overview): boolean {
  const isEmpty =
    diagram !== null && !diagram.isPartial && !diagram.simulation && diagram.names.every(({ count, isHidden }) => count === 0 || isHidden);
  return isEmpty && ended !== null && !isImported && !isAuto(fields?.instances);
}

export function nodeOffer(editor: ViewHost['editor']): readonly HTMLElement[] {
  const text = t('If the nodes are objects in one thread, --instances auto finds them. It runs the program twice.');
  return [
    element('p', {}, ...withWholeOptions(text)),
    ...(editor === null ? [] : [button({}, () => editor.recordMore('instances'), t('Record More…'))]),
  ];
}
