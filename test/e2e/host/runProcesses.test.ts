// Processes of a run: finding detached ones, and ending all when the parent of the command line ends.

import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, existsSync, mkdtempSync, readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { describe, expect, it, onTestFinished } from 'vitest';
import { isRunning, liveWriters } from '../../../src/host/runFolder/writers.ts';
import { identifyProcess, signalProcess } from '../../../src/host/system/processes.ts';
import { findWriters } from '../../../src/host/system/runProcesses.ts';
import { readRun } from '../../../src/model/stored/recordedRun.ts';
import { writeRunFolder } from '../../unit/host/recordedFolder.ts';

const commandLine = join(import.meta.dirname, '../../../dist/cli.cjs');

/** A program with three children: Node, detached Node, and a detached shell. With `IGNORE_SIGTERM`, the program ignores SIGTERM. */
const program = `
const { spawn } = require('node:child_process');
const { writeFileSync, renameSync } = require('node:fs');
const idle = 'setInterval(() => {}, 1000)';
const children = [
  spawn(process.execPath, ['-e', idle], { stdio: 'ignore' }),
  spawn(process.execPath, ['-e', idle], { stdio: 'ignore', detached: true }),
  spawn('sh', ['-c', 'while :; do sleep 1; done'], { stdio: 'ignore', detached: true }),
];
if (process.env.IGNORE_SIGTERM) process.on('SIGTERM', () => {});
writeFileSync('pids.part', JSON.stringify([process.pid, ...children.map(({ pid }) => pid)]));
renameSync('pids.part', 'pids.json');
setInterval(() => {}, 1000);
`;

/** Runs the command line as its only child, optionally with a lifeline. Prints the pid of the command line and keeps running. */
const parent = `
const { spawn } = require('node:child_process');
const stdio = ['ignore', 'ignore', 'ignore', 'pipe'];
const env = process.env.LIFELINE ? { ...process.env, TRACE_CONCURRENCY_LIFELINE: '3' } : process.env;
const child = spawn(process.execPath, [${JSON.stringify(commandLine)}, 'run', '--quiet', '--out', 'run.ctrace', 'program.cjs'], { stdio, env });
process.stdout.write(String(child.pid));
setInterval(() => {}, 1000);
`;

async function waitFor<Value>(read: () => Value | null | false, what: string): Promise<Value> {
  for (const deadline = performance.now() + 60_000; performance.now() < deadline; await new Promise((resume) => setTimeout(resume, 20))) {
    const value = read();
    if (value !== null && value !== false) return value;
  }
  throw new Error(`timed out waiting for ${what}`);
}

function makeFolder(): string {
  const folder = mkdtempSync(join(tmpdir(), 'trace-concurrency-test-'));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  return folder;
}

/** Starts the parent, the command line and the program. `pids` are those of the program and its children. */
async function startProcesses(
  env: NodeJS.ProcessEnv,
): Promise<{ folder: string; parentPid: number; launcher: number; pids: readonly number[] }> {
  const folder = makeFolder();
  writeFileSync(join(folder, 'program.cjs'), program);
  const starter = spawn(process.execPath, ['-e', parent], {
    cwd: folder,
    stdio: ['ignore', 'pipe', 'inherit'],
    env: { ...process.env, ...env },
  });
  const launcher = Number(await once(starter.stdout, 'data'));
  const file = join(folder, 'pids.json');
  const pids = await waitFor(() => existsSync(file) && (JSON.parse(readFileSync(file, 'utf8')) as number[]), 'the processes to start');
  // Outside Linux, a child whose parent has ended is found only by its segment.
  const hasSegment = (pid: number): boolean => readdirSync(join(folder, 'run.ctrace-run')).some((name) => name.startsWith(`${pid}-`));
  await waitFor(() => pids.slice(0, 3).every(hasSegment), 'the processes to record');
  // There, the shell can outlive the run.
  const shell = identifyProcess(pids[3]);
  onTestFinished(() => signalProcess(shell, 'SIGKILL'));
  return { folder, parentPid: starter.pid!, launcher, pids };
}

const isLinux = process.platform === 'linux';

