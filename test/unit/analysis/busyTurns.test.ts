// From when a thread was too busy to run a callback: by the turn of the event loop, or by the time at which a timer was due.

import { expect, it } from 'vitest';
import { unpolledFrom } from '../../../src/analysis/blocks/busyTurns.ts';
import { observationTypes } from '../../../src/model/facts/observations.ts';
import { replay } from '../../../src/replay/replay.ts';
import { segmentOf, testManifest } from '../../support/recordStream.ts';

const ms = 1e6;
const { busyTurn, timerOverdue } = observationTypes;

/** Each timer runs for a millisecond, in a turn of its own. Returns in milliseconds from when each was held up. */
function heldUpFrom(...timers: readonly { atMs: number; unpolledMs?: number; dueMs?: number }[]) {
  const segment = segmentOf({}, (records) => {
    records.string('Timeout');
    for (const at of timers.keys()) records.asyncInit(ms, at + 2, 1, 1);
    for (const [at, { atMs, unpolledMs, dueMs }] of timers.entries()) {
      const [startNs, endNs] = [atMs * ms, (atMs + 1) * ms];
      records.asyncBefore(startNs, at + 2);
      if (dueMs) records.observation(startNs, timerOverdue.code, 0, timerOverdue.fields.encode({ dueNs: dueMs * ms }));
      records.asyncAfter(endNs, at + 2);
      if (unpolledMs) records.observation(endNs, busyTurn.code, 0, busyTurn.fields.encode({ startNs, unpolledNs: unpolledMs * ms }));
    }
    records.end(100 * ms, 0, 0);
  });
  const trace = replay(testManifest, [segment]);
  const starts = Array.from({ length: trace.slices.count }, (_, slice) => trace.slices.startNs.at(slice));
  return timers.map(({ atMs }) => {
    const fromNs = unpolledFrom(trace, starts.indexOf(atMs * ms));
    return fromNs && fromNs / ms;
  });
}

it('a callback is held up from the last poll before its own turn, and not at all if that turn has no record', () => {
  const timers = [{ atMs: 10, unpolledMs: 5 }, { atMs: 20 }, { atMs: 30, unpolledMs: 25 }, { atMs: 40 }];
  expect(heldUpFrom(...timers)).toEqual([5, undefined, 25, undefined]);
});

it('an overdue timer is held up from when it was due, whether or not its turn has a record', () => {
  expect(heldUpFrom({ atMs: 10, unpolledMs: 8, dueMs: 3 }, { atMs: 20, dueMs: 15 })).toEqual([3, 15]);
});
