// Follows the calls of a survey, and finds for each the candidate whose code it is, and the visits that have led to it.

import { type FunctionFacts, functionTraits } from '../../../model/source/instanceProbes.ts';
import { getPrototypeOf, isProxy } from '../../base/intrinsics.ts';
import { classNameOf, dataProperty } from '../../base/properties.ts';
import { idOf } from '../../resources/registry.ts';
import { isData, someField } from '../instances/contents.ts';
import { peek, peekExactly } from '../sharedState/operands.ts';
import { isPassedOn, isWord, type LiveCandidate, type LiveVisit, scalarsIn, type VisitLog } from './visits.ts';

const { hasEffects, isAsync, isCallback, isChosen } = functionTraits;

export interface Call {
  readonly site: number;
  readonly facts: FunctionFacts;
  /** Undefined while it is not on the stack. */
  caller: Call | undefined;
  visit: LiveVisit | undefined;
  /** The candidate whose code it is. */
  candidate?: LiveCandidate | undefined;
  /** Whether it can be a candidate itself, and that candidate, once something that it has created runs. */
  mayBeFactory?: boolean;
  factory?: LiveCandidate;
  /** The origin of the object that it has last taken from a queue. */
  taken?: LiveVisit | undefined;
  /** Its visit before it has taken anything. */
  entered?: { readonly visit: LiveVisit | undefined };
  /** The prototype of the object that it constructs, until `super` has returned. */
  constructs?: unknown;
  /** The site of the last call in the code of a candidate: its own, or one that has led to it. */
  callSite?: number | undefined;
  /** Whether the code of another candidate has led to it. */
  isEntry?: boolean;
}

export class SurveyStack {
  readonly #root: Call = { site: 0, facts: { traits: 0, name: '', parameters: [] }, caller: undefined, visit: undefined };
  top: Call = this.#root;
  /** By prototype: the variable that holds a class without a name. */
  readonly holders: WeakMap<object, string> = new WeakMap();
  /** By prototype: the visit that has last used `new` on it. It is presumed to have made an instance without a constructor. */
  readonly lastMakers: WeakMap<object, LiveVisit | undefined> = new WeakMap();
  readonly #log: VisitLog;
  readonly #packageOf: (site: number) => string;
  readonly #candidates = new WeakMap<object, LiveCandidate>();
  /** By object: the visit that has first passed it on; undefined for code outside of all candidates. */
  readonly #origins = new WeakMap<object, LiveVisit | undefined>();

  constructor(log: VisitLog, packageOf: (site: number) => string) {
    this.#log = log;
    this.#packageOf = packageOf;
  }

