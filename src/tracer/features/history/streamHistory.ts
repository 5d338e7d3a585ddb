// Follows the streams and child processes of any library through their events and methods.

import { basename } from 'node:path';
import type { ThingStep } from '../../../model/kinds/thingKinds.ts';
import type { Family } from '../../resources/streamStates.ts';
import { type EmitterTools, ownerOf, type Patch } from '../hangs/tools.ts';
import type { Frame } from '../../loading/stackCorrector.ts';
import { subscribe } from '../messages/httpNames.ts';
import { dataProperty } from '../messages/transferList.ts';
import { lowerLimit, raiseLimit } from '../../base/stackTraceLimit.ts';
import type { Recorder } from '../../recording/recorder.ts';
import type { CaptureStack, UserStacks } from '../../resources/userStacks.ts';
import { classNameOf, maxWrites, type Thing, type Things } from './history.ts';

const stepsByEvent: Readonly<Record<string, ThingStep | undefined>> = Object.assign(Object.create(null), {
  end: 'endOfData',
  finish: 'finish',
  error: 'error',
  close: 'close',
  unpipe: 'unpipe',
  spawn: 'start',
  exit: 'exit',
});
/** The names of events may be ids. */
const maxEventsPerClass = 32;
// Captured at startup, because the program may replace them.
const { Duplex } = process.getBuiltinModule('node:stream');
const { apply, getPrototypeOf } = Reflect;
const { create } = Object;
const { get, set } = WeakMap.prototype;

export class EmitterThings {
  readonly #recorder: Recorder;
  readonly #stacks: UserStacks;
  readonly #things: Things;
  readonly #patch: Patch;
  readonly #nameEvent: (event: string) => string;
  readonly #byEmitter = new WeakMap<object, Thing>();
  /** By emitter, then by event: the line that has last added a listener. */
  readonly #listenerLines = new WeakMap<object, Record<string, Frame | undefined>>();
  /** By class, then by event. Node.js adds many listeners itself, which must not take the stacks of the others. */
  readonly #listenCaptures = new WeakMap<object, { readonly byEvent: Record<string, CaptureStack | undefined>; size: number }>();
  readonly #capture: CaptureStack;

