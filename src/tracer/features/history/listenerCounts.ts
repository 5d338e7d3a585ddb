// Follows the number of listeners for an event of an `EventEmitter` or an `EventTarget`, once the user's code has added several.

import type { EmitterTools, Patch } from '../hangs/tools.ts';
import { dataProperty } from '../messages/transferList.ts';
import type { Recorder } from '../../recording/recorder.ts';
import type { CaptureStack } from '../../resources/userStacks.ts';
import type { Thing, ThingState, Things } from './history.ts';

type CountListeners = (owner: object, event: string) => number;

/** One or two listeners are the normal case. */
const minCount = 3;
/** Up to this number, each added listener has a record with its line. After it, those whose number is a power of two. */
const maxDenseCount = 8;
// Captured at startup, because the program may replace them.
const { apply } = Reflect;
const { create, getOwnPropertySymbols } = Object;
const { get, set } = WeakMap.prototype;

export class ListenerCounts {
  readonly #recorder: Recorder;
  readonly #things: Things;
  readonly #nameEvent: (event: string) => string;
  readonly #byOwner = new WeakMap<object, Record<string, Thing | undefined>>();
  /** Node.js itself often has a few listeners for an event, so the long lists have a budget of their own. */
  readonly #captureShort: CaptureStack;
  readonly #captureLong: CaptureStack;

  constructor({ recorder, stacks, nameEvent }: EmitterTools, things: Things) {
    this.#recorder = recorder;
    this.#things = things;
    this.#nameEvent = nameEvent;
    this.#captureShort = stacks.createCapture(100, 100e6);
    this.#captureLong = stacks.createCapture(100, 100e6);
  }

  /** To be called before an emitter gets a listener. */
  adding(emitter: object, event: string): void {
    this.#add(emitter, event, countOfEmitter(emitter, event) + 1, countOfEmitter);
  }

  /** Also covers `AbortSignal` and `MessagePort`. */
  watchEventTargets(patch: Patch): void {
    const key = getOwnPropertySymbols(new EventTarget()).find(({ description }) => description === 'kEvents');
    if (key === undefined) return;
    const countOf: CountListeners = (target, event) =>
      (dataProperty(target, key) as ReadonlyMap<string, { readonly size: number }> | undefined)?.get(event)?.size ?? 0;
    const onAdded = (target: object, event: unknown): void => {
      if (typeof event === 'string') this.#add(target, event, countOf(target, event), countOf);
    };
    patch(EventTarget.prototype, 'addEventListener', (add) => ({
      method(this: object, event) {
        // biome-ignore lint/complexity/noArguments: Node.js counts the arguments
        const result = apply(add, this, arguments);
        try {
          onAdded(this, event);
        } catch {
          // The stack is full.
        }
        return result;
      },
    }));
  }

  #add(owner: object, event: string, count: number, countOf: CountListeners): void {
    if (count < minCount || (count > maxDenseCount && (count & (count - 1)) !== 0)) return;
    if (!this.#recorder.hasFullDetail || this.#recorder.isSuppressed) return;
    const byEvent: Record<string, Thing | undefined> = apply(get, this.#byOwner, [owner]) ?? create(null);
    if (byEvent[event] !== undefined && !this.#things.hasRoom(byEvent[event])) return;
    const frames = (count < maxDenseCount ? this.#captureShort : this.#captureLong)();
    if (frames?.[0] === undefined) return;
    byEvent[event] ??= this.#things.add(owner, 'listeners', frames, readerOf(countOf, event), this.#nameEvent(event));
    apply(set, this.#byOwner, [owner, byEvent]);
    if (byEvent[event] !== undefined) this.#things.step(byEvent[event], 'add', frames[0], '', count);
  }
}

/** Not in the class, because a closure there would keep the owner alive. */
function readerOf(countOf: CountListeners, event: string): (owner: object) => ThingState {
  return (owner) => ({ step: 'count', amount: countOf(owner, event) });
}

export function countOfEmitter(emitter: object, event: string): number {
  const listeners = dataProperty(dataProperty(emitter, '_events'), event);
  return typeof listeners === 'function' ? 1 : ((listeners as readonly unknown[] | undefined)?.length ?? 0);
}
