// The states of a thread, from its records and the samples of the system, and what each reader says about them.

import { describe, expect, it } from 'vitest';
import { threadStates, timeByState } from '../../../src/analysis/account/threadStates.ts';
import { pointOfTask } from '../../../src/analysis/blocks/blocks.ts';
import { findCauses } from '../../../src/analysis/causes/findCauses.ts';
import { canPredict } from '../../../src/analysis/path/whatIf.ts';
import { withoutPauses } from '../../../src/analysis/pausable.ts';
import { createCheckReport } from '../../../src/cli/check/checkReport.ts';
import { defaultRowOptions, layoutRows } from '../../../src/layout/rows.ts';
import { layoutTile } from '../../../src/layout/tile.ts';
import { TraceIndex } from '../../../src/layout/traceIndex.ts';
import { spanCode } from '../../../src/model/codes.ts';
import { observationTypes } from '../../../src/model/facts/observations.ts';
import { ownOsThread } from '../../../src/model/trace/counters.ts';
import type { Trace } from '../../../src/model/trace/trace.ts';
import { counterKinds } from '../../../src/model/vocabulary.ts';
import type { RecordWriter } from '../../../src/model/wire/recordWriter.ts';
import { replay } from '../../../src/replay/replay.ts';
import { describeStep } from '../../../src/viewmodel/causes/describeStep.ts';
import { describeLane } from '../../../src/viewmodel/detail/describeLane.ts';
import { describeWait } from '../../../src/viewmodel/detail/describeTask.ts';
import { createStory, storyInputOf } from '../../../src/viewmodel/run/createStory.ts';
import { samplerSegment } from '../../support/counters.ts';
import { segmentOf, site, testManifest } from '../../support/recordStream.ts';
import { stateProblems } from '../../support/timeLaws.ts';

const ms = 1e6;
const { busyTurn, nodeLoading, processStopped, timerOverdue } = observationTypes;
/** Pairs of a length in milliseconds and a share. */
type Shares = readonly (readonly [ms: number, share: number])[];
const perMs = (shares: Shares) => shares.flatMap(([length, share]) => Array(length).fill(share * 1e4));

interface Run {
  readonly running?: Shares;
  readonly runnable?: Shares;
  /** Further threads of the process with the same samples. */
  readonly others?: number;
  readonly stolen?: Shares;
  readonly machine?: object;
}

/** A run of 2 s. Its top-level code starts the timers 2 and 3. */
function runOf(write: (records: RecordWriter) => void, { running, runnable = [[2000, 0]], others = 0, stolen, machine }: Run = {}) {
  const thread = segmentOf({ osThread: 1 }, (records) => {
    records.string('Timeout');
    records.sourceFile('/app/app.ts', [site('call', 'setTimeout', 1)]);
    for (const id of [2, 3]) {
      records.createdAt(1);
      records.asyncInit(0, id, 1, 1);
    }
    write(records);
    records.end(2000 * ms, 0, 0);
  });
  const series = Object.entries({ running: running ?? [], runnable }).map(([kind, shares]) => ({ kind, pid: 1, values: perMs(shares) }));
  const samples = [
    ...(stolen ? [{ kind: 'runnable', pid: 0, osThread: 0, values: perMs(stolen) }] : []),
    ...series.map((each) => ({ ...each, osThread: 0, values: each.values.map((value) => value * (others + 1)) })),
    ...Array.from({ length: others + 1 }, (_, at) => series.map((each) => ({ ...each, osThread: at + 1 }))).flat(),
  ];
  const manifest = {
    ...testManifest,
    machine: { ...testManifest.machine, cpus: 2, ...machine },
    ended: { atNs: 2000 * ms, code: 0, signal: null },
  };
  const trace = replay(manifest, running === undefined ? [thread] : [thread, samplerSegment(samples as never)]);
  expect(stateProblems(trace)).toEqual([]);
  return trace;
}

function callback(records: RecordWriter, fromMs: number, toMs: number, id = 2, dueMs = 0): void {
  records.asyncBefore(fromMs * ms, id);
  if (dueMs > 0) records.observation(fromMs * ms, timerOverdue.code, 0, timerOverdue.fields.encode({ dueNs: dueMs * ms }));
  records.asyncAfter(toMs * ms, id);
}

