// Partial recordings, by age, size or rate limits or by pausing: programs behave the same when traced, and the trace reports the gaps.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it, vi } from 'vitest';
import { RecordCount } from '../../../src/host/runFolder/countRecords.ts';
import { nodes } from '../../support/nodes.ts';
import { byEffort, onlyThorough } from '../../support/thorough.ts';
import { createFolder, expectGaps, linesOfType } from '../support/limitedRun.ts';
import { runCliHere } from '../support/runCliHere.ts';
import { commandLine, exportLinesOf } from '../support/runs.ts';

describe.each(nodes)('limits under Node $version', ({ path }) => {
  it.each<readonly [string, number]>([...onlyThorough(['--limit=1MB', 0]), ['--rate=20k', 15]])(
    'with %s, the trace reports its gaps and matches the remaining messages correctly',
    (option, slowRounds) => expectGaps(option, slowRounds, byEffort(300, 1600), path),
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
    const control = (subcommand: string): ReturnType<typeof runCliHere> => runCliHere(folder, subcommand, join(recordings, name));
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
