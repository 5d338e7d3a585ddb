// A call of one of the user's functions, or a callback of the event loop, with the node for which it runs.

import { callTraits, type FunctionFacts } from '../../../model/source/instanceProbes.ts';
import type { DeliveryWay } from '../../../model/trace/nodes.ts';
import type { Departure, Instance } from './instance.ts';

/** An entry of a queue that code outside of the nodes has taken or looked at. */
export interface Envelope {
  readonly value: unknown;
  readonly departure: Departure;
  readonly isRemoved: boolean;
  /** The loop or the variable that has looked at it. It lasts until the end of that pass, or the next value. */
  readonly seenAt?: number;
  /** Whether it was in the very array into which that node has put it. */
  readonly isInPlace: boolean;
  /** The call to which it was last delivered. */
  receiver?: Frame;
  /** The calls that have first delivered or queued it. See {@link routeOf}. */
  route?: number;
}

/** Whether the streams that a call has reached hold only data of its node. */
type StreamUse = 'own' | 'shared';

/** What a node has handed to code outside of the nodes in one call. */
export interface Send {
  readonly from: Instance;
  readonly values: readonly unknown[];
  /** Those of their contents, once they are needed. */
  hashes?: readonly number[];
  /** The function that the node has called, which stands for the transport. */
  readonly entry: number;
  readonly isToCallback: boolean;
  /** Whether the transport may have kept a copy. */
  isKept?: true;
  /** Is set at the first delivery of a transport that keeps copies, after which the node may have further events. */
  departure?: Departure | undefined;
  hasDecoded?: true;
  /** The latest object that the node's helper has built. */
  built?: unknown;
}

/** What the code of a transport knows about the message that it carries. Its calls and callbacks inherit it. */
export interface Transit {
  /** When a node has started this asynchronous work. Undefined if the work may serve several nodes, as an interval does. */
  readonly departure?: Departure | undefined;
  /** The line that has scheduled the callback. */
  readonly scheduledAt?: number | undefined;
  readonly envelope?: Envelope | undefined;
  readonly send?: Send | undefined;
  readonly stream?: StreamUse | undefined;
  /**
   * The node has reached this code through a function that it does not call by name. That is a `behavior` if its construction has got it,
   * and a `reaction` if it takes no data from the node.
   */
  readonly role?: 'callback' | 'reaction' | 'behavior' | undefined;
  /** Is set if a handle has started the callback, whose messages have records of their own. It learns which node gets them. */
  readonly fromHandle?: ((reader: Instance) => void) | undefined;
}

/** It has all fields, so that its copies have one shape. */
export const noTransit: Transit = {
  departure: undefined,
  scheduledAt: undefined,
  envelope: undefined,
  send: undefined,
  stream: undefined,
  role: undefined,
  fromHandle: undefined,
};

export interface Sender {
  readonly from: Instance;
  readonly way: DeliveryWay;
  /** Undefined for a direct call, which departs when it is recorded. */
  readonly departure: Departure | undefined;
}

export interface Arrival {
  readonly sender: Sender;
  readonly values: readonly unknown[];
  readonly name: string;
}

/** A message that a node has received. */
export interface Request {
  readonly from: Instance;
  readonly to: Instance;
  readonly name: string;
  readonly site: number;
}

export interface Reply {
  readonly request: Request;
  readonly departure: Departure;
  /** Undefined once it has arrived. */
  value: unknown;
}

const noValues: unknown[] = [];
export const noFacts: FunctionFacts = { traits: 0, name: '', parameters: [] };

