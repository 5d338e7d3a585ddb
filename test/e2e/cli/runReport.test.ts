// What `run` prints after the program has ended.

import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { PassThrough } from 'node:stream';
import { describe, expect, it } from 'vitest';
import { reportRun } from '../../../src/cli/summary/runReport.ts';
import { widthOf } from '../../../src/cli/terminal/printable.ts';
import { makeFolder } from '../../unit/cli/commandLine.ts';
import { runCliHere } from '../support/runCliHere.ts';

/** Eight functions that never settle, and an uncaught error. */
const failing = `
${Array.from({ length: 8 }, (_, n) => `async function wait${n}() { await new Promise(() => {}); }\nvoid wait${n}();`).join('\n')}
process.on('unhandledRejection', () => {});
for (let n = 0; n < 8; n++) void Promise.reject(new Error('number ' + n));
setTimeout(() => { throw new TypeError('late'); }, 5);
`;

/** Runs the program and returns the lines of the report in a terminal of 80 columns. */
async function reportInTerminal(source: string): Promise<readonly string[]> {
  const folder = makeFolder({ 'app.mjs': source });
  const { code } = await runCliHere(folder, 'run', '--quiet', '--no-heap-snapshot', '--out', 'a.ctrace', 'app.mjs');
  const parts: string[] = [];
  const screen = { isTTY: true, columns: 80, rows: 24, getColorDepth: () => 1, write: (part: string) => parts.push(part) };
  const terminal = Object.assign(new PassThrough(), screen) as unknown as NodeJS.WriteStream;
  const result = { ended: { code, signal: null }, trace: join(folder, 'a.ctrace'), failure: null, stillRunning: [] };
  reportRun(result, null, false, terminal);
  return parts.join('').split('\n');
}

describe('report of a run', () => {
  it('starts with how the program failed and why, and is so short that the error of Node stays on the screen', async () => {
    const lines = await reportInTerminal(failing);
    expect(lines[1]).toMatch(/^Exit code 1 after /);
    expect(lines.find((line) => /^(error|warning|information):/.test(line))).toMatch(/^error: Uncaught error: TypeError: late/);
    expect(lines.find((line) => line.includes('… and'))).toMatch(/^ {2}… and \d+ more: trace-concurrency check .*a\.ctrace$/);
    // Node prints 10 lines for an uncaught error, and a terminal has 24.
    expect(lines.length).toBeLessThanOrEqual(14);
    for (const line of lines.filter((each) => !/[\\/]/.test(each))) expect(widthOf(line)).toBeLessThanOrEqual(80);
  });

  it('is as short if its first sentence takes two lines', async () => {
    const waits = `async function waitForMostOfTheRunAtAnySpeed() { await new Promise((wake) => setTimeout(wake, 3000 * process.uptime())); }
await waitForMostOfTheRunAtAnySpeed();`;
    // After a crash, the first sentence has no part of the time.
    const rejections = Array.from({ length: 8 }, (_, n) => `void Promise.reject(new Error('number ${n}'));`).join('\n');
    const lines = await reportInTerminal(`${waits}\nprocess.on('unhandledRejection', () => {});\n${rejections}`);
    expect(lines.findIndex((line) => /^(error|warning|information):/.test(line))).toBeGreaterThan(2);
    expect(lines.join('\n')).toContain('… and');
    expect(lines.length).toBeLessThanOrEqual(14);
  });

  it('shortens no path in a pipe', async () => {
    const folder = makeFolder();
    const path = join('packages', 'a-folder-with-a-long-name', 'another-folder-with-a-long-name', 'program.mjs');
    mkdirSync(join(folder, path, '..'), { recursive: true });
    writeFileSync(join(folder, path), 'async function compute() { await null; }\nawait compute();');
    const { stderr } = await runCliHere(folder, 'run', '--out', 'a.ctrace', path);
    expect(stderr).toContain('Exit code 0');
    expect((await runCliHere(folder, 'info', 'a.ctrace')).stdout).toContain(` ${path}:1\n`);
  });
});
