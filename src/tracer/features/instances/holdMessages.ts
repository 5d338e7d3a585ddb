// Offers the messages between instances to a simulation, and runs those that it holds later. See transform/instances/holdProbes.ts.

import { attempt } from '../../../model/attempt.ts';
import type { FieldsOf } from '../../../model/facts/observations.ts';
import { since } from '../../../model/schedule/instanceRules.ts';
import type { UnheldKind } from '../../../model/schedule/limits.ts';
import type { TracerLink } from '../../../model/schedule/lockstep.ts';
import { holdTraits } from '../../../model/source/holdProbes.ts';
import { functionTraits } from '../../../model/source/instanceProbes.ts';
import { guarded } from '../../base/guard.ts';
import { apply, createObject, SafeWeakMap } from '../../base/intrinsics.ts';
import { dataProperty } from '../../base/properties.ts';
import type { Recorder } from '../../recording/recorder.ts';
import type { Tracer } from '../../sources/feature.ts';
import type { Operand } from '../sharedState/operands.ts';
import type { CallStack } from './callStack.ts';
import { detached, findUse, isDeferredBy, isStartedByPackage } from './canHold.ts';
import { isData } from './contents.ts';
import type { Delivery } from './deliveries.ts';
import type { Frame } from './frame.ts';
import { type Attempt, latestAttempts, surroundWithCatches } from './holdCatches.ts';
import { Offers } from './holdOffers.ts';
import { Queues } from './holdQueues.ts';
import { outside, unknownNode } from './instance.ts';

/** What the callers do with the call of a receiver. `posted`: it puts a message into the mailbox of an actor. */
type Use = 'awaited' | 'dropped' | 'posted';

interface Held {
  readonly use: Use;
  readonly recordArrival: () => void;
  release: () => void;
}

// Captured at startup, because the program may replace it.
const OriginalPromise = Promise;

/** Adds the probes that hold messages to those of frames, in a run under the scheduler. */
export function withHolding(probes: object, stack: CallStack, { link, recorder }: Tracer): object {
  if (link === undefined) return probes;
  const { e: enter } = probes as { readonly e: (...operands: unknown[]) => Frame };
  const { deliveries } = stack.parts;
  const holder = new Holder(stack, link, recorder);
  const { offers } = holder;
  const queues = new Queues(offers, link);
  deliveries.simulation = holder;
  link.findInstance = () => {
    const { node } = stack.top;
    return node && (() => deliveries.nameOf(node));
  };
  return {
    ...probes,
    e(...operands: unknown[]): Frame {
      holder.entered = { self: operands[3] };
      const frame = apply(enter, undefined, operands) as Frame;
      holder.entered = undefined;
      if (frame.has(functionTraits.isAsync) && !frame.caller!.usesResult) detached.set(frame, true);
      if (frame.createsNode && frame.owner !== unknownNode) offers.nodes.push(frame.owner!);
      return frame;
    },
    w: (): boolean => holder.held !== undefined,
    z: (): boolean => holder.waitsAfterAwait(),
    h: (frame: Frame = stack.top, body?: () => unknown): unknown => holder.postpone(frame, body),
    y(statement: Attempt): Attempt {
      latestAttempts.set(stack.top, statement);
      return statement;
    },
    q(site: number, operand: () => Operand, traits: number): void {
      if (link.offerEntry !== undefined) guarded('instances', () => queues.beforeRead(stack.top, site, attempt(operand) ?? [], traits));
    },
    u(_site: number, entry: unknown): unknown {
      if (isData(entry)) offers.silent.add(entry);
      return entry;
    },
  };
}

class Holder {
  /** Set while the function on top of the stack has yet to run its first statement. */
  entered: { readonly self: unknown } | undefined;
  /** Set if that function has to wait. */
  held: Held | undefined;
  readonly offers: Offers;
  /** The async functions that have got a held message from their latest `await`. */
  readonly #awaiting = new SafeWeakMap<Frame, Held>();
  readonly #stack: CallStack;
  readonly #link: TracerLink;
  readonly #recorder: Recorder;
  /** The pairs of nodes with asynchronous messages that can't be held, and so would overtake a held one. */
  readonly #bound: Record<string, true> = createObject(null);

  constructor(stack: CallStack, link: TracerLink, recorder: Recorder) {
    this.offers = new Offers(stack, link, recorder);
    this.#stack = stack;
    this.#link = link;
    this.#recorder = recorder;
  }

  onInstance(name: string): void {
    this.#link.onInstance?.(name);
  }

