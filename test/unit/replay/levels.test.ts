// Replay of a recording at level `watch`, and of the changes between the levels.

import { expect, it } from 'vitest';
import { findCauses } from '../../../src/analysis/causes/findCauses.ts';
import type { Trace } from '../../../src/model/trace/trace.ts';
import { unknownAwaited } from '../../../src/model/wire/records.ts';
import type { RecordWriter } from '../../../src/model/wire/recordWriter.ts';
import { replay } from '../../../src/replay/replay.ts';
import { segmentOf, site, testManifest } from '../../support/recordStream.ts';
import { checkTrace } from '../../support/traceInvariants.ts';
import { tasksToText } from '../../support/traceToText.ts';

const sites = { f: 1, awaitInF: 2, g: 3, awaitInG: 4 };

function traceOf(write: (records: RecordWriter) => void): Trace {
  const segment = segmentOf({}, (records) => {
    records.sourceFile('/app/app.ts', [
      site('async function', 'f', 1),
      site('await', 'f', 2),
      site('async function', 'g', 5),
      site('await', 'g', 6),
    ]);
    records.string('Timeout');
    write(records);
    records.end(9_000, 0, 0);
  });
  const trace = replay({ ...testManifest, level: 'auto' }, [segment]);
  expect(checkTrace(trace)).toEqual([]);
  return trace;
}

/** `f` awaits its call of `g`, which ends at 6 µs. */
function awaitCall(records: RecordWriter): void {
  const [f, g] = [7, 8];
  records.watchStart(0);
  records.skipTasks(5);
  records.promise(0);
  records.enter(1_000, sites.f);
  records.promise(0);
  records.enter(2_000, sites.g);
  records.suspend(3_000, g, sites.awaitInG, unknownAwaited);
  records.suspend(3_000, f, sites.awaitInF, records.promises);
  records.turnEnd(4_000);
  records.resume(5_000, g);
  records.exit(6_000, g);
}

it('at level watch, the end of a call wakes the function that awaits it', () => {
  const trace = traceOf((records) => {
    awaitCall(records);
    records.resume(7_000, 7);
  });
  expect(tasksToText(trace)).toMatch(/await 3–\(6\)–7 line 2 .*g\.1/);
});

it('a call that has ended in an earlier turn is not the waker, because it has returned a thenable', () => {
  const trace = traceOf((records) => {
    awaitCall(records);
    records.turnEnd(6_000);
    records.resume(7_000, 7);
  });
  expect(tasksToText(trace)).toContain('await 3–(…)–7 line 2 by ?');
});

it('timers and returned promises that are pending at the change to level watch have an unknown outcome', () => {
  const trace = traceOf((records) => {
    records.promise(0);
    records.enter(1_000, sites.f);
    records.promise(0);
    records.asyncInit(2_000, 7, 1, 1);
    records.returnPromise(2, records.promises);
    records.exit(3_000, 2);
    records.watchStart(4_000);
  });
  expect(tasksToText(trace).match(/(?:async function|timer) \S+ \w+/g)).toEqual(['async function 1–4 unknown', 'timer 2–4 unknown']);
  expect(trace.header.level).toBe('mixed');
});

it('at level watch, the code that ran last is not the cause of a call from a callback', () => {
  const trace = traceOf((records) => {
    awaitCall(records);
    records.turnEnd(6_000);
    records.enter(8_000, sites.g);
    records.exit(8_500, 9);
  });
  const last = trace.slices.count - 1;
  expect(findCauses(trace, { block: last, atNs: 8_500 })).toMatchObject({ end: 'unknown', block: last });
});

it('at level full, a call that blocks the event loop until its process is killed runs until then', () => {
  const segment = segmentOf({}, (records) => {
    records.sourceFile('/app/app.ts', [site('async function', 'f', 1)]);
    records.enter(1e8, sites.f);
  });
  const endlessStalls = [{ pid: 1, startNs: 1e8, name: 'f', file: '/app/app.ts', line: 1 }];
  const trace = replay({ ...testManifest, ended: { atNs: 2e9, code: null, signal: 'SIGKILL' }, endlessStalls }, [segment]);
  expect([checkTrace(trace), trace.slices.endNs.at(trace.slices.count - 1)]).toEqual([[], 2e9]);
});

it('the top-level code keeps its name if a damaged trace has it wait inside a function', () => {
  const trace = traceOf((records) => {
    records.skipTasks(1);
    records.exit(1_000, 2);
    records.suspend(2_000, 1, sites.awaitInG, 0);
  });
  expect(trace.strings[trace.tasks.name[0]]).toBe('top-level code');
});
