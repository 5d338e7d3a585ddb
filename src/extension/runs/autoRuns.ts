// Runs that start by themselves: provides the environment that makes programs record themselves, and adopts their runs.

import { existsSync, type FSWatcher, realpathSync, watch } from 'node:fs';
import { dirname, join } from 'node:path';
import * as vscode from 'vscode';
import { type AutoRecording, autoVariable } from '../../host/auto/autoRecording.ts';
import { listAnnouncements, readAnnouncement } from '../../host/auto/inbox.ts';
import { describeSystemError } from '../../host/errors.ts';
import { createFolders } from '../../host/files/createFolders.ts';
import type { RecordingRequest } from '../../host/options/readRecording.ts';
import { valueOrNull } from '../../host/valueOrNull.ts';
import { withPreload } from '../../model/contract/nodeOptions.ts';
import { removeOwn } from '../../ownFiles/ownFiles.ts';
import { recordingOf } from '../choices.ts';
import { pathOf } from '../pathOf.ts';
import { readSettings, tracesFolderOf } from '../settings.ts';
import { AdoptedRun } from './adoptedRun.ts';
import { type RunDependencies, showSpareFolder, trackRun } from './startRun.ts';

export interface AutoRunRequest extends Pick<AutoRecording, 'tag' | 'isDebugged' | 'replacesTool'> {
  /** Determines the settings and the traces folder. Without one, traces are saved in the extension's storage. */
  readonly folder: vscode.WorkspaceFolder | undefined;
  /** Default: those of the settings. */
  readonly options?: RecordingRequest | undefined;
}

export class AutoRuns implements vscode.Disposable {
  readonly #dependencies: RunDependencies;
  readonly #dist: string;
  readonly #inbox: string;
  /** Paths of the announcements of active runs. */
  readonly #adopted = new Set<string>();
  readonly #started = new vscode.EventEmitter<readonly [AdoptedRun, string]>();
  #watcher: FSWatcher | undefined;

  /** Also adopts the runs that an earlier window has left. */
  constructor(dependencies: RunDependencies) {
    const { extensionPath, storageUri, logUri } = dependencies.context;
    this.#dependencies = dependencies;
    this.#dist = realpathSync(join(extensionPath, 'dist'));
    // Both folders belong to one window, so that no run is adopted twice.
    this.#inbox = join(pathOf(storageUri ?? logUri), 'inbox');
    if (vscode.workspace.isTrusted && existsSync(this.#inbox)) valueOrNull(() => this.#watch());
  }

  /** The run is then in the list of active runs, and its findings are shown. Its timeline is not opened. */
  onDidStart(listener: (run: AdoptedRun, tag: string) => void): vscode.Disposable {
    return this.#started.event(([run, tag]) => listener(run, tag));
  }

  /** Returns the variables to add to `existing`, so that each program becomes a run. Returns none in an untrusted workspace. */
  environmentFor(request: AutoRunRequest, existing: Readonly<Record<string, string | null | undefined>>): Record<string, string> {
    if (!vscode.workspace.isTrusted) return {};
    return {
      NODE_OPTIONS: withPreload(existing.NODE_OPTIONS ?? undefined, join(this.#dist, 'enter.cjs')),
      [autoVariable]: JSON.stringify(this.prepare(request)),
    };
  }

  /** Starts to watch for runs, and returns their configuration. @throws the Node.js system error if the storage can't be written */
  prepare({ folder, tag, isDebugged, replacesTool = false, options: given }: AutoRunRequest): AutoRecording {
    this.#watch();
    const { storageUri, globalStorageUri } = this.#dependencies.context;
    const options = given ?? recordingOf(readSettings(folder?.uri).choices).options;
    const spareTraces = pathOf(storageUri ?? globalStorageUri);
    const traces = folder === undefined ? spareTraces : tracesFolderOf(folder);
    return { dist: this.#dist, inbox: this.#inbox, traces, spareTraces, tag, isDebugged, replacesTool, ...options };
  }

  dispose(): void {
    this.#watcher?.close();
    this.#started.dispose();
  }

  #watch(): void {
    createFolders(this.#inbox, 0o700);
    // The folder may have been deleted, which ends a watcher.
    this.#watcher?.close();
    this.#watcher = watch(this.#inbox, () => this.#adoptNew()).on('error', () => {});
    this.#adoptNew();
  }

  #adoptNew(): void {
    for (const path of valueOrNull(() => listAnnouncements(this.#inbox)) ?? []) {
      try {
        if (!this.#adopted.has(path)) this.#adopt(path);
      } catch (error) {
        this.#dependencies.log().warn(`Could not adopt the run ${path}: ${describeSystemError(error)}`);
        valueOrNull(() => removeOwn(path));
      }
    }
  }

  #adopt(path: string): void {
    const announcement = readAnnouncement(path);
    // The run was packed while the window was closed.
    if (!existsSync(announcement.folder)) return removeOwn(path);
    const run = new AdoptedRun(path, announcement, this.#dist);
    this.#adopted.add(path);
    const { refused } = announcement;
    if (refused !== undefined) showSpareFolder(refused.folder, refused.reason, dirname(run.file));
    void run.ended.then(() => this.#adopted.delete(path));
    void trackRun(run, readSettings(run.program.folder?.uri), this.#dependencies);
    this.#started.fire([run, announcement.tag]);
  }
}
