// Gives each answer in one read of a service's connection to the call that it was for.

import { type Basis, presumedWithinNs } from '../../model/trace/attribution.ts';
import type { Command, UserCall } from '../../model/trace/commands.ts';

export interface Settled {
  readonly event: number;
  readonly createdNs: number;
  readonly creator: number;
  readonly call: UserCall | null;
  /** When that call began, at level `watch` its caller. If that is after the write of a command, the answer has only freed a connection. */
  readonly calledNs: number;
}

/** A promise that a library has settled in a later tick, microtask or immediate. */
interface Deferred extends Settled {
  /** The reads of other connections since the answer; null if unknown. */
  readonly readsBetween: readonly Delivery[] | null;
}

type AnsweredCommand = { -readonly [Key in 'settle' | 'answered' | 'asker']: Command[Key] } & Pick<Command, 'writer' | 'role'> & {
    readonly sentNs: number;
  };

/** A read with answers. While the library handles it, it settles the promises of their calls, in their order. */
export interface Delivery {
  readonly task: number;
  readonly slice: number;
  readonly timeNs: number;
  readonly answers: number;
  /** By position; only those with records. */
  readonly commands: Map<number, AnsweredCommand>;
  readonly settled: Settled[];
  /** Only while nothing is in `settled`. */
  readonly deferred: Deferred[];
  /** If a command was sent at level `watch`, its promise has no records. The functions that resume after the read then take its place. */
  resumed: (UserCall & Pick<Settled, 'calledNs'> & { readonly atNs: number })[] | null;
  /** Whether the records show which of these have resumed in the callback of the read. */
  knowsEnd: boolean;
  isOver: boolean;
  /** Whether the last answer is an incomplete error, which only some libraries handle at once. */
  isLastPartial: boolean;
}

/**
 * A connection answers in the order of its commands, and a library passes the answers on in that order:
 *
 *     read with 2 answers   settles p1, p2        answer 1 → p1, answer 2 → p2     recorded
 *     read with 1 answer    settles p7, p3        → p3, which is older: p7 has waited for the connection     presumed
 *     read with 3 answers   settles p1, p2        one of them had a callback, so all three stay unknown
 *     read with 1 answer    tick, tick … p1       → p1, unless the promise of another call has settled there too
 */
export function pairAnswers(delivery: Delivery): void {
  if (delivery.settled.length > 0) pairWithPromises(delivery);
  else if (delivery.resumed !== null) pairWithWaits(delivery, delivery.resumed);
  else if (delivery.answers === 1) for (const command of delivery.commands.values()) pairWithDeferred(command, delivery.deferred);
}

/** Deferred callbacks keep no order. So the promise must be of the call that has written the command, or else without an alternative. */
function pairWithDeferred(command: AnsweredCommand, deferred: readonly Deferred[]): void {
  const ofCalls = deferred.filter(({ call, calledNs }) => call !== null && calledNs <= command.sentNs);
  const candidates = ofCalls.length > 0 ? ofCalls : deferred.filter(({ call, createdNs }) => call === null && createdNs <= command.sentNs);
  const ofWriter = ofCalls.find(({ call }) => call?.task === command.writer?.task && call?.wait === command.writer?.wait);
  const isUnambiguous = candidates.every((each) => !mayBeBatched(each) && isSameCall(each, candidates[0]));
  const own = ofWriter ?? (isUnambiguous ? candidates.at(0) : undefined);
  if (own !== undefined && command.answered === null) pair(command, own, 'recorded');
}

function pair(command: AnsweredCommand, { event, creator, createdNs, call }: Settled, basis: Basis): void {
  command.settle = event;
  command.answered = call && { ...call, basis };
  command.asker = { task: creator, atNs: createdNs, basis };
}

/** A library can handle several reads in the callback that the first one has queued. The others then settle nothing of their own. */
function mayBeBatched({ readsBetween }: Deferred): boolean {
  const hasSettledNothing = ({ settled, deferred }: Delivery): boolean => settled.length + deferred.length === 0;
  const isHandshake = ({ commands }: Delivery): boolean => commands.get(0)?.role === 'connect';
  return readsBetween === null || readsBetween.some((read) => hasSettledNothing(read) && !isHandshake(read));
}

function isSameCall(a: Settled, b: Settled): boolean {
  if (a.call === null && b.call === null) return a.creator === b.creator;
  return a.call?.task === b.call?.task && a.call?.wait === b.call?.wait;
}

function pairWithPromises({ answers: all, commands, settled, isLastPartial }: Delivery): void {
  const answers = isLastPartial && settled.length < all ? all - 1 : all;
  const calls = settled.length === answers ? settled : settled.filter((each, at) => at === 0 || !isSameCall(each, settled[at - 1]));
  const only = answers === 1 || calls.length === 1 ? calls.reduce((a, b) => (b.createdNs < a.createdNs ? b : a)) : undefined;
  const basis: Basis = calls.length === answers ? 'recorded' : 'presumed';
  for (const [position, command] of commands) {
    const own = only ?? (calls.length === answers ? calls[position] : undefined);
    if (own === undefined || position >= answers || own.calledNs > command.sentNs) continue;
    if (command.settle >= 0 && command.settle !== own.event && command.answered !== null) continue;
    pair(command, own, basis);
  }
}

/** Functions need different numbers of microtasks to resume, so their order proves nothing. Only a single one is certain. */
function pairWithWaits({ timeNs, answers, commands, knowsEnd }: Delivery, resumed: NonNullable<Delivery['resumed']>): void {
  const calls = knowsEnd ? resumed : resumed.filter(({ atNs }) => atNs - timeNs <= presumedWithinNs);
  const basis: Basis = knowsEnd && answers === 1 && calls.length === 1 ? 'recorded' : 'presumed';
  for (const [position, command] of commands) {
    const own = calls.length === 1 ? calls[0] : calls.length >= answers ? calls[position] : undefined;
    // The start of an error has already ended the wait.
    const isTaken = command.answered !== null && command.answered.wait !== own?.wait;
    if (own !== undefined && own.calledNs <= command.sentNs && !isTaken) command.answered = { task: own.task, wait: own.wait, basis };
  }
}
