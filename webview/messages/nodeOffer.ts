// Offers to look for the nodes of a program whose Messages view is empty.

import { isAuto } from '../../src/model/trace/survey.ts';
import type { Overview } from '../../src/protocol/timelineSource.ts';
import { t } from '../../src/text/translate.ts';
import { button, element } from '../dom/element.ts';
import type { ViewHost } from '../host/host.ts';
import type { DiagramState } from './diagramControl.ts';
import { withWholeOptions } from './wholeOptions.ts';

export function nodeOffer(diagram: DiagramState['diagram'], overview: Overview, editor: ViewHost['editor']): readonly HTMLElement[] {
  const isEmpty = diagram !== null && !diagram.isPartial && !diagram.simulation && diagram.names.every(({ isHidden }) => isHidden);
  if (!isEmpty || overview.ended === null || overview.isImported || isAuto(overview.fields?.instances)) return [];
  const text = t('If the nodes are objects in one thread, --instances auto finds them. It runs the program twice.');
  return [element('p', {}, ...withWholeOptions(text)), ...(editor === null ? [] : [button({}, () => editor.findNodes(), t('Find Nodes'))])];
}
