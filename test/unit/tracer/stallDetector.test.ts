// When a stall is recorded, and what it sets off.

import { expect, it, vi } from 'vitest';
import { spanKinds } from '../../../src/model/vocabulary.ts';
import { Clock } from '../../../src/tracer/base/clock.ts';
import { LostTime } from '../../../src/tracer/tasks/lostTime.ts';
import { StallDetector } from '../../../src/tracer/tasks/stallDetector.ts';

it('a stall before an idle time is recorded once, when no callback can count as delayed by it any more', () => {
  let nowMs = 1000;
  const clock = new Clock(0n, () => nowMs);
  const detector = new StallDetector({ clock } as never, 50e6, new LostTime({} as never, undefined));
  const record = vi.spyOn(detector, 'record').mockReturnValue();
  detector.restart(clock.read());
  nowMs = 5000;
  clock.read();
  const checkAt = (timeMs: number) => {
    nowMs = timeMs;
    // The promise hooks also read the clock for the tracer's own timer.
    clock.read();
    return `${detector.endIdleTurn() ? 'again' : 'done'} ${record.mock.calls.length}`;
  };
  expect([5001, 5015, 5079, 5083, 5095].map(checkAt)).toEqual(['again 0', 'again 0', 'again 0', 'done 1', 'done 1']);
});

/** Records a stall from 1 s to 2 s. Returns the spans, with their start and length in milliseconds, and what the stall has set off. */
function stallWith({ waitedMs = 0, asleepMs = 0, continuedMs = undefined as number | undefined }) {
  const clock = new Clock(null, () => 2000);
  const effects: string[] = [];
  const span = (time, kind, ago, ns) => effects.push(`${spanKinds[kind]} ${(time - ago) / 1e6} +${ns / 1e6}`);
  const triggers = { onStall: (_start, _ns, ownNs) => effects.push(`own ${ownNs / 1e6}`) };
  const observe = (_kind, _site, { ns, agoNs }) => span(2e9, spanKinds.indexOf('stopped'), agoNs + ns, ns);
  const recorder = { clock, observe, begin: () => ({ span }), triggers, lookCloser: () => effects.push('look') } as never;
  const addon = {
    watchContinues() {},
    takeSleep() {},
    takeTimes: (buffer) => new Float64Array(buffer).set([waitedMs * 1e6, asleepMs * 1e6]),
    sinceContinued: () => continuedMs && (2000 - continuedMs) * 1e6,
  };
  new StallDetector(recorder, 50e6, new LostTime(recorder, addon as never)).record(2e9, 1e9, 1e9);
  return effects;
}

it.each([
  ['computing', {}, ['stall 1000 +1000', 'own 1000', 'look']],
  ['a blocking call', { asleepMs: 990 }, ['stall 1000 +1000', 'own 1000', 'look']],
  ['a blocking call after an earlier stop', { asleepMs: 990, continuedMs: 900 }, ['stall 1000 +1000', 'own 1000', 'look']],
  ['a wait for a CPU', { waitedMs: 950 }, ['stall 1000 +1000', 'own 50']],
  ['a stop', { asleepMs: 900, continuedMs: 1990 }, ['stopped 1090 +900', 'stall 1000 +1000', 'own 100']],
  ['a stop, and then a blocking call', { asleepMs: 990, continuedMs: 1300 }, ['stopped 1000 +300', 'stall 1000 +1000', 'own 700', 'look']],
])('only the own time of a stall starts a closer look or saves a trace: %s', (_, times, effects) => {
  expect(stallWith(times)).toEqual(effects);
});