export class Frame {
  readonly site: number;
  readonly facts: FunctionFacts;
  /** Undefined while it is not on the stack. */
  caller: Frame | undefined;
  /** The node whose own code this is. */
  owner: Instance | undefined;
  /** The node for which it runs: its owner, or the node that has called or scheduled it. */
  node: Instance | undefined;
  /** The innermost frame on the stack that has an owner. */
  base: Frame | undefined;
  transit: Transit = noTransit;
  /** Its latest call: the site, the `callTraits`, the name by which it calls, and the arguments, the last one first. */
  callSite = 0;
  callTraits = 0;
  callee = '';
  args: unknown[] = noValues;
  /** The arguments of calls whose last one is yet to be evaluated. */
  pending: { readonly site: number; readonly value: unknown; readonly before: Frame['pending'] } | undefined;
  /** Whether that call has yet to reach a function with probes, and so may keep its arguments. */
  isLending = false;
  /** Its innermost running loop: the array, and how many entries it has taken apart. */
  loop: { readonly site: number; readonly array: unknown; passes: number; readonly outer: Frame['loop'] } | undefined;
  /** Is set once that call has reached a stream. */
  stream: StreamUse | undefined;
  /** What its latest call has taken out of a mailbox and returned. It does not take that again. */
  returned: unknown;
  /** The last object that it has written as a literal. */
  built: unknown;
  /** For a node's own callback that has done nothing yet but pass older values on: when it was scheduled. */
  scheduled: Departure | undefined;
  /** Another node has called it. That becomes a message as soon as it has an effect. */
  look: Arrival | undefined;
  /** The message that has started it. */
  request: Request | undefined;
  /** The message that its node is handling, also in the callbacks that follow from it. */
  handling: Request | undefined;
  /** Whether it has run for a call that creates its node. */
  isSetup = false;
  /** Whether it has had the role `callback` or `reaction` in its transit, which ends with the call. */
  isInCallback = false;
  /** Whether its end completes the creation of its node. */
  createsNode = false;
  /** `new.target` of a constructor whose `super` has not returned. */
  constructs: object | undefined;
  result: unknown;
  /** Only for an async function. */
  task = 0;

  constructor(site: number, facts: FunctionFacts, caller: Frame | undefined) {
    this.site = site;
    this.facts = facts;
    this.caller = caller;
    this.node = caller?.node;
    this.base = caller?.base;
    this.transit = caller?.stream === undefined ? (caller?.transit ?? noTransit) : { ...caller.transit, stream: caller.stream };
  }

  has(traits: number): boolean {
    return (this.facts.traits & traits) !== 0;
  }

  /** The last argument of a call comes with the name of the callee. Other calls can run between the arguments. */
  noteArgument(site: number, traits: number, value: unknown, callee: string | undefined): void {
    this.callSite = site;
    this.callTraits = traits;
    this.callee = callee ?? '';
    this.stream = this.returned = undefined;
    if (callee === undefined) this.pending = { site, value, before: this.pending };
    else this.args = value === undefined ? [] : [value];
    for (; callee !== undefined && this.pending?.site === site; this.pending = this.pending.before)
      this.args[this.args.length] = this.pending.value;
  }

  /** Whether anything reads the result of its latest call. The event loop does not. */
  get usesResult(): boolean {
    let frame: Frame | undefined = this;
    while (frame !== undefined && frame.task === 0 && frame.callTraits & callTraits.isReturned) frame = frame.caller;
    return frame !== undefined && (frame.callSite !== 0 || frame.site !== 0) && (frame.callTraits & callTraits.isDropped) === 0;
  }

  /** The closures of a call keep its frame, which must not keep the program's values. */
  release(): void {
    this.caller = this.base = this.look = this.result = this.constructs = this.scheduled = this.built = undefined;
    this.forgetCall();
  }

  forgetCall(): void {
    this.args = noValues;
    this.pending = this.stream = this.returned = undefined;
  }
}

/** The node whose message the running code is passing on, unless an envelope or an object says otherwise. */
export function actingNodeOf({ base, transit }: Frame): Instance | undefined {
  return base?.owner ?? transit.departure?.from;
}

/** Whether the code may be the harness's, although a node has called it. */
export function isOfHarness({ role }: Transit): boolean {
  return role === 'callback' || role === 'reaction';
}

/** A hash of the calls that have carried the envelope of this frame here. The passes of a loop have the same one. */
export function routeOf(frame: Frame): number {
  const { envelope } = frame.transit;
  let route = 0;
  for (let at: Frame | undefined = frame; at !== undefined && at.transit.envelope === envelope; at = at.caller)
    route = (route * 65_599 + at.callSite) | 0;
  return route;
}
