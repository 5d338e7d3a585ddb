// The section "Threads": one strip for each thread of each process.

import { t } from '../../text/translate.ts';
import type { TraceIndex } from '../traceIndex.ts';
import type { RowBuilder } from './rowBuilder.ts';

/** The space above and below the strip is for messages. */
const size = { height: 66, barTop: 14, barHeight: 38 };

export function addThreadRows(builder: RowBuilder, { trace }: TraceIndex): void {
  builder.startSection(t('Threads'));
  for (const { lane } of trace.threads) {
    builder.add({ kind: 'thread', lane, facts: trace.lanes[trace.lanes[lane].parent]?.name ?? '', ...size }, 'thread');
  }
}