describe.runIf(process.platform !== 'win32')('run, with a lifeline', () => {
  it.each([
    ['', {}],
    [', although the program ignores SIGTERM', { IGNORE_SIGTERM: '1' }],
  ])(
    'ends all processes of the program, including detached ones, when its parent is killed%s',
    async (_name, more) => {
      const { folder, parentPid, launcher, pids } = await startProcesses({ LIFELINE: '1', ...more });
      expect(pids.filter(isRunning)).toEqual(pids);
      process.kill(parentPid, 'SIGKILL');
      // A shell whose parent has ended can be recognized only on Linux.
      const found = isLinux ? pids : pids.slice(0, 3);
      await waitFor(() => !found.some(isRunning), 'the processes to end');
      await waitFor(() => !isRunning(launcher), 'the command line to end');
      const { manifest, damage } = readRun(readFileSync(join(folder, 'run.ctrace')));
      expect(damage).toBeNull();
      expect(manifest.ended?.signal).toBe('IGNORE_SIGTERM' in more ? 'SIGKILL' : 'SIGTERM');
    },
    90_000,
  );

  it('does not signal a process that has reused the pid of an ended process of the run', async () => {
    const { folder, parentPid, launcher, pids } = await startProcesses({ LIFELINE: '1' });
    const [segment] = readdirSync(join(folder, 'run.ctrace-run')).filter((name) => name.startsWith(`${pids[0]}-`));
    cpSync(join(folder, 'run.ctrace-run', segment), join(folder, 'ended'));
    // A process that reuses a pid is younger than the segment. Outside Linux only that shows it, and start times are in whole seconds.
    await sleep(2000);
    const stranger = spawn(process.execPath, ['-e', 'setInterval(() => {}, 1000)'], { env: {}, stdio: 'ignore' });
    onTestFinished(() => void stranger.kill('SIGKILL'));
    renameSync(join(folder, 'ended'), join(folder, 'run.ctrace-run', `${stranger.pid}-1000-0.segment`));
    process.kill(parentPid, 'SIGKILL');
    await waitFor(() => !isRunning(launcher), 'the command line to end');
    expect([pids.some(isRunning), stranger.exitCode, stranger.signalCode]).toEqual([false, null, null]);
  }, 90_000);

  it('exits when the program cannot be started', () => {
    const { status, stderr } = spawnSync(process.execPath, [commandLine, 'run', '--', 'no-such-command'], {
      cwd: makeFolder(),
      env: { ...process.env, TRACE_CONCURRENCY_LIFELINE: '3' },
      stdio: ['ignore', 'ignore', 'pipe', 'pipe'],
      timeout: 60_000,
    });
    expect(status).toBe(2);
    expect(String(stderr)).toContain('no-such-command: can');
  });

  it('ends the remaining children when the program and its parent are killed at the same time', async () => {
    const { parentPid, launcher, pids } = await startProcesses({ LIFELINE: '1' });
    process.kill(launcher, 'SIGSTOP');
    process.kill(parentPid, 'SIGKILL');
    process.kill(pids[0], 'SIGKILL');
    // The stopped launcher can't collect its child, and `isRunning` recognizes a zombie only on Linux.
    const isZombie = (): boolean => String(spawnSync('/bin/ps', ['-o', 'stat=', '-p', String(pids[0])]).stdout).includes('Z');
    await waitFor(() => !isRunning(parentPid) && (isLinux ? !isRunning(pids[0]) : isZombie()), 'both processes to end');
    process.kill(launcher, 'SIGCONT');
    const found = isLinux ? pids : pids.slice(0, 3);
    await waitFor(() => !found.some(isRunning), 'the processes to end');
  }, 90_000);
});

describe('findWriters', () => {
  it('finds the process of a segment only if it started before the segment was created', () => {
    const folder = writeRunFolder([7, 8].map((pid) => ({ pid, startNs: 100, frames: [] })));
    const processes = [
      { pid: 7, parentPid: 1, startTime: 'Thu Jan  1 09:15:30 2026' },
      { pid: 8, parentPid: 1, startTime: 'Sun Jan  1 09:15:30 2226' },
      { pid: 9, parentPid: 1, startTime: 'Thu Jan  1 09:15:30 2026' },
    ];
    expect(findWriters(folder, processes).map(({ pid }) => pid)).toEqual([7]);
  });
});

describe.runIf(isLinux)('liveWriters', () => {
  it('ignores a running process that does not belong to the run', () => {
    expect(liveWriters(writeRunFolder([{ pid: process.pid, startNs: 100, frames: [] }]))).toEqual([]);
  });
});

describe.runIf(process.platform !== 'win32')('run, without a lifeline', () => {
  it('continues when its parent is killed', async () => {
    const { parentPid, launcher, pids } = await startProcesses({});
    process.kill(parentPid, 'SIGKILL');
    await waitFor(() => !isRunning(parentPid), 'the parent to end');
    await new Promise((resume) => setTimeout(resume, 300));
    expect(pids.filter(isRunning)).toEqual(pids);
    for (const pid of pids) process.kill(pid, 'SIGKILL');
    await waitFor(() => !isRunning(launcher), 'the command line to end');
  }, 90_000);
});
