// A run that has started by itself, in a terminal or a debug session.

import { spawn } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Announcement } from '../../host/auto/autoRecording.ts';
import { writeAnnouncement } from '../../host/auto/inbox.ts';
import { pauseRecording, resumeRecording } from '../../host/runFolder/pauseAndResume.ts';
import { isAlive, isRunning } from '../../host/runFolder/writers.ts';
import { identifyProcess } from '../../host/system/processes.ts';
import { endAdoptedRun } from '../../host/system/runProcesses.ts';
import { readManifest } from '../../host/traces/readRecordedRun.ts';
import { pauseFileName } from '../../model/contract/launch.ts';
import { removeOwn } from '../../ownFiles/ownFiles.ts';
import { type Program, programOf } from '../program.ts';
import { readRunAt } from '../readRun.ts';
import type { ActiveRun, RunEnd } from './activeRun.ts';

const pollMs = 100;

export class AdoptedRun implements ActiveRun {
  readonly program: Program;
  readonly file: string;
  readonly runId: string;
  readonly ended: Promise<RunEnd>;
  readonly visible: Promise<boolean> = Promise.resolve(true);
  readonly endsWithWindow = false;
  readonly #announcement: Announcement;

  /** `path`: the file of the announcement. @throws TraceFormatError if the folder of the run no longer exists */
  constructor(path: string, announcement: Announcement, dist: string) {
    const manifest = readManifest(announcement.folder);
    this.#announcement = announcement;
    this.program = programOf(manifest);
    this.file = announcement.file;
    this.runId = manifest.runId;
    const { adopter } = announcement;
    // After the window was reloaded, the adopter is still running.
    this.ended = this.#awaitEnd(path, adopter !== undefined && isAlive(adopter) ? adopter.pid : startAdopter(path, announcement, dist));
  }

  get isPaused(): boolean {
    return existsSync(join(this.#announcement.folder, pauseFileName));
  }

  get isOver(): boolean {
    return !isAlive(this.#announcement.program);
  }

  setPaused(isPaused: boolean): void {
    (isPaused ? pauseRecording : resumeRecording)(this.#announcement.folder);
  }

  stop(): void {
    void endAdoptedRun(this.runId, this.#announcement.folder, this.#announcement.program);
  }

  async #awaitEnd(path: string, adopter: number): Promise<RunEnd> {
    while (isRunning(adopter)) await sleep(pollMs);
    removeOwn(path);
    const ended = readRunAt(this.file)?.manifest?.ended;
    return { trace: existsSync(this.file), code: ended?.code ?? null, signal: ended?.signal ?? null };
  }
}

/** Returns its pid. */
function startAdopter(path: string, announcement: Announcement, dist: string): number {
  // In the desktop version of VS Code, `process.execPath` is Electron, which needs this variable to run as Node.js.
  const env = { ...process.env, ELECTRON_RUN_AS_NODE: '1', NODE_OPTIONS: '' };
  const child = spawn(process.execPath, [join(dist, 'adoptMain.cjs'), path], { env, detached: true, stdio: 'ignore', windowsHide: true });
  child.on('error', () => {}).unref();
  if (child.pid === undefined) throw new Error(`${process.execPath}: cannot be started`);
  writeAnnouncement(path, { ...announcement, adopter: identifyProcess(child.pid) });
  return child.pid;
}
