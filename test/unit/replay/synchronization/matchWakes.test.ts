// Matching notifies with the threads that they woke, compared with a simulated wait list.

import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { matchWakes as matchColumns } from '../../../../src/replay/synchronization/wakeMessages.ts';

interface Window {
  readonly startNs: number;
  readonly endNs: number;
}
type SleepWindow = Window & { readonly isWoken: boolean };
type NotifyWindow = Window & { readonly woken: number };

function matchWakes(sleeps: readonly SleepWindow[], notifies: readonly NotifyWindow[], mayMatch: Parameters<typeof matchColumns>[2]) {
  const timesOf = (windows: readonly Window[]) => ({
    startNs: Float64Array.from(windows, ({ startNs }) => startNs),
    endNs: Float64Array.from(windows, ({ endNs }) => endNs),
  });
  return matchColumns(
    { ...timesOf(sleeps), isWoken: (sleep) => sleeps[sleep].isWoken },
    { ...timesOf(notifies), woken: Int32Array.from(notifies, ({ woken }) => woken) },
    mayMatch,
  );
}

interface Execution {
  readonly sleeps: readonly SleepWindow[];
  readonly notifies: readonly NotifyWindow[];
  /** The notify that woke each sleep, or −1 if none did. */
  readonly truth: readonly number[];
}

type Step =
  | { readonly kind: 'sleep'; readonly early: number; readonly late: number }
  | { readonly kind: 'notify'; readonly most: number; readonly early: number; readonly late: number };

const margin = fc.nat(40);
const step: fc.Arbitrary<Step> = fc.oneof(
  fc.record({ kind: fc.constant('sleep' as const), early: margin, late: margin }),
  fc.record({ kind: fc.constant('notify' as const), most: fc.integer({ min: 1, max: 3 }), early: margin, late: margin }),
);

/** Simulates a wait list. Step `i` happens at `10 · i` ns; its recorded interval starts a little earlier and ends a little later. */
function execute(steps: readonly Step[]): Execution {
  const sleeps: { startNs: number; endNs: number; isWoken: boolean; readonly late: number }[] = [];
  const notifies: NotifyWindow[] = [];
  const truth: number[] = [];
  const list: number[] = [];
  steps.forEach((next, index) => {
    const now = 1000 + index * 10;
    if (next.kind === 'sleep') {
      list.push(sleeps.length);
      sleeps.push({ startNs: now - next.early, endNs: Number.POSITIVE_INFINITY, isWoken: false, late: next.late });
      truth.push(-1);
      return;
    }
    const woken = list.splice(0, next.most);
    if (woken.length === 0) return;
    for (const sleep of woken) {
      Object.assign(sleeps[sleep], { isWoken: true, endNs: now + sleeps[sleep].late });
      truth[sleep] = notifies.length;
    }
    notifies.push({ startNs: now - next.early, endNs: now + next.late, woken: woken.length });
  });
  return { sleeps, notifies, truth };
}

const executions = fc.array(step, { maxLength: 60 }).map(execute);
const anywhere = (): boolean => true;

describe('matchWakes', () => {
  it('property: never assigns a wrong notify', async () => {
    await fc.assert(
      fc.property(executions, ({ sleeps, notifies, truth }) => {
        matchWakes(sleeps, notifies, anywhere).notifyOf.forEach((notify, sleep) => {
          if (notify >= 0) expect(notify).toBe(truth[sleep]);
        });
      }),
      { numRuns: 1000 },
    );
  });

  it('property: assigns every notify when they do not overlap', async () => {
    const separateWakes = fc.array(fc.nat(5), { maxLength: 40 }).map((others) =>
      execute(
        others.flatMap((late): Step[] => [
          { kind: 'sleep', early: 0, late },
          { kind: 'notify', most: 1, early: 3, late: 3 },
        ]),
      ),
    );
    await fc.assert(
      fc.property(separateWakes, ({ sleeps, notifies, truth }) => {
        expect([...matchWakes(sleeps, notifies, anywhere).notifyOf]).toEqual(truth);
      }),
    );
  });

  it('assigns a notify when all other assignments are impossible', () => {
    const sleeps = [
      { startNs: 0, endNs: 50, isWoken: true },
      { startNs: 1, endNs: 100, isWoken: true },
    ];
    const notifies = [
      { startNs: 40, endNs: 41, woken: 1 },
      { startNs: 90, endNs: 91, woken: 1 },
    ];
    expect([...matchWakes(sleeps, notifies, anywhere).notifyOf]).toEqual([0, 1]);
  });

  it('leaves the waker unknown when two threads sleep and wake at the same time', () => {
    const window = { startNs: 0, endNs: 50, isWoken: true };
    const notify = { startNs: 40, endNs: 41, woken: 1 };
    const { notifyOf, isAmbiguous, missing } = matchWakes([window, window], [notify, notify], anywhere);
    expect([...notifyOf]).toEqual([-1, -1]);
    expect([...isAmbiguous]).toEqual([1, 1]);
    expect([...missing]).toEqual([1, 1]);
    const apart = matchWakes([window, window], [notify, notify], (sleep, which) => sleep === which);
    expect([...apart.notifyOf]).toEqual([0, 1]);
  });

  it('assigns one notify to all threads that it woke', () => {
    const sleeps = [0, 1, 2].map((startNs) => ({ startNs, endNs: 50 + startNs, isWoken: true }));
    expect([...matchWakes(sleeps, [{ startNs: 40, endNs: 60, woken: 3 }], anywhere).notifyOf]).toEqual([0, 0, 0]);
  });

  it('matches 2,000 short sleeps during one long sleep', () => {
    const notifies = Array.from({ length: 2000 }, (_, index) => ({ startNs: index * 10, endNs: index * 10 + 1, woken: 1 }));
    const short = notifies.map(({ startNs, endNs }) => ({ startNs: startNs - 5, endNs, isWoken: true }));
    const long = { startNs: 0, endNs: Number.POSITIVE_INFINITY, isWoken: false };
    const { notifyOf } = matchWakes([long, ...short], notifies, anywhere);
    expect([...notifyOf]).toEqual([-1, ...notifies.keys()]);
  });
});
