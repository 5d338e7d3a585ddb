// Records a program with a limit, and checks the gaps and the messages of its trace.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import { record } from './record.ts';
import { exportLinesOf, type Line, makeFolder } from './runs.ts';

/**
 * The main thread and a worker exchange messages and call async functions. One burst exceeds the rate limit however slow messages are.
 * The arguments are the numbers of slow and of fast rounds. The slow ones make the run outlast a time limit on any machine.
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
  for (let n = 0; n < Number(process.argv[3]); n++) {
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

export function createFolder(source: string): string {
  const folder = makeFolder();
  writeFileSync(join(folder, 'program.mjs'), source);
  return folder;
}

export function linesOfType(lines: readonly Line[], type: string): readonly Line[] {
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

export async function expectGaps(option: string, slowRounds: number, rounds: number, path: string): Promise<void> {
  const expectedOutput = `sum ${rounds * (rounds - 1)}\n`;
  const ending = await record([option, 'program.mjs', String(slowRounds), String(rounds)], { node: path, cwd: createFolder(program) });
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
}