function statesOf(trace: Trace, fromMs = 0, toMs = 2000) {
  const times = timeByState(trace, 0, fromMs * ms, toMs * ms);
  return Object.fromEntries(threadStates.map((state) => [state, Math.round(times[state] / ms)]).filter(([, length]) => length !== 0));
}

const busy = (records: RecordWriter) => callback(records, 0, 2000);
const headlineOf = (trace: Trace) => withoutPauses(createStory(storyInputOf(new TraceIndex(trace)), [])).ofRun.headline;
const spansOf = ({ spans }: Trace, kind: number) =>
  [...spans.kind.keys()]
    .filter((span) => spans.kind[span] === kind)
    .map((span) => [spans.startNs.at(span) / ms, spans.endNs.at(span) / ms]);

describe('the time of a callback', () => {
  it('is running, waiting for a CPU or blocked, as the samples say', () => {
    const trace = runOf(busy, {
      running: [
        [1000, 0.25],
        [1000, 0],
      ],
      runnable: [
        [1000, 0.75],
        [1000, 0],
      ],
    });
    expect([statesOf(trace, 0, 1000), statesOf(trace, 1000)]).toEqual([{ running: 250, cpuWait: 750 }, { blocked: 1000 }]);
  });

  it('gets a wait that the kernel has reported late', () => {
    const trace = runOf(busy, {
      running: [
        [1999, 0],
        [1, 1],
      ],
      runnable: [
        [1999, 0],
        [1, 500],
      ],
    });
    expect([statesOf(trace, 0, 1499), statesOf(trace, 1499)]).toEqual([{ blocked: 1499 }, { running: 1, cpuWait: 500 }]);
  });

  it('is not blocked for less than a tick of the kernel', () => {
    expect(
      statesOf(
        runOf((records) => callback(records, 0, 20), {
          running: [
            [20, 0.75],
            [1980, 0],
          ],
        }),
        0,
        20,
      ),
    ).toEqual({ running: 20 });
  });

  it('counts as running without samples, and the details say so', () => {
    const trace = runOf(busy);
    expect(statesOf(trace)).toEqual({ running: 2000 });
    const { facts } = describeLane(new TraceIndex(trace), trace.threads[0].lane);
    expect(facts).toContainEqual({ name: 'waiting for a CPU', value: [{ text: 'not measured' }] });
  });

  it('is drawn in the strip of its thread', () => {
    const index = new TraceIndex(
      runOf(busy, {
        running: [
          [1000, 1],
          [1000, 0.25],
        ],
        runnable: [
          [1000, 0],
          [1000, 0.5],
        ],
      }),
    );
    const request = { fromNs: 0, toNs: 2000 * ms, firstRow: 0, endRow: 3, nsPerPixel: 2 ** 22 };
    const [{ states }] = layoutTile(index, layoutRows(index, defaultRowOptions), request).threads;
    // One column for all equal pixels, between the two that the state covers in part.
    expect(states.from).toHaveLength(3);
    expect([states.from[0] / 1e9, states.running[1], states.blocked[1], states.cpuWait[1]]).toEqual([expect.closeTo(1, 1), 0.25, 0.5, 1]);
  });
});

