// The section "Your functions".

import { formatCount } from '../../text/format.ts';
import { t } from '../../text/translate.ts';
import type { TraceIndex } from '../traceIndex.ts';
import type { RowBuilder } from './rowBuilder.ts';
import { rowKey } from './rowKey.ts';
import type { RowOptions } from './rowLayout.ts';
import { trackSize } from './trackSize.ts';

export function addFunctionRows(builder: RowBuilder, index: TraceIndex, options: RowOptions): void {
  const add = (lane: number, level: number): void => {
    const group = index.groups.get(lane)!;
    const grouping = options.oneTaskPerRow.includes(lane) ? 'oneTaskPerRow' : 'packed';
    const tracks = builder.isHidden(level) ? 1 : group.rowCount(grouping);
    builder.add({ kind: 'tasks', lane, level, facts: `×${formatCount(group.tasks.length)}`, ...trackSize(0, tracks) }, grouping);
    for (let track = 1; track < tracks; track++) builder.addTrack(trackSize(track, tracks), grouping);
  };
  builder.startSection(t('Your functions'));
  for (const [thread, { lane }] of index.trace.threads.entries()) {
    const groups = index.children[lane].filter((child) => index.groups.has(child));
    const row = { kind: 'group', lane, collapsible: true } as const;
    builder.add({ ...row, key: rowKey('functions', lane), collapsed: thread > 4 }, 'nothing');
    for (const child of groups) if (index.trace.lanes[child].source > 0) add(child, 1);
    builder.add({ ...row, key: rowKey('runtime', lane), level: 1, label: t('Node and libraries'), collapsed: true }, 'nothing');
    for (const child of groups) if (index.trace.lanes[child].source === 0) add(child, 2);
  }
}
