// Small traces that are made to fill the memory or to take forever: every reader must finish them in a short time.

import { afterAll, describe, expect, it } from 'vitest';
import { codeOf, transports } from '../../../src/model/vocabulary.ts';
import { end, file, thread, times } from '../../e2e/replay/rawThreads.ts';
import { without } from '../../e2e/support/variants.ts';
import { LimitedReader } from '../../support/fuzz/limitedReader.ts';
import { type RawRecord, RecordBytes } from '../../support/fuzz/recordFormat.ts';
import { traceBytes } from '../../support/fuzz/traceBytes.ts';
import { byEffort } from '../../support/thorough.ts';

/** `npm test` reads smaller traces, in less time. */
const scaled = (count: number): number => count / byEffort(10, 1);

const soakOnly = byEffort(
  [
    'thousands of sleeps with thousands of tasks on the stack',
    'ports that are transferred in a circle',
    'millions of endpoints that were opened in gaps',
    'stalls that overlap all slices',
    'thousands of waits for a Promise.all of thousands of promises',
    'a function that is searched among all source locations again and again',
    'thousands of threads that one thread has started and joined',
    'notifies that overlap all sleeps',
    'thousands of versions of a file that differ only in a name',
  ],
  [],
);
/** At least four times the CPU time that any of these traces needs. */
const reader = new LimitedReader({ cpuMs: byEffort(3000, 10_000), mb: 1500 });
afterAll(() => reader.close());

