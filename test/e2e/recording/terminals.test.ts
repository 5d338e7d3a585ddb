// Programs that start their own runs, in the environment of a recorded terminal.

import { mkdirSync, realpathSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { beforeEach, describe, expect, it } from 'vitest';
import { type AutoRecording, autoVariable } from '../../../src/host/auto/autoRecording.ts';
import { listAnnouncements, readAnnouncement } from '../../../src/host/auto/inbox.ts';
import { disableTerminals, enableTerminals } from '../../../src/host/auto/terminalFiles.ts';
import { adoptRun } from '../../../src/host/launch/adoptRun.ts';
import { liveWriters } from '../../../src/host/runFolder/writers.ts';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { noLimits, unknownSignal } from '../../../src/model/contract/launch.ts';
import { withPreload } from '../../../src/model/contract/nodeOptions.ts';
import type { Trace } from '../../../src/model/trace/trace.ts';
import { nodes } from '../../support/nodes.ts';
import { commandLine, makeFolder, type Running, start } from '../../unit/cli/commandLine.ts';

const files = {
  'hello.cjs': 'console.log(typeof __tc$)',
  'idle.cjs': 'console.log("ready"); process.stdin.resume()',
  'family.cjs': `
    console.log(process.env.NODE_OPTIONS, Object.keys(require.cache).length);
    new (require('worker_threads').Worker)('(async function inWorker() {})()', { eval: true });
    require('child_process').fork('hello.cjs');
    process.exitCode = 3;`,
};
const dist = dirname(commandLine);
const untraced = { stdout: 'undefined\n', stderr: '', code: 0, signal: null };
let root: string;
let storage: string;
let recording: AutoRecording;
let env: NodeJS.ProcessEnv;

function enable(changes: Partial<AutoRecording & { root: string }> = {}, owner = process.pid): string {
  return enableTerminals(storage, dist, { owner, folders: [{ ...recording, root, ...changes }] });
}

const node = (...args: string[]): Running => start(root, process.execPath, args, env);

async function adoptOnlyRun(): Promise<Trace> {
  const announcements = listAnnouncements(recording.inbox).map(readAnnouncement);
  expect(announcements).toHaveLength(1);
  return loadTrace((await adoptRun(announcements[0], announcements[0].program, noLimits)).trace!).trace;
}

beforeEach(() => {
  root = realpathSync(makeFolder(files));
  storage = join(makeFolder(), 'with space', 'trace-concurrency.trace-concurrency');
  const folders = { dist, traces: join(root, 'traces'), inbox: makeFolder() };
  recording = { ...folders, tag: '', isDebugged: false, level: 'full', limits: noLimits, recordsOutput: true, startPaused: false };
  env = { XDG_CACHE_HOME: process.env.XDG_CACHE_HOME ?? storage, NODE_OPTIONS: withPreload('--no-warnings', enable()) };
});

describe('a program in a recorded terminal', () => {
  it.each(nodes)('becomes one run with its worker, child and exit code in Node $version', async ({ path }) => {
    expect(await start(root, path, ['family.cjs'], env).ended).toMatchObject({ stdout: '--no-warnings 1\nobject\n', stderr: '', code: 3 });
    const { header, threads, strings } = await adoptOnlyRun();
    expect([header.ended, threads.length]).toEqual([{ code: 3, signal: null }, 3]);
    expect(strings).toContain('inWorker');
  });

  it('is live until a signal ends it', async () => {
    const program = node('idle.cjs');
    await program.output('ready');
    expect(liveWriters(readAnnouncement(listAnnouncements(recording.inbox)[0]).folder)).toEqual([program.child.pid]);
    const trace = adoptOnlyRun();
    program.child.kill('SIGINT');
    expect((await trace).header.ended).toEqual({ code: null, signal: unknownSignal });
  });

  it('is not recorded if it is a tool, unless it is debugged', async () => {
    mkdirSync(join(root, 'node_modules/linter'), { recursive: true });
    writeFileSync(join(root, 'node_modules/linter/cli.cjs'), files['hello.cjs']);
    symlinkSync('node_modules/linter/cli.cjs', join(root, 'lint'));
    expect(await node('lint').ended).toEqual(untraced);
    env[autoVariable] = JSON.stringify({ ...recording, isDebugged: true });
    expect((await node('lint').ended).stdout).toBe('object\n');
  });

  it.each<[string, () => unknown]>([
    ['recording was turned off', () => disableTerminals(storage)],
    ['the window was closed', () => enable({}, 2 ** 30)],
    ['the extension was removed', () => enable({ dist: join(root, 'missing') })],
    ['the inbox was deleted', () => rmSync(recording.inbox, { recursive: true })],
    ['the traces folder cannot be created', () => writeFileSync(recording.traces, '')],
    ['it is outside the workspace', () => enable({ root: root.slice(0, -1) })],
    ['32 runs are not packed', () => Array.from({ length: 32 }, (_, run) => writeFileSync(join(recording.inbox, `${run}.json`), ''))],
  ])('runs untraced if %s', async (_, change) => {
    change();
    expect(await node('hello.cjs').ended).toEqual(untraced);
  });
});
