// Reads the properties of runs for the list of runs, from the start of a trace file or from the folder of an unfinished run.

import { existsSync, readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import type { WorkspaceFolder } from 'vscode';
import { readManifest, readRecordedRun } from '../host/traces/readRecordedRun.ts';
import { runFolderOf, traceOfRunFolder } from '../host/traces/traceOnDisk.ts';
import { valueOrNull } from '../host/valueOrNull.ts';
import { manifestFileName, type RunManifest } from '../model/contract/launch.ts';
import { countRecords } from '../model/stored/recordedRun.ts';

export interface ListedRun {
  /** Path of the `.ctrace` file, which does not exist for an unfinished run. */
  readonly file: string;
  /** Null if it can't be read. */
  readonly manifest: RunManifest | null;
  /** `unfinished`: the run is still being recorded, or ended without packing its trace. */
  readonly kind: 'finished' | 'unfinished';
  readonly bytes: number;
  /** Number of records; 0 for an unfinished run. */
  readonly records: number;
  readonly changedMs: number;
}

/** A row of the Runs view. */
export type RunNode =
  | { readonly kind: 'folder'; readonly folder: WorkspaceFolder }
  | {
      readonly kind: 'run';
      readonly run: ListedRun;
      /** Set for the latest run of a program. */
      readonly earlier?: readonly ListedRun[];
      readonly parent?: RunNode | undefined;
    };

/** Cached by path, until the file changes. */
const finished = new Map<string, ListedRun>();

/** The runs in a traces folder, newest first. Returns an empty list if the folder doesn't exist. */
export function listRuns(folder: string): readonly ListedRun[] {
  const names = valueOrNull(() => readdirSync(folder)) ?? [];
  const runs = names.flatMap((name) => (name.endsWith('.ctrace') ? readFile : readFolder)(join(folder, name)) ?? []);
  const files = new Set(runs.filter(({ kind }) => kind === 'finished').map(({ file }) => file));
  return runs.filter(({ kind, file }) => kind === 'finished' || !files.has(file)).sort(newestFirst);
}

/** Unlike {@link listRuns}, reads no trace. */
export function hasRuns(folder: string): boolean {
  const names = valueOrNull(() => readdirSync(folder)) ?? [];
  return names.some((name) => name.endsWith('.ctrace') || existsSync(join(folder, name, manifestFileName)));
}

export function newestFirst(one: ListedRun, other: ListedRun): number {
  return startOf(other) - startOf(one);
}

function startOf({ manifest, changedMs }: ListedRun): number {
  return manifest === null ? changedMs : Date.parse(manifest.startedAt);
}

/** The run whose trace is or will be `file`; null if there is none. */
export function readRunAt(file: string): ListedRun | null {
  // A run that ends at this moment replaces its folder by the file.
  const run = readFile(file) ?? readFolder(runFolderOf(file));
  return run?.manifest ? run : (readFile(file) ?? run);
}

function readFile(file: string): ListedRun | null {
  const stat = statSync(file, { throwIfNoEntry: false });
  if (stat === undefined || !stat.isFile()) return null;
  const before = finished.get(file);
  if (before?.bytes === stat.size && before.changedMs === stat.mtimeMs) return before;
  // The list also shows traces that can't be read.
  const recorded = valueOrNull(() => readRecordedRun(file));
  const run: ListedRun = {
    file,
    manifest: recorded?.manifest ?? null,
    kind: 'finished',
    bytes: stat.size,
    records: recorded === null ? 0 : countRecords(recorded),
    changedMs: stat.mtimeMs,
  };
  finished.set(file, run);
  return run;
}

function readFolder(folder: string): ListedRun | null {
  const stat = statSync(join(folder, manifestFileName), { throwIfNoEntry: false });
  if (stat === undefined || !stat.isFile()) return null;
  const manifest = valueOrNull(() => readManifest(folder));
  return { file: traceOfRunFolder(folder), manifest, kind: 'unfinished', bytes: 0, records: 0, changedMs: stat.mtimeMs };
}
