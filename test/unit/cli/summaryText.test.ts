// The text of the summary: its layout, its width and its control characters.

import { PassThrough } from 'node:stream';
import { WriteStream } from 'node:tty';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import type { Summary } from '../../../src/analysis/summary/summary.ts';
import { missingSection, summaryLines } from '../../../src/cli/summary/summaryText.ts';
import { colorsFor } from '../../../src/cli/terminal/colors.ts';
import { widthOf } from '../../../src/cli/terminal/printable.ts';
import type { TextStyle } from '../../../src/cli/terminal/style.ts';
import { tableLines } from '../../../src/cli/terminal/table.ts';
import { noColors } from '../../support/noColors.ts';

const style: TextStyle = { colors: noColors, width: 80, showPath: (file) => file.replace('/app/', '') };
const source = { file: '/app/src/server.ts', line: 31, column: 3 };

const summary: Summary = {
  level: 'full',
  durationNs: 1.4567e9,
  excerpt: null,
  counts: { machines: 1, processes: 2, threads: 1, tasks: 1318, slices: 1, waits: 1, events: 12043, messages: 412, records: 1 },
  ended: { code: 3, signal: null },
  threads: [
    {
      name: 'server.ts',
      pid: 4711,
      threadId: 0,
      runningNs: 9e8,
      statesNs: { running: 3e8, tracer: 2e7, cpuWait: 5.8e8 },
      lifetimeNs: 1.4e9,
      recordedNs: 1.4e9,
      exitCode: 3,
    },
  ],
  functions: [
    {
      name: 'fetchPage',
      kind: 'async function',
      source,
      tasks: 1200,
      runningNs: 8.2e7,
      waitingNs: 3.45e10,
      readyNs: 0,
      pending: 0,
      rejected: 0,
    },
    { name: '', kind: 'promise', source: null, tasks: 7, runningNs: 812, waitingNs: 0, readyNs: 0, pending: 0, rejected: 0 },
  ],
  transports: [{ transport: 'http', messages: 412, bytes: 44_200, unmatched: [{ reason: 'inFlight', messages: 2 }] }],
  stalls: [{ startNs: 1e9, durationNs: 8.02e7, thread: 'server.ts', task: 'rankPages' }],
  neverSettled: [{ name: 'watch', tasks: 1, source, awaiting: [{ reason: 'await', source: { ...source, line: 33 }, tasks: 1 }] }],
  machine: {
    cpus: 2,
    processes: [{ name: 'server.ts', pid: 4711, runningNs: 3.4e8, runnableNs: 1.2e7, maxMemoryBytes: 87_300_000 }],
    warnings: [{ kind: 'poolTooSmall', process: 'server.ts', threads: 4, forNs: 4.1e8, maxQueued: 12 }],
  },
  lost: 0,
  lostAtMost: 70,
  dropped: 0,
  gaps: ['Thread 2 ended early.'],
};

