// What a child writes to a pipe of its traced parent is data, unless the parent prints it.

import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { eventsOfKind } from '../../../src/analysis/eventsOfKind.ts';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { outputCodes } from '../../../src/model/codes.ts';
import { threadOfEvent } from '../../../src/model/trace/threadEvents.ts';
import { lazily } from '../support/inTurn.ts';
import { record, recordSource } from '../support/record.ts';
import { makeFolder } from '../support/runs.ts';

const program = `import { execFileSync, execSync, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events'; import { openSync } from 'node:fs'; import { Worker } from 'node:worker_threads';
const { execPath, argv: [, file, role] } = process;
const say = (word) => [role, 'says', word].join(' ');
if (role === 'outer') spawnSync(execPath, [file, 'inner'], { stdio: 'inherit' });
else if (role) {
  console.log(say('first'));
  process.stdout.write(say('second') + '\\n');
  console.error(say('aside'));
} else {
  execFileSync(execPath, [file, 'outer'], { stdio: ['ignore', 'pipe', 'ignore'] });
  const [first] = String(execFileSync(execPath, [file, 'quoted'], { stdio: 'pipe' })).split('\\n');
  console.log('[child]', first);
  const child = spawn(execPath, [file, 'piped'], { stdio: ['ignore', 'pipe', 'ignore'] });
  child.stdout.pipe(process.stdout);
  await once(child, 'close');
  const inShell = (line, stdio) => execSync(line.replace('SAY', '"' + execPath + '" "' + file + '"'), { stdio });
  inShell('SAY shell | cat', 'inherit');
  inShell('SAY filtered | cat', 'pipe');
  inShell('X=$(SAY substituted); true', 'pipe');
  inShell('SAY redirected > redirected.log', 'pipe');
  spawnSync(execPath, [file, 'logged'], { stdio: ['ignore', openSync('child.log', 'w'), 'ignore'] });
  spawnSync(execPath, [file, 'ignored'], { stdio: 'ignore' });
  const counter = spawn('wc', { stdio: ['pipe', 'ignore', 'ignore'] });
  await once(spawn(execPath, [file, 'chained'], { stdio: ['ignore', counter.stdin, 'ignore'] }), 'close');
  counter.stdin.end();
  const inWorker = (name, options) => new Worker(file, { argv: [name], ...options });
  inWorker('captured', { stdout: true }).stdout.resume();
  inWorker('forwarded', { stdout: true }).stdout.pipe(process.stdout);
  inWorker('plain');
}`;

describe.runIf(process.platform !== 'win32')('the lines of a child', () => {
  const recorded = lazily(async () => (await recordSource('parent.mjs', program)).trace);

  /** `line: text` for the output of the children with this role. */
  async function outputOf(role) {
    const { trace } = loadTrace(await recorded());
    const { events, sources, strings, threads } = trace;
    const isOfChild = (event) => threads[threadOfEvent(trace, event)].creator >= 0;
    const lines = [...eventsOfKind(trace, 'mark')].filter((event) => outputCodes.has(events.detail[event]) && isOfChild(event));
    return lines
      .map((event) => `${sources.line[events.source[event]]}: ${strings[events.name[event]]}`)
      .filter((line) => line.includes(role));
  }

  it('are not in the trace if its parent reads them, or a process further up', async () => {
    const bytes = readFileSync(await recorded(), 'latin1');
    expect(bytes.match(/(?:quoted|inner) says (?:first|second|aside)/g).toSorted()).toEqual(['quoted says first']);
  });

  it('keep their source lines if the parent passes them on, also after a prefix', async () => {
    expect(await outputOf('piped')).toEqual(['7: piped says first', '8: piped says second']);
    expect(await outputOf('forwarded')).toEqual(['7: forwarded says first', '8: forwarded says second', '9: forwarded says aside']);
    expect(await outputOf('quoted')).toEqual(['7: quoted says first']);
  });

  it.each(['filtered', 'substituted', 'ignored', 'chained'])('are not in the trace if they are %s', async (role) => {
    expect(readFileSync(await recorded(), 'latin1').includes(`${role} says`)).toBe(false);
  });

  it('are not in the trace if the creator of a worker takes their stream', async () => {
    const lines = readFileSync(await recorded(), 'latin1').match(/captured says (?:first|second|aside)/g);
    expect([...new Set(lines)]).toEqual(['captured says aside']);
  });

  it.each(['shell', 'redirected', 'logged', 'plain'])('are output in a log file, or if they lead out of the run: %s', async (role) => {
    expect((await outputOf(role)).slice(0, 2)).toEqual([`7: ${role} says first`, `8: ${role} says second`]);
  });
});

it('the lines of a worker thread are output if a test runner takes their stream', async () => {
  const cwd = makeFolder();
  const runner = 'node_modules/vitest/vitest.mjs';
  mkdirSync(dirname(join(cwd, runner)), { recursive: true });
  writeFileSync(join(cwd, runner), `new (await import('node:worker_threads')).Worker('./a.test.mjs', { stdout: true }).stdout.resume();`);
  writeFileSync(join(cwd, 'a.test.mjs'), `console.log('test', 'says');`);
  const { trace } = await record([runner], { node: process.execPath, cwd });
  expect(loadTrace(trace).trace.strings).toContain('test says');
});
