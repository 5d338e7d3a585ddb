// Says which CPU samples of `--profile` have no records.

import { findLostSamples } from '../analysis/account/missingSamples.ts';
import { threadName } from '../analysis/threadNames.ts';
import type { Trace } from '../model/trace/trace.ts';
import { formatCount, formatDuration } from '../text/format.ts';
import { t } from '../text/translate.ts';

const maxNamedThreads = 3;

/** One sentence, or none. */
export function describeLostSamples(trace: Trace): readonly string[] {
  const lost = findLostSamples(trace);
  if (lost.length === 0) return [];
  const named = lost.slice(0, maxNamedThreads).map(({ thread, ns }) => `${threadName(trace, thread)} (${formatDuration(ns)})`);
  const rest = lost.length - named.length;
  const threads = rest > 0 ? t('{0} and {1} more', named.join(', '), formatCount(rest)) : named.join(', ');
  return [
    t('The last CPU samples of these threads are missing, because the threads were killed or had not written them yet: {0}.', threads),
  ];
}
