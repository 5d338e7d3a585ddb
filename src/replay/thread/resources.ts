// Replays the records of Node's async resources: timers, immediates, ticks, files, sockets, DNS.

import { outcomeCode, reasonCode, taskCode } from '../../model/codes.ts';
import type { Opening } from '../matching/messageOperations.ts';
import type { RowReplacer } from '../rows/rowReplacer.ts';
import { taskFlags } from '../rows/taskRows.ts';
import type { Stalls } from '../stalls/stalls.ts';
import { IdleResources } from './idleResources.ts';
import { Resource, type ResourceStore } from './resourceState.ts';
import { type ResourceType, resourceType } from './resourceTypes.ts';
import type { Settling } from './settling.ts';
import type { ThreadTasks } from './threadTasks.ts';

/** Up to this number, all resources of a thread are objects. */
const firstMaxObjects = 2_000;
/** Afterwards. Objects that survive garbage collections make V8 reserve more memory. */
const minObjects = 50;

const unknownType = resourceType('');
const connectTypes: ReadonlySet<ResourceType> = new Set(['TCPCONNECTWRAP', 'PIPECONNECTWRAP'].map(resourceType));

export class Resources {
  /** Whether closing a server has a record. Otherwise servers are like other handles, so that closed ones don't seem to listen. */
  knowsServerEnds = true;
  /** Including those that were forgotten. */
  createdCount = 0;
  readonly #thread: ThreadTasks;
  readonly #settling: Settling;
  readonly #stalls: Stalls;
  #resources = new Map<number, Resource>();
  /** See {@link forgetSettled}; null if it was not called. */
  #repeating: Set<number> | null = null;
  #store: ResourceStore | null = null;
  /** The store of a trace, in which tasks keep their rows. */
  #idle: IdleResources | null = null;
  /** The size of {@link #resources} at which the idle ones are stored. */
  #maxObjects: number;
  /** The socket that a server has accepted, until the next callback. */
  #accepted: Resource | null = null;

  /** `keepsRows`: false for totals, which call {@link forgetSettled}. */
  constructor(thread: ThreadTasks, settling: Settling, stalls: Stalls, keepsRows: boolean) {
    this.#maxObjects = keepsRows ? firstMaxObjects : Infinity;
    this.#thread = thread;
    this.#settling = settling;
    this.#stalls = stalls;
  }

  /**
   * Forgets the timers and handles whose callbacks ended before `beforeNs`, except `repeating`. If one of them has another callback later,
   * adds it to `repeating`: the replay is then wrong. Moves those that were created before and never had a callback to `store`.
   */
  forgetSettled(beforeNs: number, repeating: Set<number>, isWorker: boolean, store: ResourceStore): void {
    const { tasks } = this.#thread;
    this.#repeating = repeating;
    this.#store = store;
    for (const [asyncId, resource] of this.#resources) {
      const { type, task, server, createdNs } = resource;
      const isSettled = task >= 0 && tasks.settleEvent[task] >= 0 && tasks.settledNs[task] < beforeNs;
      // In a worker, a stall counts only if a server had to wait.
      const isNeeded = type.life === 'listener' || tasks.kind[task] === taskCode.interval || (isWorker && server !== null);
      if (isSettled && !isNeeded && !repeating.has(asyncId)) this.#resources.delete(asyncId);
      else if (task >= 0 && createdNs < beforeNs && store.store(asyncId, resource)) this.#resources.delete(asyncId);
    }
  }