describe('a run that has waited for a CPU', () => {
  const starved = { running: [[2000, 0.25]], runnable: [[2000, 0.75]] } as const;

  it.each([
    [{ others: 7 }, 'its threads needed more CPUs, and had to share 2'],
    [{ machine: { controlGroup: { version: 2, cpus: 0.25, memoryBytes: null } } }, 'the CPU quota of its container (0.25) was used up'],
  ])('says why in both headlines: %j', (more, cause) => {
    const trace = runOf(busy, { ...starved, ...more });
    const text = `2.00 s, of which 1.50 s went into waiting for a CPU: ${cause}`;
    expect([headlineOf(trace), createCheckReport(trace, null).outcome]).toEqual([text, `Exit code 0 after ${text}.`]);
  });

  it.each([
    [{ others: 3 }, 'its threads needed more CPUs, and had to share 2 with other programs'],
    [{}, 'the machine was busy'],
  ])('names its code first, and has a note on a busy machine: %j', (more, cause) => {
    const trace = runOf(busy, { ...starved, ...more });
    const { outcome, cpuNote } = createCheckReport(trace, null);
    const text = '2.00 s, of which 2.00 s went into the code of app.ts (app.ts:1) (75% waiting for a CPU)';
    expect([headlineOf(trace), outcome, cpuNote]).toEqual([
      text,
      `Exit code 0 after ${text}.`,
      `app.ts waited 1.50 s for a CPU: ${cause}.`,
    ]);
  });

  it('says so after a run of many short callbacks', () => {
    const trace = runOf((records) => {
      for (let atMs = 0; atMs < 2000; atMs += 0.5) callback(records, atMs, atMs + 0.5);
    }, starved);
    expect(createCheckReport(trace, null, { isBrief: true }).outcome).toContain('(75% waiting for a CPU)');
  });

  it.each([
    [0, expect.stringContaining('went into the code of app.ts'), expect.stringContaining('the machine was busy')],
    [7, expect.stringContaining('its threads needed more CPUs'), undefined],
  ])('has a note on a busy machine in the timeline, but not on its own threads: %i others', (others, headline, note) => {
    const finding = {
      id: 'slow',
      rule: 'slow-await',
      severity: 'information',
      message: { english: 'slow', values: [] },
      location: null,
      evidence: [],
      related: [],
    };
    const { ofRun } = withoutPauses(createStory(storyInputOf(new TraceIndex(runOf(busy, { ...starved, others }))), [finding]));
    expect([ofRun.headline, ofRun.timeSpent.note]).toEqual([headline, note]);
  });

  it('is not said to compute, unlike one that has run', () => {
    const [waited, ran] = [starved, { running: [[2000, 1]] } as const].map((samples) => createCheckReport(runOf(busy, samples), null));
    expect([waited.profileOffer, ran.profileOffer]).toEqual([undefined, expect.stringContaining('mostly uses the CPU')]);
    expect(waited.criticalPath).toMatchObject([{ what: 'ran', ns: 2000 * ms, cpuWaitNs: 1500 * ms }]);
  });
});

describe('a stop of the process', () => {
  const stop = (records: RecordWriter, endMs: number, lengthMs: number) =>
    records.observation(endMs * ms, processStopped.code, 0, processStopped.fields.encode({ pid: 0, ns: lengthMs * ms, agoNs: 0 }));
  const stalled = (stoppedMs: number) => (records: RecordWriter) => {
    callback(records, 0, 1000);
    if (stoppedMs > 0) stop(records, 1000, stoppedMs);
    records.span(1000 * ms, spanCode.stall, 1000 * ms, 1000 * ms, '');
  };

  it('is no stall, and has its own step on the critical path', () => {
    const trace = runOf(stalled(990));
    expect([spansOf(trace, spanCode.stall), statesOf(trace, 0, 1000)]).toEqual([[], { running: 10, stopped: 990 }]);
    expect(createCheckReport(trace, null).outcome).toMatch(/of which 990 ms went into a suspension .* of the process/);
    expect(headlineOf(trace)).toMatch(/990 ms went into a suspension .* of the process/);
  });

  it('rules out predictions, which would count it as a part of a wait', () => {
    expect([0, 990].map((stoppedMs) => canPredict(runOf(stalled(stoppedMs))))).toEqual([true, false]);
  });

  it('leaves the rest of a real stall', () => {
    expect(spansOf(runOf(stalled(600)), spanCode.stall)).toEqual([[0, 400]]);
  });

  it('is one span if it was seen several times', () => {
    const trace = runOf((records) => {
      for (const endMs of [300, 500, 600, 900]) stop(records, endMs, 200);
    });
    expect(spansOf(trace, spanCode.stopped)).toEqual([
      [100, 600],
      [700, 900],
    ]);
  });
});