/** By name: the threads. */
const traces: Readonly<Record<string, () => readonly RecordBytes[]>> = {
  'ports that are transferred in a circle': () => {
    const keys = ['0.1a', '0.1b', '', '', '0.2a'];
    const moves = [3, 4, 4, 3, 5, 3];
    return [
      thread(
        {},
        keys.map((key): RawRecord => ['endpoint', 0, key]),
        moves.map((port, at): RawRecord => (at % 2 === 0 ? ['send', 1, 1, 0, [port]] : ['receive', 1, 2, 0, [port]])),
      ),
    ];
  },
  'thousands of sleeps with thousands of tasks on the stack': () => [
    thread(
      {},
      [file],
      times(scaled(10_000), () => [['enter', 0, 1]]),
      times(scaled(10_000), () => [
        ['sleep', 1, 0, 0],
        ['awake', 1, 0],
      ]),
    ),
  ],
  'thousands of waits for a Promise.all of thousands of promises': () => [
    thread(
      {},
      [file],
      times(scaled(30_000), () => [['promiseDerived', 1]]),
      [['promise'], ['aggregate', 0, 0, scaled(30_000)]],
      times(scaled(30_000), () => [
        ['enter', 0, 1],
        ['suspend', 0, 1, 0, 2],
      ]),
    ),
  ],
  'millions of endpoints that were opened in gaps': () => [
    thread(
      {},
      times(1000, (index) => [['checkpoint', 1, index, 0, 0, 0, 0, 0, 1, 1, 0, 0, (index + 1) * 4_000_000]]),
    ),
  ],
  'a function that is searched among all source locations again and again': () => [
    thread(
      {},
      [['sourceFile', '/app/app.ts', Array.from({ length: scaled(50_000) }, () => [2, '', 1, 1])]],
      [['checkpoint', 1, 2, 0, 0, scaled(50_000), 0, 0, 9, 9, 0, 0, 0]],
      times(scaled(50_000), () => [
        ['suspend', 1, 0, scaled(50_000), 0],
        ['resume', 1, 0],
      ]),
    ),
  ],
  'thousands of versions of a file that differ only in a name': () => [
    thread(
      {},
      times(scaled(50_000), (index) => [['sourceFile', '/app/app.ts', [[0, `${index}`, 1, 1]]]]),
    ),
  ],
  'ids in front of thousands of gaps': () => [
    thread(
      {},
      times(scaled(50_000), (index) => [['promise'], ['checkpoint', 1, 0, 0, 0, 0, 0, 0, 1, 1, index * 2, 0, 0]]),
      times(scaled(200_000), () => [['settle', 0, scaled(100_000) - 10]]),
    ),
  ],
  'stalls that overlap all slices': () => [
    thread(
      {},
      [file],
      times(scaled(40_000), () => [['enter', 1, 1]]),
      times(scaled(40_000), () => [['span', 1, 2, scaled(60_000), scaled(60_000), '']]),
    ),
  ],
  'thousands of OS threads with unique names': () => [
    thread({}),
    times(scaled(40_000), (index) => [
      ['series', 0, 0, 1, index + 2, `${index}`],
      ['sample', 1, index + 1, 5],
    ]).reduce((records, record) => records.add(record), new RecordBytes().add(['sampler', '{}'])),
  ],
  'thousands of spawned processes next to thousands of others': () => [
    thread(
      {},
      times(scaled(20_000), () => [['spawnProcess', 1, 1_000_000, 'node']]),
    ),
    ...Array.from({ length: scaled(1500) }, (_, index) => thread({ pid: index + 2, parentPid: index + 1 })),
  ],
  'thousands of threads that one thread has started and joined': () => [
    thread(
      {},
      times(scaled(3000), (index) => [['spawnThread', 0, index + 1, '']]),
      times(scaled(3000), (index) => [['threadExited', 1, index + 1, 0]]),
      times(scaled(20_000), () => [['mark', 0, 2, '']]),
    ),
    ...Array.from({ length: scaled(3000) }, (_, index) => thread({ threadId: index + 1 }, [end])),
  ],
  'posts on a channel that thousands of others have opened': () => [
    thread(
      {},
      times(scaled(30_000), () => [['endpoint', codeOf(transports, 'broadcastChannel'), '0 name']]),
      times(scaled(30_000), (index) => [['send', 1, index + 1, 0, []]]),
    ),
  ],
  'thousands of UDP sockets with the same address': () => [
    thread(
      {},
      times(scaled(20_000), (index) => [
        ['endpoint', codeOf(transports, 'udp'), '127.0.0.1:5>127.0.0.1:5'],
        ['write', 1, index + 1, 0, 5],
        ['read', 1, index + 1, 0, 5],
      ]),
    ),
  ],
  'notifies that overlap all sleeps': () => [
    thread(
      {},
      [['shared', 8, '0.1']],
      times(scaled(40_000), () => [['notify', 0, 1e12, 1, 0, 1]]),
    ),
    thread(
      { threadId: 1 },
      [['shared', 8, '1.1']],
      times(scaled(40_000), () => [
        ['sleep', 1, 1, 0],
        ['awake', 1, 0],
      ]),
    ),
  ],
  'memory that is passed from thread to thread': () =>
    Array.from({ length: scaled(2000) }, (_, index) =>
      thread(
        { threadId: index },
        index === scaled(2000) - 1
          ? [['shared', 8, '0.1']]
          : [
              ['shared', 8, ''],
              ['workerDataReceived', [1]],
            ],
        index === 0 ? [] : [['workerDataSent', index - 1, [1]]],
        [['notify', 1, 1, 1, 0, 1]],
      ),
    ),
  'callbacks that call each other at the bottom of a deep stack': () => [
    thread(
      {},
      [file, ['string', 'HTTPINCOMINGMESSAGE'], ['asyncInit', 0, 1, 1, 0], ['asyncBefore', 0, 0]],
      times(scaled(50_000), () => [['enter', 0, 1]]),
      times(scaled(100_000), () => [['asyncBefore', 0, 0]]),
    ),
  ],
  'thousands of marks and waits at the same time': () => [
    thread(
      {},
      [file, ['enter', 0, 1]],
      times(scaled(50_000), (index) => [
        ['suspend', 0, index === 0 ? 1 : 0, 0, 0],
        ['resume', 0, 0],
        ['mark', 0, 3, ''],
      ]),
    ),
  ],
};

describe('every reader finishes a small trace with', () => {
  it.each(without(Object.entries(traces), soakOnly))('%s', async (_, create) => {
    expect(await reader.read(traceBytes(create()))).toEqual([]);
  });
});
