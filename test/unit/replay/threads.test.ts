// Replay of several threads: their creators, their names, and lost records.

import { describe, expect, it } from 'vitest';
import type { Trace } from '../../../src/model/trace/trace.ts';
import type { RecordWriter } from '../../../src/model/wire/recordWriter.ts';
import { replay } from '../../../src/replay/replay.ts';
import { recordedBytes, segmentOf, testManifest } from '../../support/recordStream.ts';
import { traceFromText } from '../../support/traceFromText.ts';
import { eventsToText } from '../../support/traceToText.ts';

const laneNames = (trace: Trace): readonly string[] =>
  trace.lanes.filter(({ kind }) => kind === 'process' || kind === 'thread').map(({ kind, name }) => `${kind} ${name}`);

describe('replay, for several threads', () => {
  it('links the start of a thread to its spawn, and a join to the exit of the thread', () => {
    const trace = traceFromText(`
A: spawn(B)            join(B)
B:            b  exit
`);
    expect(eventsToText(trace)).toMatchInlineSnapshot(`
      "0:1 start top-level code.1 A
      0:2 spawn top-level code.1 B
      0:3 join top-level code.1 exit code 0 ← 1:4 exit top-level code.1 exit code 0
      1:1 start top-level code.1 B ← 0:2 spawn top-level code.1 B
      1:2 mark top-level code.1 b
      1:3 settle top-level code.1
      1:4 exit top-level code.1 exit code 0
      "
    `);
    expect(trace.threads.map(({ creator }) => creator)).toEqual([-1, 0]);
  });

  it('adds an exit event to a killed thread when another thread recorded its end', () => {
    const trace = traceFromText(`
A: spawn(B)            join(B)
B:            b
`);
    expect(eventsToText(trace)).toContain('1:3 exit');
    expect(eventsToText(trace)).toContain('0:3 join top-level code.1 exit code 0 ← 1:3 exit');
  });

  it('gives processes and threads unique names', () => {
    const trace = replay(testManifest, [
      segmentOf({ pid: 10 }, () => {}),
      segmentOf({ pid: 10, threadId: 1, name: 'pool.ts', startNs: 5 }, () => {}),
      segmentOf({ pid: 10, threadId: 2, name: 'pool.ts', startNs: 6 }, () => {}),
      segmentOf({ pid: 11, startNs: 7 }, () => {}),
      segmentOf({ pid: 12, name: 'other.ts', startNs: 8 }, () => {}),
    ]);
    expect(laneNames(trace)).toEqual([
      'process app.ts (pid 10)',
      'thread main thread',
      'thread pool.ts #1',
      'thread pool.ts #2',
      'process app.ts (pid 11)',
      'thread main thread',
      'process other.ts',
      'thread main thread',
    ]);
  });

  it('separates two processes that used the same pid', () => {
    const trace = replay(testManifest, [
      segmentOf({ pid: 9, name: 'parent.ts' }, (records) => {
        records.spawnProcess(100, 10, 'node a.ts');
        records.processExited(2000, 10, 0, '');
        records.spawnProcess(1_000_000_000, 10, 'node b.ts');
        records.processExited(2_000_000_000, 10, -1, 'SIGKILL');
      }),
      segmentOf({ pid: 10, name: 'b.ts', startNs: 1_000_500_000 }, () => {}),
      segmentOf({ pid: 10, name: 'a.ts', startNs: 1000 }, (records) => records.end(1500, 0, 0)),
    ]);
    expect(eventsToText(trace)).toMatchInlineSnapshot(`
      "0:1 start top-level code.1 parent.ts
      0:2 spawn top-level code.1 node a.ts
      0:3 join top-level code.1 exit code 0 ← 1:3 exit top-level code.1 exit code 0
      0:4 spawn top-level code.1 node b.ts
      0:5 join top-level code.1 SIGKILL ← 2:2 exit
      1:1 start top-level code.1 a.ts ← 0:2 spawn top-level code.1 node a.ts
      1:2 settle top-level code.1
      1:3 exit top-level code.1 exit code 0
      2:1 start top-level code.1 b.ts ← 0:4 spawn top-level code.1 node b.ts
      2:2 exit
      "
    `);
  });

  it('adds a lane for each Node process that was not traced', () => {
    const trace = replay(testManifest, [
      segmentOf({}, (records) => {
        records.spawnProcess(100, 77, '/usr/bin/node hidden.js');
        records.spawnProcess(200, 78, 'ls -l node');
        records.spawnProcess(220, 79, 'env -i node bare.js');
        records.spawnProcess(240, 80, '/bin/sh -c node traced.js');
        records.spawnProcess(250, 82, 'node --version');
        records.end(300, 0, 0);
      }),
      segmentOf({ pid: 81, parentPid: 80, name: 'traced.js', startNs: 250 }, (records) => records.end(300, 0, 0)),
    ]);
    expect(laneNames(trace)).toEqual([
      'process app.ts',
      'thread main thread',
      'process traced.js',
      'thread main thread',
      'process /usr/bin/node hidden.js (not traced)',
      'process env -i node bare.js (not traced)',
    ]);
    const untraced = 'was not traced: the tracer could not be loaded into it, or could not write to the folder of the run.';
    expect(trace.header.gaps).toEqual([`Process 77 (/usr/bin/node hidden.js) ${untraced}`, `Process 79 (env -i node bare.js) ${untraced}`]);
  });

  it.each([
    ['node --watch server.js', 0],
    ['node --import tsx --watch-path=src server.js', 0],
    ['node tool.js --watch server.js', 1],
  ])('for the parent "%s" of a traced process, reports %i gaps', (name, gaps) => {
    const server = segmentOf({ pid: 81, parentPid: 80 }, (records) => records.end(300, 0, 0));
    expect(replay({ ...testManifest, untraced: [{ pid: 80, parentPid: 1, name }] }, [server]).header.gaps).toHaveLength(gaps);
  });

  it('reports no gap for the shell of a watcher while the run goes on', () => {
    const parent = segmentOf({}, (records) => records.spawnProcess(100, 77, 'sh -c node --watch server.js'));
    expect(replay({ ...testManifest, savedNs: 200 }, [parent]).header.gaps.join()).not.toContain('Process 77');
  });

  it.each([
    ['may still be starting', { savedNs: 200 }],
    ['may have ended before the excerpt', { excerpt: { fromNs: 150, toNs: 300, runNs: 300 } }],
  ])('does not call a process untraced that %s', (_, part) => {
    const trace = replay({ ...testManifest, ...part }, [segmentOf({}, (records) => records.spawnProcess(100, 77, 'node child.js'))]);
    expect(laneNames(trace)).toContain('process node child.js (no records)');
    expect(trace.header.gaps).toContain(
      'Process 77 (node child.js) has no records in this part of the run. It may have some at another time, or may not be traced.',
    );
  });
});

