// Describes steps in words, with their source lines.

import type { DecidingEvent } from '../model/schedule/report.ts';
import { type LoggedThread, type OperationSite, type Origin, type ScheduleStep, type StepId, siteOf } from '../model/schedule/schedule.ts';
import { stepTraits } from '../model/schedule/stepKinds.ts';
import { type TranslatableText, translatableText } from '../model/texts/translatableText.ts';
import { shortLocation } from '../model/trace/sourceLocation.ts';

/** The place of the result is relative to the project. `isNumbered`: whether to say which call at its line it belongs to. */
export function describeScheduleStep(thread: LoggedThread, step: ScheduleStep, isNumbered = false): DecidingEvent {
  const operation = describeOperation(thread, step.id, isNumbered);
  const subject = isContinued(thread, step) ? translatableText('a part of {0}', operation) : operation;
  const isAtServer = step.kind === 'data' && originOf(thread, step.id).client !== undefined;
  const text = isAtServer ? translatableText('the server receives data on {0}', subject) : stepTraits[step.kind].clause(subject);
  return { ...eventOf(thread, step.id, text), lineage: step.lineage };
}

export function eventOf(thread: LoggedThread, step: StepId, text: TranslatableText): DecidingEvent {
  const site = namedSite(thread, step);
  return { thread: thread.name, lineage: '', text, place: placeOf(site) };
}

function placeOf(site: OperationSite | undefined): DecidingEvent['place'] {
  if (site === undefined) return null;
  return site.userCode ?? (isInNode(site) ? null : site.call);
}

/** As the timeout of a test of `node:test` is. */
function isInNode({ call }: OperationSite): boolean {
  return call?.file.startsWith('node:') === true;
}

function originOf({ origins }: LoggedThread, id: StepId): Origin {
  return origins?.[id.split('#')[0]!] ?? {};
}

/** An accepted connection is named after its client. */
function namedSite(thread: LoggedThread, id: StepId): OperationSite | undefined {
  const named = originOf(thread, id).client ?? id;
  const [site, { userCode }] = [siteOf(thread, named), originOf(thread, named)];
  return site && userCode ? { ...site, userCode, isIndirect: true } : site;
}

const numberOf = (id: StepId): { readonly count: number } => ({ count: Number.parseInt(id.slice(id.indexOf('.') + 1), 10) });

export function describeOperation(thread: LoggedThread, id: StepId, isNumbered = false): TranslatableText {
  const { client } = originOf(thread, id);
  if (client === undefined) return describeCall(thread, id, isNumbered);
  if (client === null) return translatableText('connection {0} to {1}', numberOf(id), describeCall(thread, id));
  return translatableText('the connection from {0}', describeCall(thread, client, isNumbered));
}

/** `appendFile (persistence.js:200, called from db.test.js:12)` */
export function describeCall(thread: LoggedThread, id: StepId, isNumbered = false): TranslatableText {
  const site = namedSite(thread, id);
  if (site === undefined || site.call === null) return translatableText('an operation of Node.js');
  const ofRunner = translatableText('{0} of the test runner', site.api);
  if (site.isBackground || isInNode(site))
    return site.userCode === null || site.isIndirect ? ofRunner : translatableText('{0} ({1})', ofRunner, shortLocation(site.userCode));
  const name = isNumbered ? translatableText('call {0} of {1}', numberOf(id), site.api) : site.api;
  const call = shortLocation(site.call);
  if (site.userCode === null || site.userCode.file === site.call.file) return translatableText('{0} ({1})', name, call);
  const userCode = shortLocation(site.userCode);
  if (site.isIndirect) return translatableText('{0} ({1}, caused by {2})', name, call, userCode);
  return translatableText('{0} ({1}, called from {2})', name, call, userCode);
}

type Name = TranslatableText | string;

/** For an event that a trace names by the call that it has resumed. */
export const callTexts = {
  goesOn: (call: Name): TranslatableText => translatableText('{0} goes on', call),
  getsLock: (call: Name, lock: Name): TranslatableText => translatableText('{0} gets {1}', call, lock),
  wakes: (call: Name, woken: Name): TranslatableText => translatableText('{0} wakes {1}', call, woken),
  within: (call: Name, caller: Name): TranslatableText => translatableText('{0} in {1}', call, caller),
};

/** If a helper such as `now()` has made both readings, only their callers tell them apart. */
export function describeReading(thread: LoggedThread, id: string, other: string): DecidingEvent {
  const event = eventOf(thread, id, describeCall(thread, id));
  const [site, { caller }] = [siteOf(thread, id), originOf(thread, id)];
  const hasOwnCaller = caller && JSON.stringify(caller) !== JSON.stringify(originOf(thread, other).caller);
  if (!hasOwnCaller || !site?.call || !isSameCall(site, siteOf(thread, other))) return event;
  const text = translatableText('{0} ({1}, called from {2})', site.api, shortLocation(site.call), shortLocation(caller));
  return { ...event, text, place: caller };
}

/** Whether only their numbers distinguish the two steps. */
export function describeAlike(threadOfA: LoggedThread, a: ScheduleStep, threadOfB: LoggedThread, b: ScheduleStep): boolean {
  return a.kind === b.kind && isSameCall(namedSite(threadOfA, a.id), namedSite(threadOfB, b.id));
}

function isSameCall(a: OperationSite | undefined, b: OperationSite | undefined): boolean {
  return JSON.stringify([a?.api, a?.call, a?.userCode]) === JSON.stringify([b?.api, b?.call, b?.userCode]);
}

/** One call of `readFile` consists of several operations, each with its own completion. */
function isContinued(thread: LoggedThread, { id, kind }: ScheduleStep): boolean {
  if (kind !== 'completion') return false;
  const key = (step: StepId): string => step.slice(0, step.indexOf('.'));
  return thread.steps.some(
    (next) => next.cause === id && key(next.id) !== key(id) && isSameCall(siteOf(thread, next.id), siteOf(thread, id)),
  );
}
