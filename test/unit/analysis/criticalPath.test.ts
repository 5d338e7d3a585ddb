// The critical path, and what shorter waits would save.

import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { criticalPath, type PathEnd } from '../../../src/analysis/path/criticalPath.ts';
import { needsProfile } from '../../../src/analysis/path/needsProfile.ts';
import { savingIfHalved, waitsAtLine } from '../../../src/analysis/path/whatIf.ts';
import { RunTime } from '../../../src/analysis/workload/runTime.ts';
import { createCheckReport, extentOfPath } from '../../../src/cli/check/checkReport.ts';
import { reportPath } from '../../../src/cli/check/timeReport.ts';
import { observationTypes } from '../../../src/model/facts/observations.ts';
import { readRun } from '../../../src/model/stored/recordedRun.ts';
import type { Trace } from '../../../src/model/trace/trace.ts';
import { replay } from '../../../src/replay/replay.ts';
import { denseKinds } from '../../support/dense/denseKinds.ts';
import { denseTrace } from '../../support/dense/denseTrace.ts';
import { framesOf, headers, randomRun } from '../../support/randomRuns.ts';
import { segmentOf, site, testManifest } from '../../support/recordStream.ts';
import { segmentsFromText, traceFromText } from '../../support/traceFromText.ts';

const normalExit = { atNs: 1e5, code: 0, signal: null };
function timeOf(trace: Trace, end?: PathEnd): RunTime {
  const time = new RunTime(trace, criticalPath(trace, end));
  for (let position = 0; position < time.path.length; position++) time.label(position);
  return time;
}
const stepToText = ({ what, name, place, ns }): string => `${ns / 1000} ${what} ${name}${place === null ? '' : `:${place.line}`}`;
const listSteps = (trace: Trace, end?: PathEnd): readonly string[] => reportPath(timeOf(trace, end)).map(stepToText);
/** The first step of the largest part. */
function largestOf(trace: Trace) {
  const time = timeOf(trace);
  return { ...[...time].find(({ label }) => label.id === time.parts[0].id).step, ns: time.parts[0].ns };
}
const idle = (ms: number): string => ' '.repeat(ms * 1000);
const sleeps = 'enter(f) promise(p) init(t,Timeout) await(f,p)';
const wakes = 'before(t) settle(p) after(t) resume(f) exit(f)';

