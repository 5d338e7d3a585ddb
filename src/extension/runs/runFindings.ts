// Remembers which runs have findings, for the list of runs. Analyzes the small traces that were recorded elsewhere.

import * as vscode from 'vscode';
import type { Finding } from '../../analysis/findings/finding.ts';
import { hasErrors } from '../../protocol/runStory.ts';
import type { Overview } from '../../protocol/timelineSource.ts';
import {
  type ExercisedFunction,
  hasReached,
  hasRecurred,
  isSubjectOf,
  keyOfFinding,
  type NamedFinding,
  nameFinding,
  withoutMatches,
} from '../../report/recurrence.ts';
import type { OpenedTraces } from '../editor/openedTrace.ts';
import { followFindings } from '../findings/followFindings.ts';
import { type ListedRun, readRunAt } from '../readRun.ts';
import { readSettings } from '../settings.ts';
import type { Extent, RunCheck } from './findingChanges.ts';

export type FindingKind = Pick<Finding, 'rule' | 'severity'>;
/** Entries of earlier releases lack the names of their findings, and the extent. */
type Entry = readonly [
  key: string,
  findings: readonly NamedFinding[],
  durationNs?: number | null,
  title?: string | null,
  extent?: Extent,
  exercised?: readonly ExercisedFunction[],
  untested?: readonly NamedFinding[],
  reached?: readonly string[],
];

const stateKey = 'runFindings';
const maxEntries = 500;
/** A run is compared with the one before it, whose findings are among the latest. */
const maxReached = 100;
/** Takes a fraction of a second. Larger traces are analyzed only on request. */
export const maxRecordsInBackground = 200_000;

export class RunFindings implements vscode.Disposable {
  readonly #state: vscode.Memento;
  readonly #traces: OpenedTraces;
  /** The oldest first. */
  readonly #known: Map<string, Entry>;
  readonly #requested = new Set<string>();
  #queue: Promise<void> = Promise.resolve();
  readonly #changed = new vscode.EventEmitter<void>();
  readonly onChange: vscode.Event<void> = this.#changed.event;

  constructor(state: vscode.Memento, traces: OpenedTraces) {
    this.#state = state;
    this.#traces = traces;
    this.#known = new Map(state.get<readonly Entry[]>(stateKey, []).map((entry) => [entry[0], entry]));
  }

  /** Without the ignored rules. Empty if the trace was not analyzed. */
  of(run: ListedRun): readonly NamedFinding[] {
    return withoutIgnored(run, this.#known.get(keyOf(run))?.[1] ?? []);
  }

  /** With the ignored rules, because the timeline shows their findings, and a run has one verdict. */
  hasErrors(run: ListedRun): boolean {
    return hasErrors(this.#known.get(keyOf(run))?.[1] ?? []);
  }

  /** Null if the trace was not analyzed. */
  checkOf(run: ListedRun): RunCheck | null {
    const [, , , , extent, exercised, , reached] = this.#known.get(keyOf(run)) ?? [];
    return extent === undefined ? null : { findings: this.of(run), extent, exercised, reached };
  }

  /** The findings from before a restart by a watcher, whose code has not run again since. */
  untestedOf(run: ListedRun): readonly NamedFinding[] {
    return withoutIgnored(run, this.#known.get(keyOf(run))?.[6] ?? []);
  }

  /** Whether a run has had a finding that a later one can show to be gone before it ends. */
  awaitsRecurrence(): boolean {
    return this.#awaited().length > 0;
  }

  #awaited(): readonly NamedFinding[] {
    return [...this.#known.values()].flatMap(recurringOf);
  }

  /** As on the timeline, without the stops in a debugger. Undefined if the trace was not analyzed. */
  durationOf(run: ListedRun): number | undefined {
    return this.#known.get(keyOf(run))?.[2] ?? undefined;
  }

  /** Undefined unless the program has declared one, and its trace was analyzed. */
  titleOf(run: ListedRun): string | undefined {
    return this.#known.get(keyOf(run))?.[3] ?? undefined;
  }

  /** @param file - path of the trace */
  set(file: string, findings: readonly Finding[], overview: Overview, exercised: readonly ExercisedFunction[] = []): void {
    const { durationNs, title, declared, uncalled } = overview;
    const run = readRunAt(file);
    if (run === null) return;
    const kinds = findings.map(nameFinding);
    const awaited = this.#awaited();
    const relevant = exercised.filter((each) => awaited.some((finding) => isSubjectOf(each, finding)));
    const absent = withoutMatches(recurringOf(this.#known.get(keyOf(run))), kinds);
    const untested = absent.filter((finding) => !hasRecurred(exercised, finding));
    const reached = uncalled === undefined ? [] : this.#reachedBy(run, uncalled);
    const isWhole = run.manifest?.ended !== undefined && run.manifest.excerpt === undefined;
    const entry: Entry = [
      keyOf(run),
      kinds,
      isWhole ? durationNs : null,
      declared ? title : null,
      extentOf(overview),
      relevant,
      untested,
      reached,
    ];
    if (JSON.stringify(this.#known.get(keyOf(run))) === JSON.stringify(entry)) return;
    this.#known.set(keyOf(run), entry);
    void this.#state.update(stateKey, [...this.#known.values()].slice(-maxEntries));
    this.#changed.fire();
  }

  #reachedBy(run: ListedRun, uncalled: NonNullable<Overview['uncalled']>): readonly string[] {
    const others = [...this.#known.values()].filter(([key]) => key !== keyOf(run));
    const findings = others.flatMap(([, own, , , , , untested = []]) => [...own, ...untested]);
    const latest = findings.filter((finding) => hasReached(uncalled, finding)).slice(-maxReached);
    return [...new Set(latest.map(keyOfFinding))];
  }

  /** Analyzes one trace at a time, and each at most once. */
  request(run: ListedRun): void {
    const key = keyOf(run);
    const trace = vscode.Uri.file(run.file);
    if (run.kind !== 'finished' || run.manifest === null || run.records > maxRecordsInBackground || this.#requested.has(key)) return;
    if (!vscode.workspace.isTrusted || readSettings(trace).findings === 'never') return;
    this.#requested.add(key);
    this.#queue = this.#queue
      .then(async () => {
        if (!this.#known.has(key)) await followFindings(this.#traces.acquire(trace), (...found) => this.set(run.file, ...found)).done;
      })
      // The timeline explains why a trace can't be read.
      .catch(() => undefined);
  }

  dispose(): void {
    this.#changed.dispose();
  }
}

function extentOf({ ended, failed, stopped, gaps, excerpt, level }: Overview): Extent {
  if (ended === null) return 'running';
  const hasAllRecords = gaps.length === 0 && excerpt === null && level === 'full';
  return hasAllRecords && !failed && !stopped ? 'whole' : 'part';
}

function withoutIgnored(run: ListedRun, findings: readonly NamedFinding[]): readonly NamedFinding[] {
  const { ignoredRules } = readSettings(vscode.Uri.file(run.file));
  return findings.filter(({ rule }) => !ignoredRules.includes(rule));
}

function recurringOf(entry: Entry | undefined): readonly NamedFinding[] {
  const [, findings = [], , , , , untested = []] = entry ?? [];
  return [...findings, ...untested].filter(({ recursWith }) => recursWith !== undefined);
}

/** The traces that were saved from one run have the same id, and a path can be used again. */
function keyOf({ file, manifest }: ListedRun): string {
  return `${manifest?.runId} ${file}`;
}