describe('summaryLines', () => {
  it('says which part of a long run it covers', () => {
    const coverageOf = (fromNs: number, toNs: number): string =>
      summaryLines({ ...summary, excerpt: { fromNs, toNs, runNs: 90e9 } }, style)[1];
    expect(coverageOf(88e9, 90e9)).toBe('The following covers the last 2.00 s, and more of threads with few records:');
    expect(coverageOf(10e9, 12e9)).toBe('The following covers the time from 10.0 s to 12.0 s, and more of threads with few records:');
  });

  it('prints every section in 80 columns', () => {
    const missing = missingSection(['Thread 2 ended early.', 'up to 70 records lost'], style);
    expect([...summaryLines(summary, style), ...missing].join('\n')).toMatchInlineSnapshot(`
      "Exit code 3 after 1.46 s
      1 machine · 2 processes · 1 thread · 1,318 tasks · 12,043 events · 412 messages

        Threads     pid  lifetime  running
        server.ts  4711    1.40 s   320 ms  23%

        Processes   pid  on CPU  waiting for CPU   memory
        server.ts  4711  340 ms          12.0 ms  87.3 MB
        Each time is the sum of all OS threads of the process.

        The libuv thread pool of server.ts (4 threads) is too small: for 410 ms, up to
        12 requests waited for it while a CPU was idle. Set UV_THREADPOOL_SIZE to
        change its size.

        Tasks by function  tasks  running  mean wait
        fetchPage          1,200  82.0 ms    28.8 ms  src/server.ts:31

        Runtime callbacks  tasks  running  mean wait
        (promise)              7   812 ns       0 ns

        Messages  count     size
        http        412  44.2 kB  2 in transit at the end

        Longest stalls      at  in
        80.2 ms         1.00 s  rankPages  server.ts

        Waiting at the end  tasks  waiting at
        watch                   1  src/server.ts:33

        Missing from the trace
        Thread 2 ended early.
        up to 70 records lost"
    `);
  });

  it('omits empty sections', () => {
    const bare = {
      ...summary,
      machine: null,
      threads: [],
      functions: [],
      transports: [],
      stalls: [],
      neverSettled: [],
      lostAtMost: 0,
      gaps: [],
    };
    expect(summaryLines(bare, style)).toHaveLength(2);
  });

  it('omits the size of messages when it is unknown', () => {
    const transports = [{ transport: 'messagePort', messages: 3, bytes: null, unmatched: [] }] as const;
    expect(
      summaryLines({ ...summary, transports }, style)
        .find((line) => line.includes('messagePort'))
        ?.trim(),
    ).toMatch(/^messagePort +3$/);
  });

  it('fits 80 columns with very long names, and keeps the end of paths', () => {
    const long = 'aVeryLongName'.repeat(12);
    const functions = [{ ...summary.functions[0], name: long, source: { ...source, file: `/far/${long}/end.ts` } }];
    const lines = summaryLines({ ...summary, functions, threads: [{ ...summary.threads[0], name: long }], gaps: [] }, style);
    for (const line of lines) expect(widthOf(line)).toBeLessThanOrEqual(80);
    expect(lines.join('\n')).toContain('/end.ts:31');
  });

  it('removes terminal control characters from names', () => {
    const functions = [{ ...summary.functions[0], name: '\u001b[2J\u202egone\n' }];
    const text = summaryLines({ ...summary, functions, gaps: ['\u001b]0;title\u0007'] }, style).join('');
    for (const command of ['\u001b', '\u0007', '\u202e', '\n']) expect(text).not.toContain(command);
    expect(text).toContain('\ufffdgone');
  });

  it('prints how the program ended', () => {
    const first = (ended: Summary['ended']): string => summaryLines({ ...summary, ended }, style)[0];
    expect(first({ code: 0, signal: null })).toBe('Exit code 0 after 1.46 s');
    expect(first({ code: null, signal: 'SIGTERM' })).toBe('Stopped by SIGTERM after 1.46 s');
    expect(first(null)).toBe('No exit status after 1.46 s: still running, or the launcher was killed');
  });
});

describe('text for a terminal', () => {
  it.each([
    [true, {}, '\u001b[31mx\u001b[39m'],
    [true, { NO_COLOR: '1' }, 'x'],
    [true, { TERM: 'dumb' }, 'x'],
    [false, {}, 'x'],
    [false, { FORCE_COLOR: '1' }, '\u001b[31mx\u001b[39m'],
  ])('if isTTY is %s and the variables are %j, an error is %j', (isTTY, variables, expected) => {
    onTestFinished(() => void vi.unstubAllEnvs());
    const environment = { TERM: 'xterm', CI: undefined, NO_COLOR: undefined, FORCE_COLOR: undefined, ...variables };
    for (const [name, value] of Object.entries(environment)) vi.stubEnv(name, value);
    const stream = Object.assign(new PassThrough(), { isTTY, getColorDepth: WriteStream.prototype.getColorDepth });
    expect(colorsFor(stream).bad('x')).toBe(expected);
  });

  it('aligns and cuts wide characters and combining accents by their columns', () => {
    const columns = [
      { title: 'name', align: 'left', cut: 'end' },
      { title: 'n', align: 'right' },
    ] as const;
    const rows = ['注文', 'cafe\u0301', '注文を保存する'].map((name) => [name, '1']);
    expect(tableLines(columns, rows, 11)).toEqual(['name      n', '注文      1', 'cafe\u0301      1', '注文を…   1']);
  });
});