describe('criticalPath', () => {
  it('leads through the functions that were awaited', () => {
    const trace = traceFromText(
      'A: enter(f)  enter(g)   await(g)   await(f,g)   resume(g)   exit(g)   resume(f)   exit(f) exit',
      normalExit,
    );
    expect(listSteps(trace)).toMatchInlineSnapshot(`
      [
        "2.5 started A",
        "0.5 ran A",
        "10 ran f:1",
        "11 ran g:11",
        "11 ran f:1",
        "13 ran A",
        "12 ran g:11",
        "10 ready f:2",
        "12 ran f:1",
      ]
    `);
  });

  it('does not call the time before an excerpt a wait', () => {
    const segments = segmentsFromText(`A: enter(f) await(f)${idle(1)}resume(f) a1 exit(f) exit`);
    const excerpt = { fromNs: 1_020_000, toNs: 2e6, runNs: 2e6 };
    const trace = replay({ ...testManifest, ended: { ...normalExit, atNs: 2e6 }, excerpt }, segments);
    const [{ what, name, startNs }] = criticalPath(trace);
    expect([what, name, startNs]).toEqual(['ran', 'f', excerpt.fromNs]);
  });

  it.each([
    ['most of the run', 400e6, 60, true],
    ['a long callback', 900e6, 1, true],
    ['only short callbacks of the smaller part of the run', 900e6, 60, false],
  ])(
    'is not searched for the report of a run that computes, whose sums explain it if the excerpt has %s',
    (_part, fromNs, count, isExplained) => {
      const work = `resume(f) a1${idle(600 / count)}await(f) `.repeat(count);
      const segments = segmentsFromText(`A: enter(f) await(f)${idle(901)}${work}resume(f) exit(f) exit`);
      const ended = { ...normalExit, atNs: 1505e6 };
      const trace = replay({ ...testManifest, ended, excerpt: { fromNs, toNs: ended.atNs, runNs: ended.atNs } }, segments);
      const [brief, whole] = [true, false].map((isBrief) => createCheckReport(trace, null, { isBrief }));
      expect([brief.criticalPath.length > 0, brief.outcome.includes('of which')]).toEqual([false, isExplained]);
      expect([whole.criticalPath.length > 0, extentOfPath(whole)]).toEqual([true, expect.stringContaining('only its last')]);
      expect(brief.profileOffer).toContain('This part of the run mostly uses the CPU');
    },
  );

  it('is searched for the report of a run whose worker computes, because the run may not have waited for it', () => {
    const main = `A: spawn(B) ${sleeps}${idle(1000)}${wakes} exit`;
    const worker = `B:${idle(1)}enter(g) b1${idle(950)}exit(g) exit`;
    const trace = traceFromText(`${main}\n${worker}`, { ...normalExit, atNs: 1001e6 });
    expect(createCheckReport(trace, null, { isBrief: true }).outcome).toMatch(/ went into waiting for timers in f /);
  });

  it('is searched for the report of a run that waits for a timer beside a busy loop', () => {
    const loop = `before(i)${idle(5)}after(i) `.repeat(200);
    const trace = traceFromText(`A: call(setInterval) init(i,Timeout) ${sleeps} ${loop}${wakes} exit`, { ...normalExit, atNs: 1005e6 });
    expect(createCheckReport(trace, null, { isBrief: true }).outcome).toMatch(/ went into waiting for timers in f /);
  });

  it.each([
    ['does not follow an overdue interval that has run once more after the last work', 1, { what: 'waited', location: { line: 2 } }],
    ['follows an overdue interval that has gone on after the last other work', 5, { what: 'ran', location: { line: 1 } }],
  ])('%s', (_, laterTicks, longest) => {
    const endNs = 500e6 + laterTicks * 5e6;
    const { timerOverdue } = observationTypes;
    const thread = segmentOf({}, (records) => {
      records.string('Timeout');
      records.sourceFile('/app/app.ts', [site('call', 'setInterval', 1), site('call', 'setTimeout', 2)]);
      for (const source of [1, 2]) {
        records.createdAt(source);
        records.asyncInit(0, source + 1, 1, 1);
      }
      const runTick = (atNs: number, dueNs: number) => {
        records.asyncBefore(atNs, 2);
        records.observation(atNs, timerOverdue.code, 0, timerOverdue.fields.encode({ dueNs }));
        records.asyncAfter(atNs + 5e6, 2);
      };
      for (let atNs = 5e6; atNs < 495e6; atNs += 5e6) runTick(atNs, atNs - 4e6);
      records.asyncBefore(495e6, 3);
      records.asyncAfter(500e6, 3);
      runTick(500e6, 491e6);
      for (let atNs = 505e6; atNs < endNs; atNs += 5e6) runTick(atNs, atNs - 4e6);
      records.end(endNs, 0, 0);
    });
    const trace = replay({ ...testManifest, ended: { ...normalExit, atNs: endNs } }, [thread]);
    expect(largestOf(trace)).toMatchObject(longest);
  });

  it('is not called cut if it starts with the run', () => {
    expect(extentOfPath(createCheckReport(traceFromText('A: a1 a2 exit', normalExit), null))).toBe('');
  });

  it('leads through messages to the thread that sent them', () => {
    const trace = traceFromText(
      `
      A: a1 spawn(B)                 recv(m)    a2  exit
      B:              b1   send(m)   b2  exit
      `,
      normalExit,
    );
    expect(listSteps(trace)).toMatchInlineSnapshot(`
      [
        "8.5 started A",
        "3.5 ran A",
        "9.5 started B",
        "5.5 ran B",
        "10 message messagePort",
        "15 ran A",
      ]
    `);
  });

  it.each([
    ['ignores a timer of Node.js that happened to run last', 'before(u) after(u)', true],
    ['ignores a timer of Node.js that ran just before a socket closed', 'before(u) after(u) before(h) after(h)', true],
    ['follows a timer of Node.js that kept the process open', `${' '.repeat(50_000)} before(u) after(u)`, false],
  ])('%s', (_, end, hasWork) => {
    const trace = traceFromText(`A: init(u,Timeout) init(h,TCPWRAP) ${sleeps} ${wakes} ${end} exit`, normalExit);
    expect([...criticalPath(trace)].some(({ name }) => name === 'f')).toBe(hasWork);
  });

  const [interval, tick] = ['call(setInterval) init(i,Timeout)', 'before(i) after(i)'];

  it.each([
    ['does not presume that a heartbeat has closed a socket', tick, true],
    ['does not presume that the work of a heartbeat has closed a socket', 'before(i) init(n,TickObject) after(i) before(n) after(n)', true],
    ['does not presume that a late timer of Node.js has closed a socket', 'before(u) after(u)', true],
    ['presumes that an interval that stopped itself has closed a socket', 'before(i) cancel(i) after(i)', false],
  ])('%s', (_, last, hasWork) => {
    const start = `${interval} init(u,Timeout) init(h,TCPWRAP) ${sleeps}`;
    const trace = traceFromText(`A: ${start} ${tick} ${wakes} ${idle(30)} ${last} before(h) after(h) exit`, normalExit);
    expect([...criticalPath(trace)].some(({ name }) => name === 'f')).toBe(hasWork);
  });

  it('starts at the result, if only a handle has closed right after it', () => {
    const answers = 'before(c) settle(p) init(n,TickObject) after(c) before(n) after(n) resume(f) exit(f)';
    const start = 'init(c,PROCESSWRAP) init(h,PIPEWRAP) enter(f) promise(p) await(f,p)';
    const trace = traceFromText(`A: ${start} ${idle(200)} ${answers} before(h) after(h) exit`, normalExit);
    expect([...criticalPath(trace)].at(-1)).toMatchObject({ what: 'ran', name: 'f' });
  });

  it('leads to the code that may have terminated an idle worker', () => {
    const main = `A: spawn(B) init(w,WORKER) ${sleeps} ${wakes} before(w) join(B) after(w) exit`;
    const trace = traceFromText(`${main}\nB:          b1 exit`, normalExit);
    expect([...criticalPath(trace)].map(({ name }) => name)).toContain('f');
  });

  it('does not follow a timer of Node.js that became due while the last code of a child ran', () => {
    const child = `B: ${idle(1)} init(u,Timeout) ${sleeps} ${idle(5)} before(t) settle(p) after(t) resume(f) ${idle(30)} exit(f) before(u) after(u) exit`;
    const trace = traceFromText(`A: spawn(B) init(w,WORKER) ${idle(40)} before(w) join(B) after(w) exit\n${child}`, normalExit);
    expect([...criticalPath(trace)].flatMap(({ what, name }) => (what === 'waited' ? name : []))).toEqual(['f', 'B']);
  });

  it('keeps the short steps of code in its total', () => {
    const time = timeOf(traceFromText(`A: enter(f) ${idle(100)} promise(p) init(t,Timeout) await(f,p) ${wakes} exit`, normalExit));
    const steps = [...time.path].filter(({ what, location }) => what === 'ran' && location?.line === 1);
    expect(Math.max(...reportPath(time).map(({ ns }) => ns))).toBe(steps.reduce((sum, { startNs, endNs }) => sum + endNs - startNs, 0));
  });

  it('asks for CPU samples if its threads compute in turn', () => {
    const main = `A: a1 ${idle(300)} spawn(B) init(w,WORKER) ${idle(303)} before(w) join(B) after(w) exit`;
    expect(needsProfile(traceFromText(`${main}\nB: ${idle(301)} b1 ${idle(300)} b2 exit`, { ...normalExit, atNs: 604e6 }))).toBe(true);
  });

  it('asks for CPU samples if the end of a long path computes, however short that end is', () => {
    const trace = traceFromText(`A: a1 ${idle(600)} a2 exit`, { ...normalExit, atNs: 603e6 });
    const path = Object.assign(criticalPath(trace, { kind: 'time', thread: 0, atNs: 100e6 }), { isLong: true });
    expect([needsProfile(trace, path), needsProfile(trace, Object.assign(path, { isLong: false }))]).toEqual([true, false]);
  });

  it('asks for no CPU samples if only a thread beside it computes', () => {
    const main = `A: spawn(B) init(t,Timeout) before(t) after(t) ${idle(1500)} before(t) after(t) exit`;
    const trace = traceFromText(`${main}\nB: ${idle(1)} b1 ${idle(1000)} b2 exit`, { ...normalExit, atNs: 1506e6 });
    expect([needsProfile(trace), needsProfile(trace, null)]).toEqual([false, false]);
  });

  it('does not explain a killed run with a wait that was over', () => {
    const outcomeOf = (drawing: string) =>
      createCheckReport(traceFromText(drawing, { atNs: 30e6, code: null, signal: 'SIGINT' }), null).outcome;
    const waitsForever = 'enter(g) promise(q) await(g,q)';
    expect(outcomeOf(`A: ${sleeps} ${idle(20)} ${wakes} ${waitsForever} ${idle(9)} a`)).toBe('Stopped by SIGINT after 30.0 ms.');
    expect(outcomeOf(`A: ${sleeps} ${idle(29)} a`)).toContain('of which');
  });

  it('sees no head start if a slow block both starts a timer and awaits it', () => {
    const trace = traceFromText(`A: enter(f) promise(p) init(t,Timeout) ${idle(30)} await(f,p) ${idle(20)} ${wakes} exit`, normalExit);
    expect([...criticalPath(trace)].filter(({ what }) => what === 'waited').map(({ name }) => name)).toEqual(['f']);
  });

  it('does not give an await the time before it began', () => {
    const awaitsLater = `before(u) enter(f) await(f,p) after(u) ${idle(20)} ${wakes}`;
    const trace = traceFromText(`A: promise(p) init(t,Timeout) init(u,Timeout) ${idle(30)} ${awaitsLater} exit`, normalExit);
    const waited = [...criticalPath(trace)].filter(({ what }) => what === 'waited');
    expect(waited.map(({ name, startNs, endNs }) => `${name} ${Math.round((endNs - startNs) / 1e6)}`)).toEqual(['timer 30', 'f 20']);
  });

  it('follows a heartbeat only back to the start of the await that it ended', () => {
    const awaitsTick = 'before(t) enter(f) promise(p) await(f,p) after(t) before(i) settle(p) after(i) resume(f) exit(f)';
    const trace = traceFromText(`A: ${interval} init(t,Timeout) ${tick} ${tick} ${awaitsTick} exit`, normalExit);
    expect([...criticalPath(trace)].flatMap(({ what, name }) => (what === 'waited' ? name : []))).toEqual(['timer', 'f']);
  });

  it.each([
    ['counts a stall that delays a timer as running', 0, 'ran'],
    ['ignores a stall that ended before a timer was due', 5, 'waited'],
  ])('%s', (_, breakMs, what) => {
    const trace = traceFromText(`A: init(u,Timeout) ${sleeps} before(u) ${idle(30)} after(u) ${idle(breakMs)} ${wakes} exit`, normalExit);
    expect(largestOf(trace).what).toBe(what);
  });

  it.each([
    ['leads through each command of a shell', 'PROCESSWRAP', [0, 1, 2, 0]],
    ['of a launcher that was stopped leads to the child that never ended', 'SIGNALWRAP', [0, 1, 2]],
  ])('%s', (_, handle, expected) => {
    const hasExited = handle === 'PROCESSWRAP';
    const trace = replay({ ...testManifest, ended: normalExit }, [
      segmentOf({ pid: 9, name: 'npm' }, (records) => {
        records.string(handle);
        records.asyncInit(90, 2, 1, 1);
        records.spawnProcess(100, 10, 'sh -c node a && node b');
        records.asyncBefore(5000, 2);
        if (hasExited) records.processExited(5100, 10, 0, '');
        records.asyncAfter(5200, 2);
        records.end(5300, 0, 0);
      }),
      segmentOf({ pid: 11, parentPid: 10, startNs: 1000 }, (records) => records.end(2000, 0, 0)),
      segmentOf({ pid: 12, parentPid: 10, startNs: 3000 }, (records) => (hasExited ? records.end(4000, 0, 0) : records.mark(6000, 0, ''))),
    ]);
    const threads = [...criticalPath(trace)].map(({ thread }) => thread);
    expect(threads.filter((thread, at) => thread !== threads[at - 1])).toEqual(expected);
  });

  it('of a stopped run leads to the innermost function that still waits', () => {
    const trace = traceFromText('A: enter(f) enter(g) promise(p) await(g,p) await(f,g)', { atNs: 1e5, code: null, signal: 'SIGTERM' });
    expect([...criticalPath(trace)].at(-1)).toMatchObject({ what: 'waited', name: 'g', endNs: 1e5, row: { kind: 'wait' } });
  });

  it('of a task covers its lifetime, and names a timer after the await that it ends', () => {
    const trace = traceFromText(`A: ${sleeps} ${wakes} exit`, normalExit);
    expect(listSteps(trace, { kind: 'task', index: 1 })).toMatchInlineSnapshot(`
      [
        "20 ran f:1",
        "27 waited f:2",
        "10 ran f:2",
        "19 ran f:2",
        "10 ran f:1",
      ]
    `);
  });

  it('up to a time has the thread of each step', () => {
    const trace = traceFromText('A: spawn(B)          exit\nB:          b1   b2  exit', normalExit);
    const path = [...criticalPath(trace, { kind: 'time', thread: 1, atNs: 15_000 })];
    expect(path.map(({ what, thread, endNs }) => `${what} on ${thread} until ${endNs}`)).toMatchInlineSnapshot(`
      [
        "started on 0 until 2500",
        "ran on 0 until 3000",
        "started on 1 until 11500",
        "ran on 1 until 15000",
      ]
    `);
  });

  it('property: its steps are in order, and neither they nor a saving exceed the run, whatever was recorded @variant', async () => {
    await fc.assert(
      fc.property(randomRun, ({ threads, sizes }) => {
        const segments = threads.map((records, thread) => ({ frames: framesOf(headers[thread], records, sizes), cutBytes: 0 }));
        const trace = replay({ ...testManifest, ended: { atNs: 1e9, code: 0, signal: null } }, segments);
        const path = [...criticalPath(trace)];
        expect(path.filter(({ startNs, endNs }, at) => startNs >= endNs || startNs < (path[at - 1]?.endNs ?? 0))).toEqual([]);
        expect(path.at(-1)?.endNs ?? 0).toBeLessThanOrEqual(trace.header.durationNs);
        expect(savingIfHalved(trace, [...Array(trace.waits.count).keys()]) ?? 0).toBeLessThanOrEqual(trace.header.durationNs);
      }),
    );
  });
});

