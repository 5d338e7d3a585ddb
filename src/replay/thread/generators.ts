// Links synchronous generators with each other. Their driver stands between them, so the stack does not.
//
//   main     [yield all(ids.map(job))]················[resumes]
//   job                               [starts]···[ends]
//
// `job` starts while no generator runs. Its parent is presumed to be `main`, whose `yield` mentions it. Its end has woken `main`, which
// resumes next, and in the same callback.

import { outcomeCode, reasonCode, taskCode } from '../../model/codes.ts';
import { entryOf } from '../../model/entryOf.ts';
import type { Observation } from '../../model/facts/observations.ts';
import { lastName } from '../../model/facts/sites.ts';
import type { RowReplacer } from '../rows/rowReplacer.ts';
import { taskFlags } from '../rows/taskRows.ts';
import { LockHandovers } from './lockHandovers.ts';
import type { ThreadTasks } from './threadTasks.ts';

/** The last time that a generator passed a `yield`, or ended. */
interface TurnEnd {
  task: number;
  timeNs: number;
}

export class Generators {
  readonly #thread: ThreadTasks;
  readonly #bySite = new Map<number, TurnEnd>();
  /** By name: the entries of {@link #bySite} whose `yield` mentions it. */
  readonly #byMention = new Map<string, TurnEnd[]>();
  /** By function: the number of its calls that have not ended. */
  readonly #unfinished = new Map<number, number>();
  readonly #last: TurnEnd = { task: -1, timeNs: -1 };
  #lastEvent = -1;
  readonly #locks = new LockHandovers();
  /** The promises that a library has made just before it started a generator, as in `runPromise(main)`. */
  readonly resultPromises: number[] = [];

  constructor(thread: ThreadTasks) {
    this.#thread = thread;
  }

  replaceRows({ parent }: RowReplacer): void {
    for (const end of [this.#last, ...this.#bySite.values()]) end.task = parent(end.task);
    // Totals have no pending promises.
    this.resultPromises.length = 0;
  }

  observe(observation: Observation): void {
    const { tasks } = this.#thread;
    const { kind, task } = observation;
    if (tasks.kind[task] !== taskCode.generator) return;
    if (kind === 'generatorClosed') this.#thread.setFlag(task, taskFlags.cancelled);
    else this.#locks.observe(tasks.id[task], observation);
  }

  /** Creates the task of a generator that starts. */
  create(site: number): number {
    const thread = this.#thread;
    const { tasks, waits, texts, groups } = thread;
    const name = lastName(texts.sites[site]!.name);
    const caller = this.#findCaller(name);
    const task = thread.create(taskCode.generator, groups.groupOf(taskCode.generator, name, site), caller < 0 ? thread.stack.task : caller);
    const wait = caller >= 0 && caller === this.#last.task ? tasks.openWait[caller] : -1;
    if (wait >= 0 && texts.sites[waits.source[wait]]?.awaitedName === name) waits.awaited[wait] = task;
    if (caller < 0) this.#noteResultPromise();
    this.#count(task, 1);
    return task;
  }

  #noteResultPromise(): void {
    const { promises, stack } = this.#thread;
    const last = promises.length - 1;
    if (promises.creator[last] === stack.task && promises.site[last] === 0 && promises.owner[last] < 0) this.resultPromises.push(last);
  }

  /** A `yield` of an earlier callback counts only if no other call of its function can be meant. */
  #findCaller(name: string): number {
    const thread = this.#thread;
    const latest = this.#byMention.get(name)?.reduce((a, b) => (a.timeNs > b.timeNs ? a : b));
    if (latest === undefined || latest.task < 0 || thread.tasks.openWait[latest.task] < 0) return -1;
    return latest.timeNs >= thread.occupiedSinceNs || this.#unfinished.get(thread.sourceOf(latest.task)) === 1 ? latest.task : -1;
  }

  /** `promise`: the one that it yields; 0 for any other value. */
  suspend(task: number, site: number, promise: number): void {
    const thread = this.#thread;
    const reason = thread.texts.sites[site]?.isBare ? reasonCode.yield : reasonCode.await;
    this.#endTurn(task, thread.block(task, reason, site, promise));
    const end = this.#bySite.get(site) ?? this.#addSite(site);
    end.task = task;
    end.timeNs = thread.nowNs;
  }

  #addSite(site: number): TurnEnd {
    const end = { task: -1, timeNs: -1 };
    this.#bySite.set(site, end);
    for (const name of this.#thread.texts.sites[site]?.mentions?.split(',') ?? [])
      entryOf(this.#byMention, lastName(name), () => []).push(end);
    return end;
  }

  /** To be called before it wakes. Unless another generator has made way for it, its waker is the code that resumes it. */
  resume(task: number, wait: number): void {
    const thread = this.#thread;
    const { tasks, waits, occupiedSinceNs } = thread;
    const { task: previous, timeNs } = this.#last;
    if (waits.awaited[wait] >= 0 && tasks.settleEvent[waits.awaited[wait]] < 0) waits.awaited[wait] = -1;
    // In `yield* lock.acquire()`, the parent has asked for the lock.
    const parent = tasks.parent[task];
    const release = this.#locks.releaseFor(tasks.id[waits.awaited[tasks.openWait[parent]] === task ? parent : task]);
    if (release !== undefined && release.timeNs > waits.startNs[wait] && waits.awaited[wait] < 0)
      return thread.readyBy(wait, release.event, release.timeNs);
    if (previous < 0 || thread.stack.depth === 0 || timeNs < occupiedSinceNs) return;
    const hasCalleeEnded = tasks.parent[previous] === task && tasks.settleEvent[previous] >= 0;
    const isSameCallback = waits.startNs[wait] >= occupiedSinceNs;
    if (hasCalleeEnded || isSameCallback) thread.readyBy(wait, this.#lastEvent, timeNs);
  }

  exit(task: number): void {
    this.#thread.finish(task, this.#thread.hasFlag(task, taskFlags.cancelled) ? outcomeCode.cancelled : this.#thread.outcomeOf(task));
    this.#endTurn(task, this.#thread.tasks.settleEvent[task]);
    this.#count(task, -1);
  }

  #endTurn(task: number, event: number): void {
    this.#last.task = task;
    this.#last.timeNs = this.#thread.nowNs;
    this.#lastEvent = event;
    this.#locks.endTurn(event, this.#thread.nowNs);
  }

  #count(task: number, change: number): void {
    const site = this.#thread.sourceOf(task);
    this.#unfinished.set(site, (this.#unfinished.get(site) ?? 0) + change);
  }
}
