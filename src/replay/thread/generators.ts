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
import { type Driver, isLibraryDriver } from '../../model/kinds/drivers.ts';
import type { RowReplacer } from '../rows/rowReplacer.ts';
import { taskFlags } from '../rows/taskRows.ts';
import { DroppedGenerators } from './droppedGenerators.ts';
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
  /** By function. */
  readonly #drivers = new Map<number, Driver>();
  readonly dropped: DroppedGenerators;

  constructor(thread: ThreadTasks) {
    this.#thread = thread;
    this.dropped = new DroppedGenerators(thread);
  }

  replaceRows(replacer: RowReplacer): void {
    for (const end of [this.#last, ...this.#bySite.values()]) end.task = replacer.parent(end.task);
    this.dropped.replaceRows(replacer);
  }

  observe(observation: Observation): void {
    const { tasks } = this.#thread;
    const { kind, task } = observation;
    if (observation.kind === 'generatorDriver') this.#drivers.set(observation.source, observation.driver);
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
    const [wait, driver] = [caller < 0 ? -1 : tasks.openWait[caller], this.#drivers.get(site)];
    const at = wait < 0 ? null : texts.sites[waits.source[wait]];
    if (caller === this.#last.task && at?.awaitedName === name) waits.awaited[wait] = task;
    if (at?.delegates && isLibraryDriver(driver) && this.#byMention.get(name)!.includes(this.#bySite.get(waits.source[wait])!))
      this.dropped.addCallee(caller, task);
    if (caller < 0 && driver === 'promise') this.#noteResultPromise(task);
    this.#count(task, 1);
    return task;
  }

  /** The executor of that promise is still running. */
  #noteResultPromise(task: number): void {
    const { promises, stack } = this.#thread;
    const last = promises.length - 1;
    const isOfLibrary = promises.creator[last] === stack.task && promises.site[last] === 0 && promises.owner[last] < 0;
    if (isOfLibrary && promises.settleEvent[last] < 0 && !this.dropped.byPromise.has(last)) this.dropped.byPromise.set(last, task);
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

  resume(task: number): void {
    const thread = this.#thread;
    this.dropped.resume(task);
    if (thread.tasks.openWait[task] >= 0) this.#setWaker(task, thread.tasks.openWait[task]);
    thread.wake(task);
  }

  /** Unless another generator has made way for it, its waker is the code that resumes it. */
  #setWaker(task: number, wait: number): void {
    const thread = this.#thread;
    const { tasks, waits, occupiedSinceNs } = thread;
    const { task: previous, timeNs } = this.#last;
    thread.readyBy(wait, thread.stack.top?.event ?? -1, thread.nowNs);
    if (waits.awaited[wait] >= 0 && tasks.settleEvent[waits.awaited[wait]] < 0) waits.awaited[wait] = -1;
    // In `yield* lock.acquire()`, the parent has asked for the lock.
    const parent = tasks.parent[task];
    const release = this.#locks.releaseFor(tasks.id[waits.awaited[tasks.openWait[parent]] === task ? parent : task]);
    if (release !== undefined && release.timeNs > waits.startNs[wait] && waits.awaited[wait] < 0)
      return thread.readyBy(wait, release.event, release.timeNs);
    if (previous < 0 || thread.stack.depth === 0 || timeNs < occupiedSinceNs) return;
    const hasCalleeEnded = tasks.parent[previous] === task && tasks.settleEvent[previous] >= 0;
    const hasOnlyQueued = waits.startNs[wait] >= occupiedSinceNs && (previous === task || waits.reason[wait] === reasonCode.yield);
    if (hasCalleeEnded || hasOnlyQueued) thread.readyBy(wait, this.#lastEvent, timeNs);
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