  record(delivery: Delivery, fields: FieldsOf<'delivery'>): void {
    const { departure, to, way, name, site } = delivery;
    const offer = this.offers.takeFor(delivery);
    if (offer !== undefined) {
      this.#recorder.observe('simulatedDelivery', 0, { nth: offer.nth, isHeld: false, isAwaited: offer.isAwaited });
      return void this.#recorder.observe('delivery', site, fields);
    }
    if ((way === 'call' || way === 'scheduled') && departure.from !== outside) this.offers.called.add(to);
    const pair = `${fields.from} ${fields.node}`;
    const use = way === 'driven' || way === 'result' ? undefined : this.#findUse(delivery, pair);
    if (use !== 'awaited' && use !== 'dropped' && use !== 'posted') {
      if (use !== undefined && departure.from !== outside) this.#link.onUnheld?.(use, name);
      return void this.#recorder.observe('delivery', site, fields);
    }
    const isAwaited = use === 'awaited';
    const isOrdered = way === 'taken' || use === 'posted' || this.#stack.top.caller!.transit.envelope !== undefined;
    const record = (isHeld: boolean): void => {
      to.advance();
      this.#recorder.observe('simulatedDelivery', 0, { nth, isHeld, isAwaited });
      this.#recorder.observe('delivery', site, fields);
      this.#recorder.requestFlush();
    };
    const { top } = this.#stack;
    // A function that awaits a message can still be waiting by itself when that arrives.
    const release = (): void => {
      this.#awaiting.delete(top);
      record(false);
    };
    const held: Held = { use, recordArrival: () => record(false), release };
    const message = { from: departure.from.name, to: to.name, name, isOrdered, isAwaited, sentMs: departure.timeNs / 1e6 };
    const canRepeat = !isAwaited && !top.has(functionTraits.isAsync);
    const { nth, isHeld } = this.#link.offerMessage!({ ...message, canRepeat }, () => held.release());
    record(isHeld);
    if (isHeld && use === 'posted') this.#link.onUnheld?.('actorMessage', name);
    if (isHeld && way === 'taken') this.#awaiting.set(top, held);
    else if (isHeld) this.held = held;
  }

  /** Whether the running function has to wait before it uses what it has awaited. */
  waitsAfterAwait(): boolean {
    const { top } = this.#stack;
    top.callTraits &= ~holdTraits.canResumeLater;
    this.held = this.#awaiting.get(top);
    return this.#awaiting.delete(top);
  }

  /** Takes the frame off the stack. Without a `body`, the result is a promise of the function that puts it back. */
  postpone(frame: Frame, body: (() => unknown) | undefined): unknown {
    const [stack, held] = [this.#stack, this.held!];
    const isAwaited = held.use === 'awaited';
    // An actor that has stopped meanwhile refuses the message, and its sender is no longer there to catch that.
    const run = body && (held.use === 'posted' ? () => attempt(body) : surroundWithCatches(frame, body, stack));
    this.held = undefined;
    stack.top = frame.caller!;
    const resume = (): unknown => {
      frame.caller = stack.top;
      // A duplicate runs the same frame again.
      frame.base = frame.owner && frame;
      // The promise uses the result, which makes that a reply.
      if (isAwaited) stack.top.callSite = frame.site;
      stack.top = frame;
      held.recordArrival();
      return run?.();
    };
    held.release = resume;
    if (body !== undefined && !isAwaited) return undefined;
    const released = new OriginalPromise((resolve) => {
      held.release = () => resolve(resume);
    });
    return body === undefined ? released : released.then(resume);
  }

  #findUse({ departure, to, way, site, name, facts }: Delivery, pair: string): Use | UnheldKind {
    const { top, parts } = this.#stack;
    if (departure.from === unknownNode) return 'unknownSender';
    const isPlainOnly = this.#link.offerEntry === undefined;
    if (way === 'taken') {
      const isResuming = top.callTraits & holdTraits.canResumeLater && top.callSite === site && top.owner === to;
      return isResuming && !isPlainOnly && !this.#awaiting.has(top) ? 'awaited' : 'takenMessage';
    }
    // A loop that empties a queue also delivers what is sent meanwhile, but only after its sender has returned.
    const isSenderRunning =
      departure.callback === parts.deliveries.callback && (departure.from === outside || top.caller?.base !== undefined);
    const isAtEntry = this.entered !== undefined && top.site === site && (top.owner ?? outside) === to && !!this.#link.offerMessage;
    const isOfNode = isAtEntry && departure.from !== outside && parts.rules() >= since.callsOfNodes;
    const isActor = top.has(functionTraits.isOfPackage) && dataProperty(this.entered?.self, 'mailbox') !== undefined;
    if (isOfNode && isActor && name !== facts.name && top.has(holdTraits.canWait) && !top.caller!.usesResult) return 'posted';
    const isDirect = way === 'call' || isSenderRunning;
    if (isDirect && !(isOfNode && way === 'call' && isDeferredBy(departure.from, top))) return 'directCall';
    const use = isAtEntry && !this.#bound[pair] ? findUse(top, isPlainOnly) : undefined;
    if (use === undefined && isDirect && top.caller!.usesResult) return 'directCall';
    if (use === undefined) this.#bound[pair] = true;
    return use ?? (isAtEntry && isStartedByPackage(top) ? 'packageCall' : 'boundMessage');
  }
}
