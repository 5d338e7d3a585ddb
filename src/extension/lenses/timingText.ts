// Formats the times of a function or an await for the source code.

import type { Percentiles, SiteTiming } from '../../protocol/siteTiming.ts';
import { minCountForP99 } from '../../protocol/statistics.ts';
import { formatCount, formatDuration } from '../../text/format.ts';
import { t, translateCount } from '../../text/translate.ts';

/** `12 calls · ran a median of 40 µs (max 1.2 ms) · 1 did not finish`; for an await, `12× waited 580 ms in total (max 210 ms)`. */
export function timingText({ kind, ended, pending, running, waiting, waitedNs }: SiteTiming): string {
  const time = ({ medianNs, p99Ns, maxNs }: Percentiles): string => {
    const slow = ended < minCountForP99 ? `max ${formatDuration(maxNs)}` : `p99 ${formatDuration(p99Ns)}`;
    // The median of two would be the shorter one.
    if (ended === 2) return t('{0} and {1}', formatDuration(medianNs), formatDuration(maxNs));
    return ended === 1 ? formatDuration(medianNs) : t('a median of {0} ({1})', formatDuration(medianNs), slow);
  };
  // The median of an await hides the few waits that took its time.
  const waited = (times: Percentiles): string =>
    kind === 'await' && ended > 1
      ? t('{0}× waited {1} in total (max {2})', formatCount(ended), formatDuration(waitedNs), formatDuration(times.maxNs))
      : t('waited {0}', time(times));
  const parts = [
    kind === 'function' && translateCount(ended + pending, 'call', 'calls'),
    running !== null && t('ran {0}', time(running)),
    waiting !== null && waited(waiting),
    // A call that has ended the process is not waiting.
    pending > 0 && (kind === 'await' ? t('{0} still waiting', formatCount(pending)) : t('{0} did not finish', formatCount(pending))),
  ];
  return parts.filter((part) => part !== false).join(' · ');
}
