// Records things, such as streams, listeners and child processes: the line that made each, what is done to it, and its state.
//
// A signal can end the process at any time, so the states are read shortly after each turn of the event loop.

import type { ThingKind, ThingStep } from '../../../model/kinds/thingKinds.ts';
import type { Frame } from '../../loading/stackCorrector.ts';
import { dataProperty } from '../messages/transferList.ts';
import { util } from '../../base/nodeUtil.ts';
import type { Recorder } from '../../recording/recorder.ts';
import type { UserStacks } from '../../resources/userStacks.ts';

/** `close` is the last one. */
export interface ThingState {
  readonly step: ThingStep;
  readonly amount: number;
}

/** Must not keep the subject alive. */
export type ReadState = (subject: object, thing: Thing) => ThingState;

export interface Thing {
  readonly id: number;
  readonly subject: WeakRef<object>;
  /** The subject, from each step until its state has been read. The collector would otherwise leave an outdated one. */
  held: object | undefined;
  readonly read: ReadState | undefined;
  state: ThingState;
  /** How many events have records. */
  events: number;
  writes: number;
  hasBeenRead: boolean;
}

export const idle: ThingState = { step: 'idle', amount: 0 };
export const closed: ThingState = { step: 'close', amount: 0 };

/** Reading their states takes about 0.1 ms. Further things have no records until others are closed. */
const maxOpen = 300;
/** Of one thing. Its end always has records. */
const maxEvents = 24;
/** Further writes to a stream have no records. */
export const maxWrites = 4;
const lastEvents: Readonly<Partial<Record<ThingStep, true>>> = { endOfData: true, finish: true, exit: true, close: true };
// Captured at startup, because the program may replace them.
const Weak = WeakRef;
const { getOwnPropertyDescriptor, getPrototypeOf } = Reflect;

export class Things {
  readonly #recorder: Recorder;
  readonly #stacks: UserStacks;
  readonly #open: Thing[] = [];
  readonly #omitted: Record<string, true> = Object.create(null);
  #lastId = 0;

  constructor(recorder: Recorder, stacks: UserStacks) {
    this.#recorder = recorder;
    this.#stacks = stacks;
  }

  /** `frames`: those in user code; undefined if the budget for stacks is used up. The thing then has no records. */
  add(subject: object, thingKind: ThingKind, frames: readonly Frame[] | undefined, read?: ReadState, event = ''): Thing | undefined {
    if (frames === undefined || (read !== undefined && this.#open.length === maxOpen)) return void this.omit(classNameOf(subject));
    const thing: Thing = {
      id: ++this.#lastId,
      subject: new Weak(subject),
      held: read && subject,
      read,
      state: idle,
      events: 0,
      writes: 0,
      hasBeenRead: false,
    };
    if (read !== undefined) this.#open[this.#open.length] = thing;
    const fields = { thing: thing.id, thingKind, name: classNameOf(subject), event, callerSource: this.#stacks.siteOf(frames[1]) };
    this.#recorder.observe('thing', this.#stacks.siteOf(frames[0]), fields);
    return thing;
  }

  /** Records once that things of a class are missing. */
  omit(name: string): void {
    if (this.#omitted[name]) return;
    this.#omitted[name] = true;
    this.#recorder.observe('thingsOmitted', 0, { name });
  }

  /** Whether a further event of a thing would get a record. */
  hasRoom(thing: Thing): boolean {
    return thing.events < maxEvents && this.#recorder.hasFullDetail;
  }

  step(thing: Thing, step: ThingStep, frame?: Frame, detail = '', amount = 0): void {
    if (!this.hasRoom(thing) && !(lastEvents[step] && this.#recorder.hasFullDetail)) return;
    thing.events++;
    if (step === 'close') thing.state = closed;
    thing.held = thing.read && thing.state !== closed ? thing.subject.deref() : undefined;
    this.#recorder.observe('thingStep', this.#stacks.siteOf(frame), { thing: thing.id, step, amount, detail });
  }

  /** At the clock's last reading. O(open things). */
  recordChanges(): void {
    const open = this.#open;
    let kept = 0;
    // At level `watch`, states have no records, and readers rely on none after it.
    for (let at = 0; at < open.length && this.#recorder.hasFullDetail; at++) if (this.#update(open[at]!)) open[kept++] = open[at]!;
    open.length = kept;
  }

  /** @returns whether the thing is still open. A stream that the collector has taken keeps its last state: nothing has read it. */
  #update(thing: Thing): boolean {
    const subject = thing.subject.deref();
    thing.held = undefined;
    if (thing.state === closed || (subject === undefined && thing.state.step !== 'count')) return false;
    const state = subject === undefined ? closed : readState(thing, subject);
    if (state.step !== thing.state.step || (state.step === 'count' && state.amount !== thing.state.amount))
      this.#recorder.observe('thingStep', 0, { thing: thing.id, step: state.step, amount: state.amount, detail: '' }, true);
    thing.state = state;
    return state !== closed;
  }
}

function readState(thing: Thing, subject: object): ThingState {
  try {
    return thing.read!(subject, thing);
  } catch {
    // The subject only resembles an object of Node.js.
    return closed;
  }
}

/** Runs no code of the program. */
export function classNameOf(subject: object): string {
  const made = dataProperty(getPrototypeOf(subject), 'constructor');
  const isFunction = typeof made === 'function' && !util.types.isProxy(made);
  const name: unknown = isFunction ? getOwnPropertyDescriptor(made, 'name')?.value : '';
  return typeof name === 'string' ? name : '';
}
