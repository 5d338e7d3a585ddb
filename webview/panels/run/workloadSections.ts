// The sections of a server, a pool or a pipeline in the tab Time: the parts of all requests, and how busy each thread or stage was.

import { shortLocation } from '../../../src/model/trace/sourceLocation.ts';
import type { RunStory } from '../../../src/protocol/runStory.ts';
import type { ShareRow } from '../../../src/protocol/workload.ts';
import { formatDuration, formatShare } from '../../../src/text/format.ts';
import { t } from '../../../src/text/translate.ts';
import { button, type Child, element } from '../../dom/element.ts';
import { type Bar, barList, section } from '../../dom/sections.ts';
import { cssHue } from '../../theme/theme.ts';
import { type LinkActions, sourceLink } from '../phrases.ts';

export function workloadSections({ workload }: RunStory, links: LinkActions): Child[] {
  if (workload === undefined) return [];
  return workload.tables.map(({ kind, title, total, rows, note }) =>
    section(
      title,
      null,
      element('p', { class: 'dim' }, total),
      barList(rows.map((row, at) => barOf(row, `${kind} ${at}`, workload.hues[row.thread], links))),
      note === '' ? null : element('p', { class: 'dim' }, note),
    ),
  );
}

function barOf(row: ShareRow, key: string, hue: number, links: LinkActions): Bar {
  const { label, place, select } = row;
  const attributes = { class: 'link covering', 'data-key': key, title: t('Select the longest part') };
  const title = select === null ? label : button(attributes, () => links.select(select), label);
  return {
    label: [title, ' ', place && sourceLink(place, links.reveal, shortLocation(place))],
    value: `${formatDuration(row.ns)} · ${formatShare(row)}`,
    fraction: row.share,
    color: cssHue(hue, row.isBusy ? 'fill' : 'calling'),
  };
}
