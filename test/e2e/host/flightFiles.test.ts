// The files of a flight recorder, if saving takes long or is killed, if the disk is full, and if another user owns the folder of the run.

import { spawnSync } from 'node:child_process';
import {
  chmodSync,
  chownSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  symlinkSync,
  utimesSync,
  writeFileSync,
} from 'node:fs';
import { dirname, join } from 'node:path';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { createHeartbeat, Heartbeats, isBeating, listAbandoned } from '../../../src/host/flight/heartbeat.ts';
import { saveSnapshot } from '../../../src/host/flight/saveSnapshot.ts';
import { isReported, readTrigger } from '../../../src/host/flight/triggerFiles.ts';
import { listSegments, removeRunFolder, writeManifest } from '../../../src/host/runFolder/runFolder.ts';
import { readRecordedRun } from '../../../src/host/traces/readRecordedRun.ts';
import { valueOrNull } from '../../../src/host/valueOrNull.ts';
import { runCli } from '../../unit/cli/commandLine.ts';
import { makeTemporaryFolder, manifest, writeRunFolder } from '../../unit/host/recordedFolder.ts';

const writeTwoThreads = (): string => writeRunFolder([1, 2].map((pid) => ({ pid, startNs: pid, frames: [Uint8Array.of(pid, 0, 0, 0)] })));

describe('while a trace is saved', () => {
  it('the heartbeat continues', () => {
    vi.useFakeTimers({ toFake: ['Date', 'performance'] });
    onTestFinished(() => void vi.useRealTimers());
    const folder = writeTwoThreads();
    createHeartbeat(folder);
    const heartbeats = new Heartbeats();
    heartbeats.start(folder);
    const onProgress = vi.fn(() => {
      vi.advanceTimersByTime(20_000);
      heartbeats.beatIfDue();
    });
    saveSnapshot(folder, manifest, `${folder}.ctrace`, { onProgress });
    expect([onProgress.mock.calls.length, isBeating(folder)]).toEqual([2, true]);
  });

  it('threads may delete their segments', () => {
    const folder = writeTwoThreads();
    const onProgress = (): void => listSegments(folder).forEach(({ path }) => void rmSync(path));
    const { threads } = readRecordedRun(saveSnapshot(folder, manifest, `${folder}.ctrace`, { onProgress }));
    expect(threads.map(({ frames }) => frames[0].payload[0])).toEqual([1, 2]);
  });
});

describe('save', () => {
  it('writes nothing into the folder of the run, and deletes what a killed save has left', async () => {
    const folder = writeTwoThreads();
    const unfinished = join(dirname(folder), '.2026-11-21T09-15-30-run.on-command.ctrace.ctrace-tmp-12-abcd');
    writeFileSync(unfinished, '');
    for (const path of [folder, unfinished]) utimesSync(path, 0, 0);
    expect(await runCli(folder, 'save', folder)).toMatchObject({ code: 0 });
    expect([statSync(folder).mtimeMs, existsSync(unfinished)]).toEqual([0, false]);
  });

  it.runIf(process.platform !== 'win32')('writes the trace next to the run, not next to a link to it', async () => {
    const [folder, other] = [writeTwoThreads(), makeTemporaryFolder()];
    symlinkSync(folder, join(other, 'link'));
    const { stdout } = await runCli(other, 'save', 'link');
    expect([readdirSync(other), dirname(stdout.trim())]).toEqual([['link'], dirname(folder)]);
  });
});

describe.runIf(process.platform !== 'win32')('if no byte can be written to a file', () => {
  function runWithoutSpace(module: string, code: string): string {
    const folder = makeTemporaryFolder();
    const program = `const own = await import(${JSON.stringify(join(import.meta.dirname, '../../../src', module))}); ${code}`;
    const args = ['-c', 'ulimit -f 0 && exec "$@"', 'sh', process.execPath, '--input-type=module', '-e', program];
    expect(spawnSync('sh', args, { cwd: folder }).status).toBe(0);
    return folder;
  }

  it('a thread still reports its trigger', () => {
    const folder = runWithoutSpace(
      'tracer/recording/triggers.ts',
      `new own.Triggers('.', { time: 1 }, { saveOn: { error: 0 } }).onError('no space')`,
    );
    expect(readTrigger(folder, 'error')).toMatchObject({ detail: 'no space' });
  });

  it('the supervisor leaves no empty report, which would silence the trigger', () => {
    expect(isReported(runWithoutSpace('host/flight/triggerFiles.ts', `own.reportTrigger('.', { kind: 'stall' })`), 'stall')).toBe(false);
  });
});

describe.runIf(process.getuid?.() === 0)('in the folder of a run that was given to another user, root', () => {
  function giveAway(): { readonly folder: string; readonly victim: string } {
    const folder = writeTwoThreads();
    chownSync(folder, 65_534, -1);
    const victim = join(dirname(folder), 'victim');
    writeFileSync(victim, 'unchanged');
    utimesSync(victim, 0, 0);
    return { folder, victim };
  }

  it('follows no link in place of the manifest or the heartbeat', () => {
    const { folder, victim } = giveAway();
    rmSync(join(folder, 'run.json'));
    for (const name of ['run.json', 'heartbeat']) symlinkSync(victim, join(folder, name));
    mkdirSync(join(folder, 'run.json.part'));
    valueOrNull(() => writeManifest(folder, manifest));
    new Heartbeats().start(folder);
    expect([readFileSync(victim, 'utf8'), statSync(victim).mtimeMs]).toEqual(['unchanged', 0]);
  });

  it('does not descend into subfolders to delete it', () => {
    const { folder } = giveAway();
    mkdirSync(join(folder, 'a/b'), { recursive: true });
    removeRunFolder(folder);
    const renamed = readdirSync(dirname(folder)).find((name) => name !== 'victim');
    expect(readdirSync(join(dirname(folder), renamed), { recursive: true })).toEqual(['a', 'a/b']);
  });

  it('finds an abandoned run', () => {
    const { folder } = giveAway();
    createHeartbeat(folder);
    utimesSync(join(folder, 'heartbeat'), 0, 0);
    expect(listAbandoned(dirname(folder))).toEqual([folder]);
  });

  it('adopts no run that a member of the group may have planted', () => {
    const { folder } = giveAway();
    createHeartbeat(folder);
    utimesSync(join(folder, 'heartbeat'), 0, 0);
    chmodSync(dirname(folder), 0o775);
    expect(listAbandoned(dirname(folder))).toEqual([]);
  });

  it('deletes nothing through a link in place of a run', () => {
    const { folder } = giveAway();
    const before = readdirSync(folder);
    symlinkSync(folder, `${folder}-link`);
    removeRunFolder(`${folder}-link`);
    expect(readdirSync(folder)).toEqual(before);
  });

  it('deletes its files', () => {
    const { folder } = giveAway();
    removeRunFolder(folder);
    expect(readdirSync(dirname(folder))).toEqual(['victim']);
  });
});
