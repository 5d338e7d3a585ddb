// The times of functions and awaits in each source file, from the last run. They disappear when the next one starts.

import { existsSync } from 'node:fs';
import * as vscode from 'vscode';
import type { SiteTiming } from '../../protocol/siteTiming.ts';
import type { TimelineSource } from '../../protocol/timelineSource.ts';
import type { CurrentRun } from '../currentRun.ts';
import type { OpenedTraces } from '../editor/openedTrace.ts';
import { readRepeatedly } from '../findings/followFindings.ts';
import { pathOf } from '../pathOf.ts';
import type { ActiveRuns } from '../runs/activeRuns.ts';
import { settingsSection } from '../settings.ts';
import { namesOf, workspacePathOf } from '../workspaceFile.ts';

export interface FileTimings {
  readonly trace: vscode.Uri;
  readonly startedAtMs: number;
  /** Whether they cover only the end of a long run. */
  readonly isExcerpt: boolean;
  readonly sites: readonly SiteTiming[];
}

export const timingsSetting = 'timingsInSource';

export class LastTimings implements vscode.Disposable {
  /** By path. A new run replaces the map, so that a trace that is still being read does not reach it. */
  #files = new Map<string, FileTimings>();
  readonly #changed = new vscode.EventEmitter<void>();
  readonly onChange: vscode.Event<void> = this.#changed.event;
  readonly #listener: vscode.Disposable;
  readonly #current: CurrentRun;

  constructor(activeRuns: ActiveRuns, current: CurrentRun, traces: OpenedTraces, onError: (error: unknown) => void) {
    this.#current = current;
    const chosen = current.onChange(() => this.#changed.fire());
    const started = activeRuns.onStart(() => {
      this.#files = new Map();
      this.#changed.fire();
    });
    const written = activeRuns.onTraceWritten((file) => {
      // After a restart, the old run can end while the new one is on the screen.
      if (!isEnabled() || activeRuns.running.at(-1)?.file !== file) return;
      const files = this.#files;
      const trace = vscode.Uri.file(file);
      readRepeatedly(traces.acquire(trace), (source) => this.#read(trace, source, files)).done.catch(onError);
    });
    this.#listener = vscode.Disposable.from(chosen, started, written);
  }

  /** Undefined if they are switched off, another run is the current one, or their trace no longer exists. */
  of(file: vscode.Uri): FileTimings | undefined {
    const timings = namesOf(file)
      .map((name) => this.#files.get(name))
      .find((found) => found !== undefined);
    if (timings === undefined || this.#current.excludes(timings.trace)) return undefined;
    return isEnabled() && existsSync(pathOf(timings.trace)) ? timings : undefined;
  }

  dispose(): void {
    this.#listener.dispose();
    this.#changed.dispose();
  }

  async #read(trace: vscode.Uri, source: TimelineSource, files: Map<string, FileTimings>): Promise<void> {
    await source.whenComplete();
    const [{ startedAt, excerpt }, all] = await Promise.all([source.overview(), source.siteTimings()]);
    for (const [path, sites] of Map.groupBy(all, ({ location }) => workspacePathOf(location.file))) {
      if (path !== null)
        files.set(pathOf(vscode.Uri.file(path)), { trace, startedAtMs: Date.parse(startedAt), isExcerpt: excerpt !== null, sites });
    }
    this.#changed.fire();
  }
}

function isEnabled(): boolean {
  return vscode.workspace.getConfiguration(settingsSection).get(timingsSetting) !== false;
}
