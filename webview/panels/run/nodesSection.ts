// Offers to draw the objects of a small program in one thread as nodes.

import type { Overview } from '../../../src/protocol/timelineSource.ts';
import { t } from '../../../src/text/translate.ts';
import { button, type Child, element } from '../../dom/element.ts';
import { section } from '../../dom/sections.ts';
import type { ViewHost } from '../../host/host.ts';

/** A plain run does not record objects, so only the user knows whether there are nodes. */
export function nodesSection({ counts, ended, fields, isAboutMessages }: Overview, editor: ViewHost['editor']): Child {
  const hasNodes = counts.threads > 1 || isAboutMessages || fields?.instances !== undefined;
  if (editor === null || ended === null || hasNodes) return null;
  const title = t('If the nodes are objects in one thread, --instances auto finds them. It runs the program twice.');
  const action = button({ class: 'outlined', title }, () => editor.findNodes(), t('Find Nodes'));
  return section(t('Objects that send messages?'), null, element('p', {}, action));
}
