// Lets the timers, handles and promises that a node creates run as that node, and takes replies along with them.

import { guarded } from '../../base/guard.ts';
import type { Tracer } from '../../sources/feature.ts';
import { noteEffect } from './arrivals.ts';
import type { CallStack } from './callStack.ts';
import { isData, someField } from './contents.ts';
import { Frame, noFacts, noTransit, type Transit } from './frame.ts';
import { beginReading, noteHandle } from './handleOwners.ts';
import { createHiddenField } from './hiddenField.ts';
import type { Instance } from './instance.ts';
import { departureOf } from './messageFlow.ts';
import { type Outcome, outcomeOf, settleOutcome } from './replies.ts';
import { share } from './sendHistory.ts';

/** What a callback inherits from the code that has scheduled it. */
interface Work {
  readonly node: Instance | undefined;
  readonly transit: Transit;
  /** For a promise: the outcome of the one that it reacts to. */
  readonly cause: Outcome | undefined;
  /** For a socket or a port: the handle or the request. */
  readonly handle?: object;
}

const works = createHiddenField<Work>();
const pop: (frames: Frame[]) => Frame = Function.prototype.call.bind(Array.prototype.pop);

export function followWork(stack: CallStack, { resources, promises, recorder }: Tracer): void {
  /** The callbacks that are running, the innermost last. */
  const callbacks: Frame[] = [];
  const { parts } = stack;
  const begin = (resource: object): void => {
    const work = works.of(resource);
    // The frame of the top-level code lasts, and must not keep a message alive.
    if (stack.top.caller === undefined) stack.top.transit = noTransit;
    stack.top.forgetCall();
    stack.top = callbacks[callbacks.length] = new Frame(0, noFacts, stack.top);
    stack.top.base = undefined;
    stack.top.node = work?.node;
    stack.top.transit = work?.transit ?? noTransit;
    parts.replies = work?.cause?.replies;
    parts.deliveries.callback++;
    if (work?.handle !== undefined) beginReading(stack, work.handle, recorder.clock.time);
  };
  const end = (): void => {
    if (callbacks.length === 0) return;
    stack.top = pop(callbacks).caller!;
    parts.replies = undefined;
  };
  const hooks = { before: (resource: object) => guarded('instances', begin, resource), after: () => guarded('instances', end) };
  const created = noteResource.bind(undefined, stack);
  resources.follower = {
    ...hooks,
    init: (resource, type, site, id, trigger) => guarded('instances', created, resource, type, site, id, trigger),
  };
  promises.follower = {
    ...hooks,
    init: (promise, parent) => parent && guarded('instances', notePromise, stack, promise, parent, recorder.creationSite),
    settled: (promise) => guarded('instances', noteSettled, stack, promise),
  };
}

/** Those of the promises for which an aggregate will wait. */
export function outcomesOf(members: unknown): readonly Outcome[] {
  const outcomes: Outcome[] = [];
  someField(members, (member) => isData(member) && outcomes.push(outcomeOf(member)) < 0, Number.POSITIVE_INFINITY);
  return outcomes;
}

export function noteMembers(aggregate: unknown, members: readonly Outcome[] | undefined): void {
  if (members?.length && isData(aggregate)) outcomeOf(aggregate).members = members;
}

/** `site`: the user's call that creates the resource; 0 if a library does. */
function noteResource(stack: CallStack, resource: object, type: string, site: number, asyncId: number, trigger: number): void {
  noteEffect(stack.top, stack.parts);
  const handle = type === 'Timeout' ? undefined : noteHandle(stack.top, resource, type, asyncId, trigger);
  if (handle !== undefined) return void works.set(resource, { node: undefined, transit: noTransit, cause: undefined, handle });
  const repeats = type === 'Timeout' && (resource as { readonly _repeat?: unknown })._repeat !== null;
  const replies = repeats ? undefined : stack.parts.replies;
  works.set(resource, { node: stack.top.node, transit: transitFor(stack, site, repeats), cause: replies && { replies } });
}

function notePromise(stack: CallStack, promise: object, parent: object, site: number): void {
  works.set(promise, { node: stack.top.node, transit: transitFor(stack, site, false), cause: outcomeOf(parent) });
}

function noteSettled({ top, parts }: CallStack, promise: object): void {
  // A promise answers whoever has it, so only a node that awaits it gets its value as a message.
  if (top.isLending) share(top.args[0]);
  settleOutcome(promise, parts);
}

/** A timer that repeats, that a library has set, or that sets itself again may deliver the messages of any node. */
function transitFor({ top, parts }: CallStack, site: number, repeats: boolean): Transit {
  const { transit } = top;
  if (site === 0) return transit.fromHandle ? { ...noTransit, fromHandle: transit.fromHandle } : noTransit;
  if (repeats || transit.scheduledAt === site) return { ...noTransit, scheduledAt: site };
  return { ...transit, departure: departureOf(top, parts), scheduledAt: site };
}
