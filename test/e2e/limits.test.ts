// Partial recordings, by age, size or rate limits or by pausing: programs behave the same when traced, and the trace reports the gaps.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it, vi } from 'vitest';
import { RecordCount } from '../../src/host/runFolder/countRecords.ts';
import { nodes } from '../support/nodes.ts';
import { byEffort, onlyThorough } from '../support/thorough.ts';
import { record } from './support/record.ts';
import { commandLine, exportLinesOf, type Line, makeFolder, run } from './support/runs.ts';

const rounds = byEffort(300, 1600);

/**
 * The main thread and a worker exchange messages and call async functions. One burst exceeds the rate limit however slow messages are.
 * The argument is the number of slow rounds at the end, which make the run outlast a time limit however fast the machine is.
 */
const program = `
import { Worker, isMainThread, parentPort } from 'node:worker_threads';
async function think(n) { await null; return n; }
async function ask(worker, n) {
  const answer = new Promise((resolve) => worker.once('message', resolve));
  worker.postMessage(n);
  return await answer;
}
if (isMainThread) {
  const worker = new Worker(new URL(import.meta.url));
  let sum = 0;
  for (let n = 0; n < ${rounds}; n++) {
    sum += await ask(worker, n);
    for (let i = 0; i < (n === 100 ? 20_000 : 40); i++) await think(i);
  }
  for (let n = 0; n < Number(process.argv[2]); n++) {
    await new Promise((resolve) => setTimeout(resolve, 100));
    await ask(worker, n);
    for (let i = 0; i < 200; i++) await think(i);
  }
  await worker.terminate();
  console.log('sum', sum);
} else {
  parentPort.on('message', async (n) => parentPort.postMessage(await think(n * 2)));
}
`;
const expectedOutput = `sum ${rounds * (rounds - 1)}\n`;

function createFolder(source: string): string {
  const folder = makeFolder();
  writeFileSync(join(folder, 'program.mjs'), source);
  return folder;
}

function linesOfType(lines: readonly Line[], type: string): readonly Line[] {
  return lines.filter((line) => line.type === type);
}

/** Finds messages with a wrong receive. Each message is received before the next one is sent, because the program waits for answers. */
function findWrongMatches(lines: readonly Line[]): readonly Line[] {
  const times = new Map(linesOfType(lines, 'event').map((event) => [event.id, Number(event.timeNs)]));
  const sends = linesOfType(lines, 'message')
    .map((message) => times.get(message.send) ?? Number.NaN)
    .filter((time) => !Number.isNaN(time))
    .toSorted((a, b) => a - b);
  return linesOfType(lines, 'message').filter(({ send, receive }) => {
    if (send === null || receive === null) return false;
    const next = sends[sends.indexOf(times.get(send)!) + 1] ?? Number.POSITIVE_INFINITY;
    return times.get(receive)! < times.get(send)! || times.get(receive)! > next;
  });
}

describe.each(nodes)('limits under Node $version', ({ path }) => {
  // The time to keep must be much longer than it takes to end the threads, or it contains no messages.
  it.each<readonly [string, number]>([['--keep=5s', 75], ...onlyThorough(['--limit=1MB', 0]), ['--rate=20k', 15]])(
    'with %s, the trace reports its gaps and matches the remaining messages correctly',
    async (option, slowRounds) => {
      const ending = await record([option, 'program.mjs', String(slowRounds)], { node: path, cwd: createFolder(program) });
      expect({ stdout: ending.stdout, stderr: ending.stderr, code: ending.code }).toEqual({ stdout: expectedOutput, stderr: '', code: 0 });
      const lines = exportLinesOf(ending.trace, 'trace', 'task', 'event', 'message');
      const header = lines[0];
      expect(header.lost ?? header.lostAtMost).toBeLessThanOrEqual(65_536);
      expect(Number(header.dropped)).toBeGreaterThan(10_000);
      expect(header.gaps).toContainEqual(expect.stringMatching(/^The main thread .*: \d+ records .* were dropped/));
      expect(linesOfType(lines, 'message').some(({ send, receive }) => send !== null && receive !== null)).toBe(true);
      expect(findWrongMatches(lines)).toEqual([]);
      const named = linesOfType(lines, 'task').filter((task) => task.name === 'think');
      expect(named.length).toBeGreaterThan(100);
    },
  );
});

describe('pause and resume', () => {
  it('the command line pauses and resumes the recording of a running program', async () => {
    const folder = createFolder(`
async function before(n) { await null; return n; }
async function during(n) { await null; return n; }
async function work(f) { for (let i = 0; i < 3000; i++) await f(i); await new Promise((resolve) => setTimeout(resolve, 150)); await null; }
process.stdin.on('data', () => { f = during; });
process.stdin.on('end', () => { f = null; });
let f = before;
let printed = null;
while (f !== null) {
  if (printed !== f) console.log((printed = f).name);
  await work(f);
}
`);
    const options = ['run', '--quiet', '--paused', 'program.mjs'];
    const child = spawn(process.execPath, [commandLine, ...options], { cwd: folder, stdio: ['pipe', 'pipe', 'inherit'] });
    const waitForOutput = (expectedText: string): Promise<unknown> =>
      new Promise((resolve) => child.stdout.on('data', (text) => String(text).includes(expectedText) && resolve(text)));
    await waitForOutput('before');
    const recordings = join(folder, '.trace-concurrency');
    const name = readdirSync(recordings, { withFileTypes: true }).find((entry) => entry.isDirectory())!.name;
    const control = (subcommand: string): ReturnType<typeof run> =>
      run(process.execPath, [commandLine, subcommand, join(recordings, name)]);
    child.stdin.write('x');
    await waitForOutput('during');
    const count = new RecordCount(join(recordings, name));
    const countWhilePaused = count.read();
    expect(await control('resume')).toMatchObject({ code: 0, stdout: '', stderr: '' });
    await vi.waitUntil(() => count.read() > countWhilePaused + 1000, { timeout: 60_000 });
    expect((await control('pause')).code).toBe(0);
    child.stdin.end();
    expect((await once(child, 'exit'))[0]).toBe(0);
    const lines = exportLinesOf(join(recordings, name.replace(/-run$/, '')), 'trace', 'task');
    const named = (task: string): number => linesOfType(lines, 'task').filter((line) => line.name === task).length;
    expect([named('before'), named('during') > 0, Number(lines[0].dropped) > 0]).toEqual([0, true, true]);
    expect((await control('pause')).code).toBe(2);
  });
});
