// The section "Activities": tests, requests and other named intervals.

import { t } from '../../text/translate.ts';
import { activityFacts } from '../activityRows.ts';
import type { TraceIndex } from '../traceIndex.ts';
import type { RowBuilder } from './rowBuilder.ts';
import { trackSize } from './trackSize.ts';

export function addActivityRows(builder: RowBuilder, index: TraceIndex): void {
  builder.startSection(t('Activities'));
  for (const lane of index.trace.laneOrder) {
    const tracks = index.activities.lanes.get(lane)?.rowEnds.length;
    if (tracks === undefined) continue;
    const row = { kind: 'activity', lane, facts: activityFacts(index, lane) } as const;
    if (tracks === 0) builder.add({ ...row, collapsible: true, collapsed: index.children[lane].length > 12 }, 'nothing');
    else builder.add({ ...row, level: 1, ...trackSize(0, tracks) }, 'nothing');
    if (!builder.isHidden(1)) for (let track = 1; track < tracks; track++) builder.addTrack(trackSize(track, tracks), 'nothing');
  }
}
