// Lets the timers, handles and promises that a node creates run as that node, and takes replies along with them.

import { dataProperty } from '../../base/properties.ts';
import { noteEffect } from './arrivals.ts';
import type { CallStack } from './callStack.ts';
import { isData, someField } from './contents.ts';
import { type Frame, noFacts, noTransit, type Request, type Transit } from './frame.ts';
import { HandleOwners } from './handleOwners.ts';
import { createHiddenField } from './hiddenField.ts';
import type { Instance } from './instance.ts';
import { departureOf } from './messageFlow.ts';
import { type Reply, unknownValue } from './replies.ts';
import { openHistory } from './sendHistory.ts';

/** What a callback inherits from the code that has scheduled it. */
interface Work {
  readonly node: Instance | undefined;
  readonly transit: Transit;
  /** For a promise: the outcome of the one that it reacts to. */
  readonly cause: Outcome | undefined;
  outcome: Outcome | undefined;
  /** For a socket or a port: the handle or the request. */
  readonly handle?: object;
}

interface Outcome {
  replies?: readonly Reply[] | undefined;
  isSettled?: boolean;
  /** The messages that the promise answers. */
  requests?: readonly Request[];
  /** For `Promise.all` and `allSettled`. */
  members?: readonly Outcome[] | undefined;
}

type Callback = { readonly frame: Frame; readonly outer: Callback | undefined };

const works = createHiddenField<Work>();

export class AsyncWork {
  readonly handles: HandleOwners;
  readonly #stack: CallStack;
  /** The innermost one that is running. */
  #callback: Callback | undefined;
  #members: readonly Outcome[] | undefined;

  constructor(stack: CallStack) {
    this.#stack = stack;
    this.handles = new HandleOwners(stack);
    stack.onPromisedReply = (promise, request) => {
      const outcome = outcomeOf(promise);
      if (outcome.isSettled) outcome.replies = [stack.parts.replies.create(request, unknownValue)];
      else outcome.requests = [...(outcome.requests ?? []), request];
    };
  }

  /** `site`: the user's call that creates the resource; 0 if a library does. */
  resourceCreated(resource: object, type: string, site: number, asyncId: number, trigger: number): void {
    const { top, parts } = this.#stack;
    noteEffect(top, parts);
    if (type !== 'Timeout' && carriesMessages(type)) {
      const handle = handleOf(resource, type);
      this.handles.created(handle, type, asyncId, trigger);
      return void works.set(resource, { node: undefined, transit: noTransit, cause: undefined, outcome: undefined, handle });
    }
    const repeats = type === 'Timeout' && (resource as { readonly _repeat?: unknown })._repeat !== null;
    const transit = this.#transitFor(site, repeats);
    const replies = repeats ? undefined : parts.replies.carried;
    works.set(resource, { node: top.node, transit, cause: replies && { replies }, outcome: undefined });
  }

  promiseCreated(promise: object, parent: object | undefined, site: number): void {
    if (parent === undefined) return;
    const { node } = this.#stack.top;
    works.set(promise, { node, transit: this.#transitFor(site, false), cause: outcomeOf(parent), outcome: undefined });
  }

  promiseSettled(promise: object): void {
    const { top, parts } = this.#stack;
    const { replies } = parts;
    // A promise answers whoever has it, so only a node that awaits it gets its value as a message.
    if (top.isLending && isData(top.args[0])) openHistory(top.args[0]).isShared = true;
    const outcome = outcomeOf(promise);
    const { requests, members } = outcome;
    outcome.isSettled = true;
    outcome.members = undefined;
    outcome.replies =
      requests?.map((request) => replies.create(request, unknownValue)) ??
      members?.flatMap((each) => each.replies ?? []) ??
      replies.carried;
  }

  /** The next aggregate waits for all of these promises. */
  aggregating(members: unknown): void {
    const outcomes: Outcome[] = [];
    someField(members, (member) => isData(member) && outcomes.push(outcomeOf(member)) < 0, Number.POSITIVE_INFINITY);
    this.#members = outcomes.length > 0 ? outcomes : undefined;
  }

  aggregated(promise: unknown): void {
    if (this.#members !== undefined && isData(promise)) outcomeOf(promise).members = this.#members;
    this.#members = undefined;
  }

  /** A callback of a resource or a promise starts. */
  begin(resource: object, timeNs: number): void {
    const stack = this.#stack;
    const work = works.of(resource);
    // The frame of the top-level code lasts, and must not keep a message alive.
    if (stack.top.caller === undefined) stack.top.transit = noTransit;
    stack.top.forgetCall();
    const frame = stack.push(0, noFacts);
    frame.base = undefined;
    frame.node = work?.node;
    frame.transit = work?.transit ?? noTransit;
    stack.parts.replies.carried = work?.cause?.replies;
    stack.parts.deliveries.callback++;
    this.#callback = { frame, outer: this.#callback };
    if (work?.handle !== undefined) this.handles.begin(work.handle, timeNs);
  }

  end(): void {
    if (this.#callback === undefined) return;
    this.#stack.top = this.#callback.frame.caller!;
    this.#stack.parts.replies.carried = undefined;
    this.#callback = this.#callback.outer;
  }

  /** A timer that repeats, that a library has set, or that sets itself again may deliver the messages of any node. */
  #transitFor(site: number, repeats: boolean): Transit {
    const { top, parts } = this.#stack;
    const { transit } = top;
    if (site === 0) return transit.fromHandle ? { fromHandle: transit.fromHandle } : noTransit;
    if (repeats || transit.scheduledAt === site) return { scheduledAt: site };
    return { ...transit, departure: departureOf(top, parts), scheduledAt: site };
  }
}

/** The types of the resources of sockets, pipes and ports start with these. */
const handleTypes = ['TCP', 'TLS', 'UDP', 'PIPE', 'HTTP', 'MESSAGEPORT'];

function carriesMessages(type: string): boolean {
  for (let at = 0; at < handleTypes.length; at++) if (type.startsWith(handleTypes[at]!)) return true;
  return false;
}

/** A socket gets another resource when a pool lends it again, and the parser of an HTTP server reads in its place. */
function handleOf(resource: object, type: string): object {
  const socket = type === 'HTTPINCOMINGMESSAGE' ? (dataProperty(resource, 'socket') as { readonly _handle?: unknown }) : undefined;
  const handle = socket?._handle ?? dataProperty(resource, 'handle');
  return isData(handle) ? handle : resource;
}

function outcomeOf(promise: object): Outcome {
  const work = works.of(promise) ?? works.set(promise, { node: undefined, transit: noTransit, cause: undefined, outcome: undefined });
  work.outcome ??= {};
  return work.outcome;
}
