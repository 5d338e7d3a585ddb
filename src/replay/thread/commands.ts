// Replays the commands that one thread sends to services, and finds the user's call that each answer was for.

import { activityCode, functionCodes, spanCode, taskCode } from '../../model/codes.ts';
import type { Observation } from '../../model/facts/observations.ts';
import { type Command, isSynchronous, type UserCall } from '../../model/trace/commands.ts';
import type { Activities } from './activities.ts';
import { ContentReader } from './commandContent.ts';
import { type Delivery, pairAnswers, type Settled } from './deliveries.ts';
import type { Levels } from './levels.ts';
import type { ReplayedSpan } from './replayedSpan.ts';
import { Returns } from './returns.ts';
import type { ThreadTasks } from './threadTasks.ts';

interface Call extends UserCall {
  readonly atNs: number;
  /** The row of the promise that the task itself has created on the way; 0 if there is none. */
  readonly promise: number;
  wait: number;
}

type Fields = { -readonly [Key in keyof Omit<Command, 'span' | 'writer' | 'writtenFor'>]: Command[Key] };
type ReplayedCommand = Fields & {
  readonly row: ReplayedSpan['row'];
  readonly writer: Call | null;
  readonly activity: number;
  readonly sentNs: number;
};

const outcomes = {
  succeeded: activityCode.succeeded,
  failed: activityCode.failed,
  lost: activityCode.failed,
  unknown: activityCode.unknown,
};
/** Of the tasks between the user's call and a promise of its library. */
const maxAncestors = 100;
const maxLaterWaits = 100;
/** Up to so many ticks after a read, a library is taken to keep the order of its answers. */
const maxTicks = 3;
/** Of the ticks, microtasks and immediates through which a library with callbacks passes an answer. */
const maxDeferrals = 64;
/** Of the reads between an answer and its deferred callback. Each connection of a pool can have one. */
const maxRecentReads = 128;
const deferringCodes: ReadonlySet<number> = new Set([taskCode.tick, taskCode.microtask, taskCode.immediate, taskCode.promise]);
const maxSettledPerAnswer = 8;

export class Commands {
  readonly returns: Returns;
  readonly #thread: ThreadTasks;
  readonly #activities: Activities;
  readonly #levels: Levels;
  readonly #list: ReplayedCommand[] = [];
  readonly #open = new Map<number, ReplayedCommand>();
  readonly #contents = new ContentReader();
  /** The latest one of the thread. */
  #delivery: Delivery | undefined;
  readonly #recent: Delivery[] = [];
  /** By the task of a socket: its latest one, whose answers are not paired yet. */
  readonly #unpaired = new Map<number, Delivery>();
  /** Of the functions that have resumed in the delivery. They resume because those have ended, not because of an answer. */
  readonly #callers = new Set<number>();

  constructor(thread: ThreadTasks, activities: Activities, levels: Levels) {
    this.#thread = thread;
    this.#activities = activities;
    this.#levels = levels;
    this.returns = new Returns(thread);
  }

