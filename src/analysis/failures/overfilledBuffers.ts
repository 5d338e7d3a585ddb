// Finds the lines that kept writing to a full stream.

import type { Observation } from '../../model/facts/observations.ts';
import { type TranslatableText, translatableText } from '../../model/texts/translatableText.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { isProvokedByTest } from '../findings/provoked.ts';
import { observationsOf } from '../observations.ts';

export type Overfill = Observation<'bufferOverfilled'>;

/** The largest of each thread and line, the last one first. O(observations). */
export function findOverfills(trace: Trace): readonly Overfill[] {
  const rows = observationsOf(trace, 'bufferOverfilled').filter(
    ({ task, source, timeNs }) => source !== 0 && !isProvokedByTest(trace, trace.tasks.thread[task], timeNs),
  );
  const groups = Map.groupBy(rows, ({ task, source }) => `${trace.tasks.thread[task]} ${source}`).values();
  return Array.from(groups, (alike) => alike.reduce((a, b) => (b.size > a.size ? b : a))).sort((a, b) => b.timeNs - a.timeNs);
}

export function amountOf({ isObjects, size }: Overfill): TranslatableText | { readonly bytes: number } {
  return isObjects ? translatableText('{0} objects', { count: size }) : { bytes: size };
}

export function adviceForOverfill({ isReadable }: Overfill): TranslatableText {
  return isReadable
    ? translatableText(
        'Stop adding chunks while the stream is full, and go on when it asks for more. Or create it from an async generator.',
      )
    : translatableText('When the stream is full, wait for "drain" or for writer.ready before the next write. Or use pipeline.');
}
