// Explains the waits for something to close, such as `await pool.end()`: what is still open is their cause, not their effect.

import { translatableText } from '../../model/texts/translatableText.ts';
import type { WaitIndex } from '../../model/trace/indexes.ts';
import { factsAt } from '../../model/trace/sourceLocation.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { relatedAt } from '../findings/finding.ts';
import type { Found } from '../findings/rule.ts';
import { observationsOf } from '../observations.ts';
import { placeOf } from '../waitGraph/describeWaits.ts';

const closers = /^(?:end|close|destroy|drain|quit|\$?disconnect)$/;
const maxSites = 3;

export function isClosingWait(trace: Trace, wait: WaitIndex): boolean {
  return wait >= 0 && closers.test(factsAt(trace, trace.waits.source[wait]).awaitedName ?? '');
}

/** Null unless the wait closes a pool from which the program has taken connections. O(observations). */
export function describeClosingPool(trace: Trace, wait: WaitIndex, { related }: Pick<Found, 'related'>): Partial<Found> | null {
  if (!isClosingWait(trace, wait)) return null;
  const { waits, tasks } = trace;
  const task = waits.task[wait];
  const use = observationsOf(trace, 'poolUsed').findLast((row) => row.task === task);
  if (use === undefined || use.lock === 0 || placeOf(trace, use.source) !== placeOf(trace, waits.source[wait])) return null;
  const leases = observationsOf(trace, 'leaseRequested', 'lockRequested').filter(
    (row) => row.lock === use.lock && tasks.thread[row.task] === tasks.thread[task],
  );
  const sites = [...new Set(leases.map(({ source }) => source).reverse())].slice(0, maxSites);
  if (sites.length === 0) return null;
  return {
    suggestion: translatableText(
      'A pool waits for its connections before it closes. Check that each is released on every path, not only closed.',
    ),
    related: sites
      .flatMap((source) => relatedAt(trace, source, translatableText('A connection of this pool was requested here')))
      .concat(related),
  };
}
