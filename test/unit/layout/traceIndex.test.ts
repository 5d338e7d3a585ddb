// The index of a live trace, compared with an index that is built from the whole trace.

import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { blocksOf } from '../../../src/analysis/blocks/blocks.ts';
import { maxGroupRows } from '../../../src/layout/calls/taskPacking.ts';
import { TraceIndex } from '../../../src/layout/traceIndex.ts';
import { slicesOf, taskEnd } from '../../../src/model/trace/taskHistory.ts';
import type { RecordWriter } from '../../../src/model/wire/recordWriter.ts';
import { compareLiveIndex } from '../../support/compareLiveIndex.ts';
import { LiveRun } from '../../support/liveRun.ts';
import { framesOf, headers, randomRun } from '../../support/randomRuns.ts';
import { recordedBytes, site, testManifest } from '../../support/recordStream.ts';
import { syntheticTrace } from '../../support/syntheticTrace.ts';
import { byEffort } from '../../support/thorough.ts';

it.each(['full', 'watch'] as const)(
  'property: an index that has grown equals a new one after every update, at the %s level',
  async (level) => {
    await fc.assert(
      fc.property(randomRun, ({ threads, sizes, turns }) => {
        const run = new LiveRun({ ...testManifest, level });
        const rest = threads.map((random, thread) => framesOf(headers[thread], random, sizes));
        for (const [at, turn] of turns.entries()) {
          run.push(turn, rest[turn].splice(0, 1));
          // Sometimes several frames arrive in one update.
          if (at % 4 === 3) continue;
          expect(compareLiveIndex(run.grow(at % 3 === 1))).toEqual([]);
        }
      }),
      { numRuns: byEffort(8, 20) },
    );
  },
);

/** Updates the index after each part of the records of a thread, and returns all differences. */
function problemsOf(...parts: readonly ((records: RecordWriter) => void)[]): readonly string[] {
  const run = new LiveRun(testManifest);
  let bytes = 0;
  return parts.flatMap((_, part) => {
    const all = recordedBytes({}, (records) => {
      for (const write of parts.slice(0, part + 1)) write(records);
    });
    run.push(0, [{ payload: all.subarray(bytes) }]);
    bytes = all.length;
    return compareLiveIndex(run.grow());
  });
}

const source = (records: RecordWriter): void => {
  records.sourceFile('/app/app.ts', [
    site('call', 'then', 1),
    site('call', 'setTimeout', 2),
    site('async function', 'f', 3),
    site('await', 'f', 4),
  ]);
  records.string('Timeout');
};

it('appends to the blocks of the last snapshot, so that an update does not read all slices', () => {
  const run = new LiveRun(testManifest);
  let bytes = 0;
  const [, second, third] = [1, 2, 3].map((calls) => {
    const all = recordedBytes({}, (records) => {
      source(records);
      records.asyncInit(1, 7, 1, 1);
      for (let call = 1; call <= calls; call++) {
        records.asyncBefore(10 * call, 7);
        records.asyncAfter(10 * call + 2, 7);
      }
    });
    run.push(0, [{ payload: all.subarray(bytes) }]);
    bytes = all.length;
    return blocksOf(run.grow().trace)[0] as Uint32Array;
  });
  expect(third.length).toBe(second.length + 1);
  expect(third.buffer).toBe(second.buffer);
});