  /** `outer`: the call that has created the function. `target`: `new.target`. */
  enter(call: Call, outer: Call | null, self: unknown, values: readonly unknown[], target: object | undefined): void {
    const [caller, { traits, name }] = [call.caller!, call.facts];
    const known = this.#findInstance(call, self, target);
    call.mayBeFactory = known === undefined && name !== '' && !(traits & isCallback);
    call.candidate =
      known ?? (outer?.caller === undefined ? outer && this.#asCreator(outer) : (outer.factory ?? outer.candidate)) ?? undefined;
    if (traits & isChosen) this.#log.recordCandidate(this.#create(name, call, undefined));
    // A simulator runs a callback without parameters as a timer does.
    const isThunk = outer?.caller === undefined && outer?.visit !== undefined && (traits & isCallback) !== 0 && values.length === 0;
    const isLater = isThunk || (caller === this.#root && outer !== null);
    if (isLater) call.visit = outer?.visit;
    call.callSite = (isLater ? outer : caller)?.callSite;
    call.isEntry = call.candidate !== call.visit?.candidate;
    call.taken = this.#originIn(values, call.candidate) ?? (isLater || caller.candidate !== undefined ? undefined : caller.taken);
    this.#visit(call, values, isLater, target !== undefined && known !== caller.candidate);
    if (call.mayBeFactory && traits & isAsync) {
      call.candidate = this.#asCreator(call);
      this.#visit(call, [], false, true);
    }
  }

  resume(call: Call, value: unknown): void {
    call.caller = this.top;
    this.top = call;
    call.taken = this.#originIn([value], call.candidate);
    this.#visit(call, [], true, false);
  }

  /** The running constructor has its object now. */
  bind(self: unknown): void {
    this.top.constructs = undefined;
    if (isData(self) && this.top.candidate !== undefined) this.#candidates.set(self, this.top.candidate);
  }

  answer({ isEntry, candidate, visit }: Call, result: unknown): void {
    if (isEntry && candidate && visit?.id && result !== undefined && this.#candidates.get(result as object) !== candidate)
      candidate.hasAnswered = true;
  }

  /** The running code passes the value to a call, or returns it. */
  pass(value: unknown): void {
    const { visit, candidate } = this.top;
    const mark = (part: unknown): boolean => {
      if (isData(part) && !this.#origins.has(part))
        this.#origins.set(part, candidate && this.#candidates.get(part) === candidate ? undefined : visit);
      return false;
    };
    mark(value);
    if (Array.isArray(value)) someField(value, mark);
  }

  take(values: readonly unknown[]): void {
    const { top } = this;
    const origin = this.#originIn(values, top.candidate);
    if (origin === undefined || origin === top.visit) return;
    // Each entry of a queue has its own history.
    top.entered ??= { visit: top.visit };
    [top.visit, top.taken] = [top.entered.visit, origin];
    this.#visit(top, values, false, false);
  }

  #visit(call: Call, values: readonly unknown[], isLater: boolean, isBirth: boolean): void {
    const { candidate, site, visit: cause, taken, callSite = 0 } = call;
    const [isOwn, port] = [candidate === cause?.candidate, portOf(values, call.caller === this.#root)];
    const isNews = !isOwn || isLater || (taken !== undefined && taken !== cause && taken !== cause?.origin) || !candidate?.runs.has(site);
    if (port !== 0 || (candidate !== undefined && isNews)) {
      const isOpaque = (value: object): boolean => this.#candidates.get(value)?.name === (candidate?.name ?? '');
      const scalars = isOwn && values.length === 0 ? (cause?.scalars ?? []) : scalarsIn(values, isOpaque);
      const isOld = cause !== undefined && (isPassedOn(scalars, cause.scalars) || (isOwn && values.length === 0));
      // An envelope or a copy stands for the message from which it was made.
      const isCopy = taken !== undefined && taken.candidate === cause?.candidate && isPassedOn(scalars, taken.scalars);
      const origin = isCopy ? sourceOf(taken) : (taken ?? (isOld ? sourceOf(cause) : undefined));
      call.visit = {
        candidate,
        site,
        callSite,
        cause,
        origin,
        isBirth,
        isLater,
        port,
        scalars,
        isAsync: (call.facts.traits & isAsync) !== 0,
        hasContent: scalars.some(isWord),
        hasAnswered: candidate?.hasAnswered ?? false,
        packageFolder: this.#packageOf(site),
      };
    }
    if (call.visit !== undefined && call.facts.traits & (hasEffects | isAsync)) this.#log.noteEffect(call.visit);
  }

  #findInstance(call: Call, self: unknown, target: object | undefined): LiveCandidate | undefined {
    const [caller, object] = [call.caller!, isData(self) && !isProxy(self) ? self : undefined];
    const known = object && this.#candidates.get(object);
    const prototype: unknown = target === undefined ? object && getPrototypeOf(object) : peek(target, 'prototype');
    if (known !== undefined || !isData(prototype)) return known;
    const name = this.#nameOf(prototype);
    // An instance without a constructor is known by its first method. Any other `this` is an emitter or a timer.
    if (name === '' || (target === undefined && typeof peekExactly(object, call.facts.name) !== 'function')) return undefined;
    const isContinued = caller.constructs === prototype;
    const candidate = isContinued
      ? caller.candidate!
      : this.#create(
          name,
          target ? call : { site: call.site, visit: this.lastMakers.get(prototype) },
          target && this.#asCreator(caller),
          prototype,
        );
    if (object === undefined) call.constructs = prototype;
    else this.#candidates.set(object, candidate);
    return candidate;
  }

  #nameOf(prototype: object): string {
    const own = peek(peek(prototype, 'constructor'), 'name');
    return typeof own === 'string' && own !== '' && own !== 'Object' ? own : (this.holders.get(prototype) ?? '');
  }

  /** The candidate to which the functions and objects belong that this call creates. */
  #asCreator(call: Call): LiveCandidate | undefined {
    if (call.mayBeFactory) call.factory ??= this.#create(call.facts.name, call, call.candidate);
    return call.factory ?? call.candidate;
  }

  /** `prototype`: undefined for the call of a factory. */
  #create(
    name: string,
    { site, visit }: Pick<Call, 'site' | 'visit'>,
    owner: LiveCandidate | undefined,
    prototype?: object,
  ): LiveCandidate {
    const [isClass, isStream] = [prototype !== undefined, typeof peekExactly(prototype, 'pipe') === 'function'];
    const packageFolder = this.#packageOf(site);
    return { name, isClass, isStream, owner, creator: visit?.candidate, packageFolder, runs: new Map(), hasAnswered: false };
  }

  /** A peer among the arguments is no message. */
  #originIn(values: readonly unknown[], receiver: LiveCandidate | undefined): LiveVisit | undefined {
    const isMessage = (value: unknown): value is object => isData(value) && this.#candidates.get(value)?.name !== (receiver?.name ?? '');
    return values
      .filter(isMessage)
      .map((value) => this.#origins.get(value))
      .findLast((origin) => origin !== undefined);
  }
}

/** The visit from which this one has got its content. */
function sourceOf({ origin, cause }: LiveVisit): LiveVisit | undefined {
  return origin ?? cause;
}

/** A number for the server that has accepted a connection or a request, or for the UDP socket whose listener runs. Otherwise 0. */
function portOf([first]: readonly unknown[], isListener: boolean): number {
  const server = dataProperty(first, 'server') ?? dataProperty(dataProperty(first, 'socket'), 'server');
  if (isData(server) && dataProperty(server, '_connectionKey')) return idOf(server);
  const resource = isListener ? process.getBuiltinModule('node:async_hooks').executionAsyncResource() : undefined;
  return resource !== undefined && classNameOf(resource) === 'UDP' ? idOf(resource) : 0;
}
