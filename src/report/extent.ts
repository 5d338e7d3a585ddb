// Says how much of a run the rules could check. Every verdict on a trace starts from this.

import { hasRunNoTest } from '../analysis/activities/tests.ts';
import { hasReachedLimit } from '../analysis/cutSearches.ts';
import { observationsOf } from '../analysis/observations.ts';
import { assertUnreachable } from '../model/assertUnreachable.ts';
import type { Trace, TraceHeader } from '../model/trace/trace.ts';
import { t } from '../text/translate.ts';

/**
 * - `checked`: all that the user has chosen to record. A level, a pause and a time range are such choices.
 * - `incomplete`: the tracer or the analysis has dropped detail by itself, or the file is damaged.
 * - `empty`, `imported`, `no test`: there was nothing to check.
 */
export type Extent = 'checked' | 'incomplete' | 'empty' | 'imported' | 'no test';

/** Valid only after the findings were collected. */
export function extentOf(trace: Trace, isDamaged = false): Extent {
  const { header } = trace;
  if (header.imported !== undefined) return 'imported';
  if (isDamaged || header.hasUnreadRecords) return 'incomplete';
  if (trace.threads.length === 0 && header.dropped === 0) return 'empty';
  if (lacksDetail(trace)) return 'incomplete';
  if (hasRunNoTest(trace)) return 'no test';
  return header.isUninstrumented ? 'incomplete' : 'checked';
}

function lacksDetail(trace: Trace): boolean {
  const { hasLostDetail, lostAtMost } = trace.header;
  const hasTracerFailed = observationsOf(trace, 'detailLost').length > 0;
  return Boolean(hasLostDetail) || lostAtMost > 0 || hasTracerFailed || hasReachedLimit(trace);
}

/** Whether no file was instrumented, and the trace has no other reason for it than that the user's code may be among the packages. */
export function mayNeedInclude(trace: Trace): boolean {
  const { isUninstrumented, hasCoverage } = trace.header;
  return isUninstrumented === true && !hasCoverage && !hasRunNoTest(trace);
}

/** The headline that takes the place of "No findings". */
export function describeExtent(extent: Exclude<Extent, 'checked'>, { hasCoverage }: Pick<TraceHeader, 'hasCoverage'>): string {
  switch (extent) {
    case 'incomplete':
      return hasCoverage
        ? t('Incomplete: functions are not recorded under code coverage. Record the run without coverage')
        : t('Incomplete: a part of the run could not be checked, so problems can be missing');
    case 'empty':
      return t('Not checked for problems, because nothing was recorded');
    case 'imported':
      return t('Not checked for problems, because the trace is imported');
    case 'no test':
      return t('No test ran. Check the filter of the test runner');
    default:
      return assertUnreachable(extent);
  }
}