it('a shell that only names node has started none', () => {
  const commands = ['sh -c which node', 'sh -c command -v node && echo ***', 'sh -c cat *** | node', 'sh -c sudo node a.js', 'env -i node'];
  const parent = segmentOf({}, (records) => {
    for (const [at, command] of commands.entries()) records.spawnProcess(100, 70 + at, command);
    records.end(300, 0, 0);
  });
  expect(replay(testManifest, [parent]).header.gaps.map((gap) => /\((.*)\)/.exec(gap)?.[1])).toEqual(commands.slice(2));
});

describe('replay, for processes that only the launcher knows', () => {
  const parent = segmentOf({}, (records) => {
    records.spawnProcess(100, 77, 'node old.js');
    records.spawnProcess(200, 78, 'sh -c ./run.sh node');
    records.end(300, 0, 0);
  });

  it('reports each untraced process once, without the shell that started it', () => {
    const untraced = [
      { pid: 77, parentPid: 1, name: 'node old.js' },
      { pid: 79, parentPid: 78, name: 'node hidden.js' },
    ];
    const { header } = replay({ ...testManifest, untraced }, [parent]);
    expect(header.gaps.map((gap) => gap.replace(/ was not traced.*/, ''))).toEqual([
      'Process 77 (node old.js)',
      'Process 79 (node hidden.js)',
    ]);
  });

  it('counts the records of deleted threads as dropped, and does not report their processes as untraced', () => {
    const expired = { threads: 3, records: 500, lastStartNs: 250 };
    const { header } = replay({ ...testManifest, expired }, [parent]);
    expect(replay({ ...testManifest, expired }, []).header.gaps).toEqual(header.gaps);
    expect([header.dropped, header.gaps]).toEqual([
      500,
      ['Threads that had ended (3, with 500 records) were dropped to keep the recording within its time or size limit.'],
    ]);
  });
});

describe('replay, for lost records', () => {
  it('reports no loss for a closed thread, the recorded loss of a thread, and at most one buffer for a killed thread', () => {
    const closed = replay(testManifest, [segmentOf({}, (records) => records.end(1, 0, 0))]);
    expect([closed.header.lost, closed.header.lostAtMost, closed.header.gaps]).toEqual([0, 0, []]);
    const lossy = replay(testManifest, [segmentOf({}, (records) => records.end(1, 0, 7))]);
    expect([lossy.header.lost, lossy.header.lostAtMost]).toEqual([7, 7]);
    const died = replay(testManifest, [{ ...segmentOf({}, (records) => records.mark(1, 0, 'm')), cutBytes: 5 }]);
    expect([died.header.lost, died.header.lostAtMost, died.threads[0].complete]).toEqual([0, 1029, false]);
    const name = 'The main thread of process 1 (app.ts)';
    expect(died.header.gaps).toEqual([`${name} was stopped before it wrote its last records: up to 1029 bytes are missing.`]);
  });

  it('is complete only if it has its last record, even if it was recorded without a buffer', () => {
    const isComplete = (write: (records: RecordWriter) => void): boolean =>
      replay(testManifest, [segmentOf({ bufferBytes: 0 }, write)]).threads[0].complete;
    expect([isComplete((records) => records.end(1, 0, 0)), isComplete((records) => records.mark(1, 0, 'm'))]).toEqual([true, false]);
  });

  it('reports no loss while the program runs', () => {
    const live = replay(testManifest, [segmentOf({}, (records) => records.mark(1, 0, 'm'))], { live: true });
    expect([live.header.lostAtMost, live.header.gaps, live.threads[0].endNs]).toEqual([0, [], Number.NaN]);
  });

  it('keeps the records before a damaged one', () => {
    const bytes = recordedBytes({}, (records) => records.mark(1, 0, 'before'));
    const damaged = Uint8Array.from([...bytes, 255, 1, 2]);
    const trace = replay(testManifest, [{ frames: [{ payload: damaged }], cutBytes: 0 }]);
    expect(eventsToText(trace)).toContain('before');
    expect(trace.header.gaps).toEqual([
      `The main thread of process 1 (app.ts) has damaged records. Only the records before the damage were read: byte ${bytes.length} of a frame: expected a record, found opcode 255.`,
    ]);
  });
});