  /** `patch`: for wrappers that level `watch` does without. */
  constructor({ recorder, stacks, patch, nameEvent }: EmitterTools, things: Things) {
    this.#recorder = recorder;
    this.#stacks = stacks;
    this.#things = things;
    this.#patch = patch;
    this.#nameEvent = nameEvent;
    this.#capture = stacks.createCapture(200, 20e6);
    const captureChild = stacks.createCapture(200, 10e6);
    subscribe('child_process', ({ process: child }) => {
      if (!recorder.hasFullDetail || recorder.isSuppressed) return;
      this.#patchMethod(getPrototypeOf(child as object)!, 'kill', 'kill');
      apply(set, this.#byEmitter, [child, things.add(child as object, 'child', captureChild())]);
    });
  }

  /** @returns what to call with each new stream of a class, and the frames of user code that create it */
  addStreamClass(prototype: object, family: Family): (stream: object, frames: readonly Frame[] | undefined) => void {
    this.#patchMethod(ownerOf(prototype, 'end'), 'end', 'end');
    this.#patchMethod(ownerOf(prototype, 'destroy'), 'destroy', 'destroy');
    // `Duplex` inherits from `Readable`, but has the method of `Writable`, and must stay equal to that.
    if (prototype === Duplex.prototype) this.#patchMethod(prototype, 'destroy', 'destroy');
    let hasOmitted = false;
    return (stream, frames) => {
      if (frames !== undefined) apply(set, this.#byEmitter, [stream, this.#things.add(stream, 'stream', frames, family.thingStateOf)]);
      else if (!hasOmitted) this.#things.omit(classNameOf(stream));
      hasOmitted ||= frames === undefined;
    };
  }

  /** Before the listeners are called. */
  emitting(emitter: object, event: unknown, first: unknown, second: unknown): void {
    if (typeof event !== 'string') return;
    const thing = this.#of(emitter);
    if (thing !== undefined) this.#recordEvent(thing, emitter, event, second);
    if (event === 'data' || event === 'pipe' || event === 'unpipe') return;
    const passed = this.#of(first) ?? this.#of(second);
    const line = passed && (apply(get, this.#listenerLines, [emitter]) as Record<string, Frame> | undefined)?.[event];
    if (!line || !this.#things.hasRoom(passed)) return;
    this.#things.step(passed, 'handOver', line, this.#nameEvent(event));
    if (thing !== undefined) this.#recorder.observe('thingEmitted', 0, { thing: passed.id, emitter: thing.id }, true);
  }

  listening(emitter: object, event: string): void {
    const frame = this.#captureFor(getPrototypeOf(emitter)!, event)?.(1)?.[0];
    if (frame === undefined) return;
    const lines: Record<string, Frame> = apply(get, this.#listenerLines, [emitter]) ?? create(null);
    lines[event] = frame;
    apply(set, this.#listenerLines, [emitter, lines]);
    const thing = this.#of(emitter);
    if (thing !== undefined && (event === 'data' || event === 'readable')) this.#things.step(thing, 'listen', frame, event);
  }

  writing(stream: object): void {
    const thing = this.#of(stream);
    if (thing !== undefined && thing.writes++ < maxWrites) this.#recordCall(thing, 'write');
  }

  /** @returns the user's line, if a step has needed it */
  piping(source: object, target: unknown): Frame | undefined {
    const from = this.#of(source);
    const to = this.#of(target);
    const hasRoom = (from !== undefined && this.#things.hasRoom(from)) || (to !== undefined && this.#things.hasRoom(to));
    if (!hasRoom || this.#recorder.isSuppressed) return undefined;
    const frame = this.#capture(1)?.[0];
    if (from !== undefined) this.#things.step(from, 'pipe', frame);
    if (to !== undefined) this.#things.step(to, 'pipe', frame, 'target');
    return frame;
  }

  #of(emitter: unknown): Thing | undefined {
    return typeof emitter === 'object' ? apply(get, this.#byEmitter, [emitter]) : undefined;
  }

  #recordEvent(thing: Thing, emitter: object, event: string, signal: unknown): void {
    const step = event === 'data' && !thing.hasBeenRead ? 'read' : stepsByEvent[event];
    if (step === undefined) return;
    thing.hasBeenRead ||= step === 'read';
    const detail = step === 'start' ? dataProperty(emitter, 'spawnfile') : step === 'exit' ? signal : '';
    this.#things.step(thing, step, undefined, typeof detail === 'string' ? basename(detail) : '');
  }

  #recordCall(thing: Thing, step: ThingStep): void {
    if (this.#things.hasRoom(thing) && !this.#recorder.isSuppressed) this.#things.step(thing, step, this.#capture(1)?.[0]);
  }

  #captureFor(prototype: object, event: string): CaptureStack | undefined {
    let captures = apply(get, this.#listenCaptures, [prototype]);
    if (captures === undefined) {
      captures = { byEvent: create(null), size: 0 };
      apply(set, this.#listenCaptures, [prototype, captures]);
    }
    if (captures.byEvent[event] === undefined && captures.size++ < maxEventsPerClass)
      captures.byEvent[event] = this.#stacks.createCapture(8, 1e9);
    return captures.byEvent[event];
  }

  #patchMethod(owner: object | undefined, name: string, step: ThingStep): void {
    const onCall = (emitter: object): void => {
      const thing = this.#of(emitter);
      if (thing !== undefined && thing.state.step !== 'close') this.#recordCall(thing, step);
    };
    this.#patch(owner, name, (original) => ({
      method(this: object) {
        try {
          onCall(this);
        } catch {
          // The stack is full.
        }
        const limit = raiseLimit();
        try {
          // biome-ignore lint/complexity/noArguments: a rest parameter would be allocated for each call
          return apply(original, this, arguments);
        } finally {
          lowerLimit(limit);
        }
      },
    }));
  }
}