describe('TraceIndex, for late records', () => {
  it('inserts a reaction that was created before reactions that have already run', () => {
    const createReaction = (records: RecordWriter): void => {
      records.promise(0);
      records.createdAt(1);
      records.promise(records.promises);
    };
    const runReaction = (time: number, promise: number) => (records: RecordWriter) => {
      records.settle(time, promise - 1);
      records.reactionStart(time + 5, promise);
      records.reactionEnd(time + 8, promise);
    };
    const createReactions = (records: RecordWriter): void => {
      source(records);
      for (let time = 10; time <= 50; time += 10) {
        records.mark(time, 0, 'asks');
        createReaction(records);
      }
    };
    expect(
      problemsOf(createReactions, runReaction(100, 4), runReaction(120, 8), runReaction(140, 2), runReaction(160, 10), runReaction(180, 6)),
    ).toEqual([]);
  });

  it('reopens a timer task that seemed to have ended', () => {
    const timer = (time: number, id: number) => (records: RecordWriter) => {
      records.createdAt(2);
      records.asyncInit(time, id, 1, 1);
    };
    const fire = (time: number, id: number) => (records: RecordWriter) => {
      records.asyncBefore(time, id);
      records.asyncAfter(time + 2, id);
    };
    const begin = (records: RecordWriter): void => {
      source(records);
      timer(10, 7)(records);
    };
    expect(
      problemsOf(begin, fire(20, 7), timer(30, 8), timer(35, 9), fire(40, 8), fire(50, 7), timer(60, 10), fire(70, 9), fire(80, 7)),
    ).toEqual([]);
  });

  it('shows a wait as ready when the awaited promise has settled but the task does not run yet', () => {
    const wait = (records: RecordWriter): void => {
      source(records);
      records.promise(0);
      records.promise(0);
      records.enter(10, 3);
      records.suspend(20, 2, 4, 1);
    };
    const settled = (records: RecordWriter): void => {
      records.settle(30, 1);
      records.mark(90, 0, 'still running');
    };
    expect(problemsOf(wait, settled, (records) => records.resume(100, 2))).toEqual([]);
  });

  it('extends an open span when only the duration of the trace has grown', () => {
    const run = new LiveRun(testManifest);
    const startWatch = (records: RecordWriter): void => {
      records.watchStart(10);
      records.mark(20, 0, 'running');
    };
    const first = recordedBytes({}, startWatch);
    run.push(0, [{ payload: first }]);
    run.grow();
    const all = recordedBytes({}, (records) => {
      startWatch(records);
      records.mark(1000, 0, 'still running');
    });
    run.push(0, [{ payload: all.subarray(first.length) }]);
    expect(compareLiveIndex(run.grow(true))).toEqual([]);
  });

  it('moves a task to its group when its function becomes known after a gap', () => {
    const counts = {
      records: 9,
      lost: 0,
      strings: 1,
      sites: 4,
      shared: 0,
      series: 0,
      tasks: 5,
      task: 0,
      promises: 8,
      asyncId: 0,
      endpoints: 0,
    };
    const gap = (records: RecordWriter): void => records.checkpoint(40, counts);
    expect(
      problemsOf(
        source,
        gap,
        (records) => records.resume(50, 4),
        (records) => records.mark(60, 0, 'between'),
        (records) => records.suspend(70, 4, 4, 0),
        (records) => records.resume(80, 4),
      ),
    ).toEqual([]);
  });
});

it('property: a large group that grows shows each slice on the row of its task, where no other task overlaps it @variant', async () => {
  // Each step starts a timer, runs it or not, and may run one of the last ones again.
  const step = fc.record({ runs: fc.boolean(), again: fc.option(fc.nat(3), { freq: 2 }) });
  await fc.assert(
    fc.property(fc.array(step, { maxLength: 12 }), (steps) => {
      const all = [...Array.from({ length: 300 }, () => ({ runs: true, again: null })), ...steps];
      const run = new LiveRun(testManifest);
      let pushed = 0;
      recordedBytes({}, (records) => {
        source(records);
        all.forEach(({ runs, again }, at) => {
          records.createdAt(2);
          records.asyncInit(10 * at, 10 + at, 1, 1);
          for (const [turn, back] of [runs ? 0 : null, again].entries()) {
            if (back === null) continue;
            records.asyncBefore(10 * at + 3 * turn + 1, 10 + at - back);
            records.asyncAfter(10 * at + 3 * turn + 2, 10 + at - back);
          }
          if (at < 299) return;
          run.push(0, [{ payload: records.output.payload.slice(pushed) }]);
          pushed = records.output.payload.length;
          expectPackedRows(run.grow());
        });
      });
    }),
  );
});

function expectPackedRows({ trace, groups }: TraceIndex): void {
  const group = [...groups.values()].at(-1)!;
  for (const [row, tasks] of Map.groupBy(group.tasks, (task) => group.rowInGroup(task, 'packed'))) {
    const slices = Uint32Array.from(tasks.flatMap((task) => [...slicesOf(trace, task)])).sort();
    expect(group.trackOf('slices', row, 'packed')!.items.join()).toBe(slices.join());
    const overlapping = tasks.filter((task, at) => at > 0 && trace.tasks.createdNs.at(task) < taskEnd(trace, tasks[at - 1]));
    if (row < maxGroupRows - 1) expect(overlapping).toEqual([]);
  }
}

it('packs tasks into as many rows as are alive at the same time', () => {
  const { trace, groups } = new TraceIndex(syntheticTrace({ events: 5_000, functions: 16 }));
  for (const group of groups.values()) {
    const aliveAt = (atNs: number): number =>
      group.tasks.filter((task) => trace.tasks.createdNs.at(task) <= atNs && taskEnd(trace, task) > atNs).length;
    const alive = Math.max(...group.tasks.map((task) => aliveAt(trace.tasks.createdNs.at(task))));
    expect(group.rowCount('packed')).toBe(Math.min(maxGroupRows, alive));
  }
});
