// The section with the calls of the selected request or test: a tree, with a bar for the time of each.

import { shortLocation } from '../../../src/model/trace/sourceLocation.ts';
import type { WorkRow, WorkTree } from '../../../src/protocol/workTree.ts';
import { t } from '../../../src/text/translate.ts';
import { button, element } from '../../dom/element.ts';
import { barList, section } from '../../dom/sections.ts';
import { cssHue } from '../../theme/theme.ts';
import { type LinkActions, sourceLink } from '../phrases.ts';

/** Deeper indentation would leave no room for names. */
const maxDepth = 8;

export function workSection({ rows, note }: WorkTree, hue: number, links: LinkActions): HTMLElement {
  const barOf = ({ select, depth, label, source, remarks, time, from, to }: WorkRow) => ({
    label: [
      button({ class: 'link text', 'data-link': 'select' }, () => links.select(select), label),
      ' ',
      source && sourceLink(source, links.reveal, shortLocation(source)),
      remarks === '' ? null : element('span', { class: 'dim' }, ` (${remarks})`),
    ],
    value: time,
    depth: Math.min(depth, maxDepth),
    start: from,
    fraction: to - from,
    color: cssHue(hue, select.kind === 'task' ? 'calling' : 'fill'),
  });
  return section(
    t('Its calls'),
    null,
    rows.length === 0 ? null : barList(rows.map(barOf)),
    note === '' ? null : element('p', { class: 'dim' }, note),
  );
}
