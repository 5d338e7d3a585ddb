// Says in the details of a wait what shortening it would gain.

import { canPredictQuickly, savingIfHalved, waitsAtLine } from '../../analysis/path/whatIf.ts';
import type { WaitIndex } from '../../model/trace/indexes.ts';
import { sourceLocation } from '../../model/trace/sourceLocation.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Detail } from '../../protocol/timelineSource.ts';
import { formatCount, formatDuration } from '../../text/format.ts';
import { t } from '../../text/translate.ts';

/** Predictions are not more exact than this. */
const minNs = 1e6;

/** Empty for a short or open wait, and if the trace allows no quick prediction. */
export function whatIfFacts(trace: Trace, wait: WaitIndex): Detail['facts'] {
  const { waits } = trace;
  if (!(waits.endNs.at(wait) - waits.startNs.at(wait) >= 2 * minNs) || !canPredictQuickly(trace)) return [];
  const location = sourceLocation(trace, waits.source[wait]);
  const atLine = location === null ? [] : waitsAtLine(trace, location);
  const effectOf = (halved: readonly WaitIndex[]): string => {
    const savedNs = savingIfHalved(trace, halved);
    return savedNs < minNs ? t('the run would end no earlier') : t('the run would end {0} earlier', formatDuration(savedNs));
  };
  const own = effectOf([wait]);
  const text = atLine.length < 2 ? own : t('{0}; with all {1} waits at this line, {2}', own, formatCount(atLine.length), effectOf(atLine));
  return [{ name: t('if half as long'), value: [{ text }] }];
}