  /** To be called after the spans have their indexes. */
  assemble(): readonly Command[] {
    for (const delivery of this.#unpaired.values()) pairAnswers(delivery);
    for (const { writer } of this.#open.values()) if (writer?.wait === -1) this.#findWait(writer);
    const spans = this.#list.some(({ activity }) => activity > 0) ? this.#activities.spansById() : undefined;
    return this.#list.map(({ row, activity, sentNs: _, ...command }) => ({
      ...command,
      answered: command.answered && this.#withReturn(command.answered),
      writer: command.writer && this.#withReturn(command.writer),
      span: row.index!,
      writtenFor: spans?.get(activity) ?? -1,
    }));
  }

  #withReturn<Each extends UserCall & Partial<Call>>(call: Each): Each {
    const { task, promise, atNs } = call;
    const returnedAt = promise === undefined || atNs === undefined ? 0 : this.returns.sourceOf(task, promise, atNs);
    return returnedAt === 0 ? call : { ...call, returnedAt };
  }

  /** `recorded`: the string with an id. */
  take(record: Observation<'command'>, recorded: (id: number) => string): void {
    const textOf = (id: number): number => this.#thread.texts.intern(recorded(id));
    const { step, timeNs, ageNs, ahead } = record;
    // The ids of other activities are positive.
    const [id, name] = [-1 - record.command, textOf(record.name)];
    this.#activities.start(Math.max(0, timeNs - ageNs), id, spanCode.command, name);
    const command = this.#open.get(id) ?? this.#add(id, record, textOf);
    command.behindNs = ahead !== 0 && record.behindNs === 0 ? Number.POSITIVE_INFINITY : record.behindNs;
    command.ahead = textOf(ahead);
    command.polledNs = record.polledNs;
    if (record.answers > 0) this.#deliver(command, record);
    if (step === 'sent' || step === 'failing') return;
    this.#open.delete(id);
    if (command.writer?.wait === -1) this.#findWait(command.writer);
    command.isAnswered = step === 'succeeded' || step === 'failed' || record.answers > 0;
    command.isFollowed = command.isAnswered || step === 'lost';
    if (!command.isFollowed) command.polledNs = 0;
    command.rows = record.rows;
    command.isInTransaction = record.isInTransaction;
    const detail = this.#thread.texts.intern(step === 'lost' ? 'connection closed' : record.error);
    this.#activities.end(timeNs, id, spanCode.command, name, { outcome: outcomes[step], detail, status: 0, source: 0 });
  }

  takeContent(record: Observation<'commandContent'>, recorded: (id: number) => string): void {
    const command = this.#open.get(-1 - record.command);
    if (command !== undefined) command.content = this.#contents.read(record, recorded);
  }

  takeStack({ command: id, first, second, third, fourth }: Observation<'commandStack'>): void {
    const command = this.#open.get(-1 - id);
    const stack = [first, second, third, fourth].filter((source) => source !== 0);
    if (command !== undefined && stack.length > 0) command.stack = stack;
  }

  #add(id: number, record: Observation<'command'>, textOf: (id: number) => number): ReplayedCommand {
    const { service, connection, role, source, step, ageNs, timeNs } = record;
    const { row, activity } = this.#activities.list.at(-1)!;
    activity.group = service;
    const isInItsCall = isSynchronous(record) || (step === 'sent' && ageNs === 0);
    const writer = isInItsCall ? this.#callOf(this.#thread.stack.task, timeNs) : null;
    const [peer, ahead] = [textOf(record.peer), textOf(record.ahead)];
    const answer = { isAnswered: false, isInTransaction: false, rows: 0, behindNs: 0, polledNs: 0, settle: -1, answered: null };
    const command = {
      row,
      service,
      peer,
      connection,
      role,
      ahead,
      source,
      writer,
      writtenIn: isInItsCall ? this.#thread.stack.task : -1,
      asker: null,
      activity: record.activity,
      sentNs: timeNs - ageNs,
      isFollowed: true,
      ...answer,
    };
    this.#list.push(command);
    this.#open.set(id, command);
    return command;
  }

  #deliver(command: ReplayedCommand, { timeNs, ageNs, answers, position, step }: Observation<'command'>): void {
    const { task = -1, slice = -1 } = this.#thread.stack.top ?? {};
    if (this.#delivery?.timeNs !== timeNs) {
      const previous = this.#unpaired.get(task);
      if (previous !== undefined) pairAnswers(previous);
      const seen = { settled: [], deferred: [], resumed: null, knowsEnd: !this.#levels.isWatching, isOver: false, isLastPartial: false };
      this.#delivery = { task, slice, timeNs, answers, commands: new Map(), ...seen };
      this.#unpaired.set(task, this.#delivery);
      if (this.#recent.push(this.#delivery) > maxRecentReads) this.#recent.shift();
      this.#callers.clear();
    }
    if (this.#levels.hasWatchedSince(timeNs - ageNs)) this.#delivery.resumed ??= [];
    this.#delivery.isLastPartial = step === 'failing';
    this.#delivery.commands.set(position, command);
  }

  /** To be called after a promise has settled. */
  onSettle(promise: number): void {
    const latest = this.#delivery;
    const { promises } = this.#thread;
    if (latest === undefined || !promises.has(promise) || promises.owner[promise] >= 0) return;
    const isPrompt = this.#isIn(latest);
    const delivery = isPrompt ? latest : this.#deferredDelivery();
    if (delivery === undefined || promises.createdNs[promise] >= delivery.timeNs) return;

    const count = delivery.settled.length + delivery.deferred.length;
    if (count > maxSettledPerAnswer * delivery.commands.size + 2 * delivery.answers) return;
    if (isPrompt) delivery.settled.push(this.#describe(promise));
    else delivery.deferred.push({ ...this.#describe(promise), readsBetween: this.#readsAfter(delivery) });
  }

  /** Null if there are too many. */
  #readsAfter(delivery: Delivery): readonly Delivery[] | null {
    const at = this.#recent.lastIndexOf(delivery);
    return at < 0 ? null : this.#recent.slice(at + 1);
  }

  #describe(promise: number): Settled {
    const { promises, tasks } = this.#thread;
    const createdNs = promises.createdNs[promise];
    const creator = promises.creator[promise];
    const call = this.#callOf(creator, createdNs, promise);
    return { event: promises.settleEvent[promise], createdNs, creator, call, calledNs: tasks.createdNs[call?.task ?? -1] ?? 0 };
  }

  /** The read that has settled no promise, and whose callback has queued the running code, by way of nothing but a library's own. */
  #deferredDelivery(): Delivery | undefined {
    const { stack, tasks, slices } = this.#thread;
    let { task } = stack;
    for (let step = 0; step < maxDeferrals && deferringCodes.has(tasks.kind[task]) && this.#thread.sourceOf(task) === 0; step++) {
      const queuedNs = tasks.createdNs[task];
      task = tasks.parent[task];
      const delivery = this.#unpaired.get(task);
      if (delivery === undefined) continue;
      const isFromRead = delivery.timeNs <= queuedNs && queuedNs <= slices.endNs[delivery.slice];
      return isFromRead && delivery.settled.length === 0 ? delivery : undefined;
    }
    return undefined;
  }

  /** To be called when a function has resumed, if the thread has been at level `watch`. */
  onResume(task: number): void {
    const delivery = this.#delivery;
    if (!delivery?.resumed || delivery.isOver || delivery.resumed.length > delivery.answers) return;
    const { tasks, waits, nowNs } = this.#thread;
    const [wait, caller] = [tasks.lastWait[task], tasks.parent[task]];
    // In `await withTimeout(query())`, the function that resumes starts after the write.
    const calledNs = tasks.createdNs[functionCodes.has(tasks.kind[caller]) ? caller : task];
    if (waits.startNs[wait] <= delivery.timeNs && !this.#callers.has(task)) delivery.resumed.push({ task, wait, atNs: nowNs, calledNs });
    for (let at = tasks.parent[task], step = 0; at >= 0 && step < maxAncestors && !this.#callers.has(at); at = tasks.parent[at], step++)
      this.#callers.add(at);
  }

  /** The callback of the last read is over, with its ticks and microtasks. */
  onHandled(): void {
    if (this.#delivery !== undefined && !this.#delivery.isOver) this.#delivery.knowsEnd = true;
    this.endTurn();
  }

  endTurn(): void {
    if (this.#delivery !== undefined) this.#delivery.isOver = true;
  }

  /** Whether the callback of the read is running, or a tick that it has queued. */
  #isIn(delivery: Delivery): boolean {
    const { stack, tasks } = this.#thread;
    if (stack.top === undefined || stack.top.slice === delivery.slice) return stack.top !== undefined;
    let { task } = stack;
    for (let ticks = 0; ticks < maxTicks && tasks.kind[task] === taskCode.tick && tasks.createdNs[task] >= delivery.timeNs; ticks++) {
      task = tasks.parent[task];
      if (task === delivery.task) return tasks.lastSlice[task] === delivery.slice;
    }
    return false;
  }

  /** Stops at the callback of a socket, which serves any call. An `AsyncResource`, as Prisma makes one, belongs to its creator. */
  #callOf(creator: number, createdNs: number, created = 0): Call | null {
    const { tasks, root } = this.#thread;
    let task = creator;
    let atNs = createdNs;
    let promise = created;
    for (let step = 0; step < maxAncestors && task >= 0; step++) {
      if (task === root || this.#thread.sourceOf(task) !== 0) return this.#callIn(task, atNs, promise);
      if (tasks.kind[task] === taskCode.io && this.#thread.groups.list[tasks.group[task]].resource !== 'scope') break;
      [task, atNs, promise] = [tasks.parent[task], tasks.createdNs[task], tasks.promise[task]];
    }
    return null;
  }

  /** A task that is still running has no later wait yet, so the search is repeated when the command has ended. */
  #callIn(task: number, atNs: number, promise: number): Call {
    const call = { task, atNs, promise, wait: -1 };
    this.#findWait(call);
    return call;
  }

  #findWait(call: Call): void {
    const { tasks, waits } = this.#thread;
    let [found, wait] = [-1, tasks.lastWait[call.task]];
    for (let step = 0; wait >= 0 && waits.startNs[wait] >= call.atNs && !(waits.endNs[wait] <= call.atNs); step++) {
      if (step === maxLaterWaits) return;
      [found, wait] = [wait, waits.previous[wait]];
    }
    call.wait = found;
  }
}