describe('savingIfHalved', () => {
  const other = 'promise(q) init(u,Timeout)';
  const needsOther = wakes.replace('exit(f)', 'exit(f) enter(g) await(g,q) resume(g) exit(g)');

  it.each([
    ['half of a wait that nothing overlaps', `${sleeps} ${idle(20)} ${wakes}`, 10],
    ['nothing less because of an unrelated timer', `${other} ${sleeps} ${idle(16)} before(u) after(u) ${idle(4)} ${wakes}`, 10],
    ['only until another branch takes over', `${other} ${sleeps} ${idle(16)} before(u) settle(q) after(u) ${idle(4)} ${needsOther}`, 4],
    ['only the time in which the thread is free', `${other} ${sleeps} ${idle(8)} before(u) ${idle(9)} after(u) ${idle(3)} ${wakes}`, 3],
  ])('saves %s', (_, drawing, savedMs) => {
    const trace = traceFromText(`A: ${drawing} exit`, normalExit);
    const waits = waitsAtLine(trace, { file: trace.strings[trace.sources.file[1]], line: 2 });
    expect(savingIfHalved(trace, waits)! / 1e6).toBeCloseTo(savedMs, 0);
  });

  const savingAfter = (start: string, end: string): number | null => {
    const trace = traceFromText(`A: ${start} enter(f) promise(p) await(f,p) ${idle(20)} ${end} exit`, normalExit);
    return savingIfHalved(trace, waitsAtLine(trace, { file: trace.strings[trace.sources.file[1]], line: 2 }));
  };
  const closes = 'before(s) after(s)';

  it('follows the end of a stream back to the pipe whose callback has called it', () => {
    const start = 'init(s,PIPEWRAP) init(t,STREAM_END_OF_STREAM)';
    expect(savingAfter(start, `${closes} ${wakes} ${closes}`)! / 1e6).toBeCloseTo(10, 0);
  });

  it('is unknown if the run ends with a callback that may or may not follow from the wait', () => {
    expect(savingAfter('init(s,PIPEWRAP) init(t,Timeout)', `${closes} ${wakes} ${closes}`)).toBeNull();
  });
});