describe('a timer that is late', () => {
  /** The steps that have led to the callback of timer 3, and the time for which the details of its wait call it ready. */
  function explain(trace: Trace) {
    const index = new TraceIndex(trace);
    const task = trace.slices.task[trace.slices.count - 1];
    const steps = findCauses(trace, pointOfTask(trace, task, 1900 * ms)!).steps.map((step) => describeStep(index, step));
    const ready = describeWait(index, trace.tasks.lastWait[task]).facts.find(({ name }) => name === 'ready');
    return [...steps.map(({ text, time }) => `${text.replace(/^.*? waited/, 'waited')} · ${time}`), ready?.value[0].text];
  }

  it('has waited for the code that kept its thread busy, from the time at which it was due', () => {
    const trace = runOf((records) => {
      callback(records, 10, 1900);
      callback(records, 1900, 1901, 3, 400);
      records.observation(1901 * ms, busyTurn.code, 0, busyTurn.fields.encode({ startNs: 1900 * ms, unpolledNs: 10 * ms }));
    });
    expect(explain(trace)).toEqual([
      expect.stringMatching(/^waited for its thread, which was busy with .+ · 1.50 s$/),
      expect.stringMatching(/ · 400 ms$/),
      '1.50 s',
    ]);
  });

  it('has waited for a CPU, if its idle thread did', () => {
    const trace = runOf((records) => callback(records, 1900, 1901, 3, 900), {
      running: [[2000, 0]],
      runnable: [
        [900, 0],
        [1000, 1],
        [100, 0],
      ],
    });
    expect(explain(trace)).toEqual([
      'waited for its thread, which waited for a CPU · 1.00 s',
      expect.stringMatching(/ · 900 ms$/),
      '1.00 s',
    ]);
    expect(createCheckReport(trace, null).criticalPath).toContainEqual(expect.objectContaining({ what: 'ready', cpuWaitNs: 1000 * ms }));
  });
});

describe('steal time', () => {
  it('is a wait for a CPU if it explains what a callback lacks', () => {
    const trace = runOf(busy, { running: [[2000, 0.5]], stolen: [[2000, 0.6]] });
    expect(statesOf(trace)).toEqual({ running: 1000, cpuWait: 1000 });
    expect(createCheckReport(trace, null).cpuNote).toContain('the host of its virtual machine was busy');
  });

  it('leaves a part unexplained if the thread has also slept', () => {
    const trace = runOf(busy, { running: [[2000, 0.1]], stolen: [[2000, 0.2]] });
    expect(statesOf(trace)).toEqual({ running: 200, blocked: 1400, offCpu: 400 });
  });

  it('is not taken from a thread that has not run', () => {
    expect(statesOf(runOf(busy, { running: [[2000, 0]], stolen: [[2000, 1]] }))).toEqual({ blocked: 2000 });
  });
});

describe('a thread that samples its own CPU time', () => {
  const machine = { unsampled: 'another system' };
  const ranFor = (share: number) => (records: RecordWriter) => {
    records.series(0, counterKinds.indexOf('running'), 0, ownOsThread, '');
    busy(records);
    records.sample(2000 * ms, 1, share * 1e4);
    records.span(2000 * ms, spanCode.stall, 2000 * ms, 2000 * ms, '');
  };

  it('is not on a CPU for the rest of a callback, and is told neither to profile nor to split its work', () => {
    const trace = runOf(ranFor(0.01), { machine });
    const report = createCheckReport(trace, null);
    expect(statesOf(trace)).toEqual({ running: 20, offCpu: 1980 });
    expect(report.profileOffer).toBeUndefined();
    expect(report.criticalPath).toMatchObject([{ offCpuNs: 1980 * ms }]);
    expect(report.findings[0].suggestion).toContain('mostly not on a CPU');
  });

  it('is said to compute only if it has measured that', () => {
    expect(createCheckReport(runOf(ranFor(1), { machine }), null).profileOffer).toContain('mostly uses the CPU');
    expect(createCheckReport(runOf(busy, { machine }), null).profileOffer).toBeUndefined();
  });

  it('gets the states from the samples of the launcher, if there are any', () => {
    expect(statesOf(runOf(ranFor(0.01), { running: [[2000, 0]] }))).toEqual({ blocked: 2000 });
  });
});

describe('the time in which Node.js loads a part of itself', () => {
  const loadedFor = (lengthMs: number) =>
    runOf((records) => {
      callback(records, 0, 2000);
      // Both the call of fetch and the samples of the stack can report it.
      for (const startNs of [ms, 50 * ms])
        records.observation(2000 * ms, nodeLoading.code, 0, nodeLoading.fields.encode({ startNs, endNs: (1 + lengthMs) * ms }));
      records.span(2000 * ms, spanCode.stall, 2000 * ms, 2000 * ms, '');
    });

  it('is loading, and not a stall of the caller', () => {
    const { findings, criticalPath } = createCheckReport(loadedFor(1980), null);
    expect(findings).toEqual([]);
    expect(criticalPath).toContainEqual(expect.objectContaining({ what: 'loaded', name: 'Node.js internals', ns: 1980 * ms }));
  });

  it('leaves the rest of a real stall', () => {
    expect(spansOf(loadedFor(500), spanCode.stall)).toEqual([[501, 2000]]);
  });
});