  /** The thread changes to level `watch`, which records no callbacks: it is unknown how the pending ones end. O(resources). */
  startWatch(): void {
    const thread = this.#thread;
    for (const asyncId of this.#store?.list() ?? []) this.#find(asyncId);
    // In the order of their ids, which does not depend on what was stored.
    for (const [, { task }] of [...this.#resources].sort(([a], [b]) => a - b)) if (task >= 0) thread.finish(task, outcomeCode.unknown);
    this.#resources.clear();
    if (this.#idle !== null) this.#store = this.#idle = null;
  }

  /** No records may follow. */
  release(): void {
    this.#idle?.release();
    this.#resources.clear();
  }

  /** Amortized O(1) per resource. */
  #storeIdle(): void {
    const { lastSlice } = this.#thread.tasks;
    this.#idle ??= new IdleResources();
    this.#store = this.#idle;
    // A new map, because an old one leaves garbage that only a full collection frees.
    const kept = new Map<number, Resource>();
    for (const [asyncId, resource] of this.#resources)
      if (lastSlice[resource.task] >= 0 || !this.#idle.store(asyncId, resource)) kept.set(asyncId, resource);
    this.#resources = kept;
    this.#maxObjects = Math.max(minObjects, 2 * this.#resources.size);
  }

  #find(asyncId: number): Resource | undefined {
    const known = this.#resources.get(asyncId);
    if (known !== undefined || this.#store === null) return known;
    const stored = this.#store.take(asyncId);
    if (stored !== undefined) this.#resources.set(asyncId, stored);
    return stored;
  }

  init(time: number, asyncId: number, typeName: string, trigger: number, site: number): void {
    const thread = this.#thread;
    const named = resourceType(typeName);
    const type: ResourceType = named.life === 'listener' && !this.knowsServerEnds ? { ...named, life: 'handle' } : named;
    if (this.#resources.size >= this.#maxObjects) this.#storeIdle();
    const creator = this.#find(trigger);
    // Node.js can use an id again.
    this.#idle?.take(asyncId);
    const isAccepted = creator !== undefined && this.#isAccepted(type, creator);
    if (isAccepted) {
      creator.hasClients = true;
      thread.beginOnEmptyStack(time, true);
    }
    if (type.kind === 'timer') thread.promises.noteTimer(thread.nowNs === thread.onlyValues.toNs ? thread.onlyValues.fromNs : thread.nowNs);
    thread.nowNs = time;
    const running = thread.stack.task;
    const parent = running >= 0 ? running : (creator?.task ?? -1);
    const resource = new Resource(type, time, parent, site, creator?.server ?? null);
    this.createdCount++;
    if (type.life === 'listener') resource.server = resource;
    this.#resources.set(asyncId, resource);
    if (isAccepted) this.#accepted = resource;
    if (type.life === 'handle') return;
    const kind = this.#kindOf(type, site);
    const task = thread.create(kind, thread.groups.groupOf(kind, type.name, site, type.resource), parent);
    resource.task = task;
    const wait = thread.openWait(task, time, reasonCode.start, site);
    if (type.life === 'queued') thread.readyBy(wait, thread.tasks.createEvent[task]);
    if (creator !== undefined && connectTypes.has(type))
      creator.opening = { kind: 'connect', event: thread.tasks.createEvent[task], timeNs: time };
  }

  openingOf(asyncId: number): Opening | undefined {
    return this.#resources.get(asyncId)?.opening;
  }

  /** Whether Node.js created a socket for an incoming connection. It does so before it calls the server back, on an empty stack. */
  #isAccepted(type: ResourceType, creator: Resource): boolean {
    return type.life === 'handle' && creator.type.life === 'listener' && this.#thread.stack.find(creator.task) < 0;
  }

  /** Distinguishes intervals from timeouts by the call that created them, because Node.js uses the type `Timeout` for both. */
  #kindOf(type: ResourceType, site: number): number {
    return type.kind === 'timer' && this.#thread.texts.sites[site]?.builtin === 'setInterval' ? taskCode.interval : taskCode[type.kind];
  }

  before(time: number, asyncId: number): void {
    const thread = this.#thread;
    const resource = this.#find(asyncId) ?? this.#unknown(time, asyncId);
    const { type } = resource;
    const idleNs = time - thread.nowNs;
    const isBeforeEntry = thread.mayBeBeforeEntry && type.kind === 'tick';
    if (isBeforeEntry || (type.nests && !thread.hasLeftEntry)) thread.nowNs = time;
    else thread.beginOnEmptyStack(time, type.life !== 'queued' || type.kind === 'immediate');
    if (resource.task >= 0 && thread.stack.find(resource.task) >= 0) {
      resource.reentryCount++;
      return;
    }
    resource.reentryCount = 0;
    this.#settling.forget();
    this.#settling.reaction = 0;
    if (resource.task < 0) this.#createHandleTask(resource);
    else this.#reopenSettled(resource.task);
    if (thread.stack.depth === 0) this.#stalls.beforeCallback(resource, idleNs);
    thread.wake(resource.task, thread.tasks.createEvent[resource.task]);
    if (this.#accepted?.server === resource) this.#accepted.opening = { kind: 'accept', event: thread.stack.top!.event, timeNs: time };
    this.#accepted = null;
  }

  /** The listener's task ends with the callback that calls it. */
  startListener(site: number): void {
    const thread = this.#thread;
    const callback = thread.stack.task;
    const kind = thread.tasks.kind[callback];
    if (site === 0 || (kind !== taskCode.io && kind !== taskCode.tick) || thread.sourceOf(callback) !== 0) return;
    this.#startCall(site);
  }

  /** The call of a stream's method is a task within the one that has written or read. Its start may be in a gap. */
  stage(site: number, isOver: boolean): void {
    const thread = this.#thread;
    if (site === 0 || thread.stack.task < 0) return;
    if (!isOver) this.#startCall(site);
    else if (thread.sourceOf(thread.stack.task) === site) thread.unwindTo(thread.stack.depth - 1);
  }

  #startCall(site: number): void {
    const thread = this.#thread;
    const task = thread.create(taskCode.io, thread.groups.groupOf(taskCode.io, 'listener', site), thread.stack.task);
    thread.push(task, thread.tasks.createEvent[task]);
  }

  #unknown(createdNs: number, asyncId: number): Resource {
    if (this.#repeating !== null && !this.#repeating.has(asyncId)) {
      this.#repeating.add(asyncId);
      this.#thread.promises.needsRemoved = true;
    }
    const resource = new Resource(unknownType, createdNs, -1, 0, null);
    this.createdCount++;
    resource.isOpen = false;
    this.#resources.set(asyncId, resource);
    return resource;
  }

  /** Creates the task of a handle when its first callback runs. */
  #createHandleTask(resource: Resource): void {
    const thread = this.#thread;
    const kind = taskCode[resource.type.kind];
    const group = thread.groups.groupOf(kind, resource.type.name, resource.site, resource.type.resource);
    resource.task = thread.createLate(kind, group, resource.parent, resource.createdNs);
    thread.openWait(resource.task, resource.createdNs, reasonCode.start, resource.site);
  }

  /** Continues a task whose callback runs another time. A timer that does so is an interval. */
  #reopenSettled(task: number): void {
    const { tasks } = this.#thread;
    if (tasks.settleEvent[task] < 0) return;
    this.#thread.reopen(task);
    if (tasks.kind[task] === taskCode.timer) tasks.kind[task] = taskCode.interval;
  }

  after(time: number, asyncId: number): void {
    const thread = this.#thread;
    thread.nowNs = time;
    const resource = this.#find(asyncId);
    if (resource === undefined || resource.task < 0) return thread.endStartCallback();
    const at = thread.stack.find(resource.task);
    if (at < 0) return;
    thread.unwindTo(at + 1);
    if (resource.reentryCount > 0) {
      resource.reentryCount--;
      return;
    }
    thread.pop();
    if (resource.type.life === 'listener' && resource.isOpen) {
      thread.block(resource.task, reasonCode.next, resource.site, 0);
      return;
    }
    thread.finish(resource.task, thread.hasFlag(resource.task, taskFlags.cancelled) ? outcomeCode.cancelled : outcomeCode.finished);
    if (resource.type.kind !== 'timer' && resource.type.life !== 'handle') this.#resources.delete(asyncId);
  }

  replaceRows({ task, parent }: RowReplacer): void {
    for (const resource of this.#resources.values()) {
      resource.task = task(resource.task);
      resource.parent = parent(resource.parent);
    }
  }

  cancel(time: number, asyncId: number): void {
    const thread = this.#thread;
    const { tasks } = thread;
    thread.nowNs = time;
    const resource = this.#find(asyncId);
    this.#resources.delete(asyncId);
    if (resource === undefined || resource.task < 0) return;
    const { task } = resource;
    resource.isOpen = false;
    const isInterval = tasks.kind[task] === taskCode.interval;
    if (thread.stack.find(task) >= 0) {
      this.#resources.set(asyncId, resource);
      if (isInterval) thread.setFlag(task, taskFlags.cancelled);
      return;
    }
    if (isInterval) thread.reopen(task);
    thread.finish(task, resource.type.life === 'listener' ? outcomeCode.finished : outcomeCode.cancelled);
  }
}