it('the critical path of a block with very many calls starts inside of it, and has no holes', () => {
  const { manifest, threads } = readRun(denseTrace(denseKinds.exitSettle['calls that settle']!, 500_000));
  const path = criticalPath(replay(manifest, threads), { kind: 'run' }, 10);
  // Each step takes a nanosecond.
  expect(path.durationNs).toBeLessThanOrEqual(100_000);
  expect(path.durationNs).toBeGreaterThan(99_000);
  expect([...path].filter((step, at, steps) => step.what !== 'ran' || step.startNs !== (steps[at - 1]?.endNs ?? step.startNs))).toEqual([]);
});

it('a long critical path joins short steps, and keeps the total of each function', () => {
  const calls = 10_000;
  const thread = segmentOf({}, (records) => {
    records.sourceFile('/app/app.ts', [site('async function', 'f', 1), site('async function', 'g', 2)]);
    for (let call = 0; call < 2 * calls; call++) {
      records.enter(100 + 10 * call, 1 + (call % 2));
      records.exit(100 + 10 * call + (call % 2 === 0 ? 3 : 5), 2 + call);
    }
    records.end(100 + 20 * calls, 0, 0);
  });
  const path = criticalPath(replay({ ...testManifest, ended: { ...normalExit, atNs: 100 + 20 * calls } }, [thread]));
  const totalOf = (name: string) => [...path].reduce((sum, step) => sum + (step.name === name ? step.endNs - step.startNs : 0), 0);
  expect([totalOf('f'), totalOf('g')]).toEqual([3 * calls, 5 * calls]);
  expect(path.length).toBeLessThan(2 * calls);
});
