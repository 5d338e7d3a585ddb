// Watches streams for a write that never completes, an output that nobody reads, and a buffer that keeps growing.

import type { Frame } from '../../loading/stackCorrector.ts';
import { lowerLimit, raiseLimit } from '../../base/stackTraceLimit.ts';
import type { CaptureStack } from '../../resources/userStacks.ts';
import type { EmitterThings } from '../history/streamHistory.ts';
import type { GrowingBuffers } from './growingBuffers.ts';
import { type Family, familyOf, type Side } from '../../resources/streamStates.ts';
import { type EmitterTools, ownerOf } from './tools.ts';

interface Origin {
  /** Where the stream was last piped into, or else created. */
  frame: Frame | undefined;
}

// Captured at startup, because the program may replace them.
const { apply, getPrototypeOf } = Reflect;
const { get, set } = WeakMap.prototype;

export class WatchedStreams {
  readonly #tools: EmitterTools;
  readonly #buffers: GrowingBuffers;
  readonly #things: EmitterThings;
  readonly #origins = new WeakMap<object, Origin>();
  /** The classes whose writes are done by JavaScript. */
  readonly #watchedClasses = new WeakMap<object, Family>();
  readonly #capture: CaptureStack;

  constructor(tools: EmitterTools, buffers: GrowingBuffers, things: EmitterThings) {
    this.#things = things;
    this.#tools = tools;
    this.#buffers = buffers;
    this.#capture = tools.stacks.createCapture();
    // Together, because `Duplex` has copies of the methods of `Writable`.
    const { Writable, Duplex } = process.getBuiltinModule('node:stream');
    this.addClass(Writable.prototype);
    this.addClass(Duplex.prototype);
  }

  /** @returns what to call with each new instance, before its constructor has ended */
  addClass(prototype: object): ((stream: object) => void) | undefined {
    const family = familyOf(prototype);
    if (family === undefined) return undefined;
    const writer = ownerOf(prototype, 'write');
    this.#patchWrite(writer, 'write', family, '_writableState');
    this.#patchWrite(ownerOf(prototype, 'push'), 'push', family, '_readableState');
    // The last one is the legacy method of `Stream`.
    this.#patchPipe(ownerOf(prototype, 'unpipe') ?? ownerOf(prototype, 'push'));
    // The peer of a socket decides when its writes complete.
    const isWatched = writer !== undefined && ownerOf(prototype, 'setTimeout') === undefined;
    if (isWatched) apply(set, this.#watchedClasses, [prototype, family]);
    const capture = this.#tools.stacks.createCapture();
    const addThing = this.#things.addStreamClass(prototype, family);
    return (stream) => {
      const frames = capture();
      addThing(stream, frames);
      if (isWatched && frames?.[0] !== undefined) this.#watch(stream, family, frames[0]);
    };
  }

  #watch(stream: object, family: Family, frame: Frame): void {
    const { obstacles, stacks } = this.#tools;
    const origin: Origin = { frame };
    apply(set, this.#origins, [stream, origin]);
    obstacles.watch(stream, siteAt(stacks, origin), readerOf(family));
  }

  #patchWrite(owner: object | undefined, name: string, family: Family, side: Side): void {
    const onFull = (stream: object): void => {
      const fill = family.excessOf(stream, side);
      // A writer that respects back-pressure writes again only after a drain.
      if (fill === undefined && side === '_writableState') this.#tools.obstacles.progress(stream);
      const buffer = (stream as Record<Side, object | undefined>)[side] ?? stream;
      if (fill !== undefined) this.#buffers.written(buffer, fill, apply(get, this.#origins, [stream])?.frame);
    };
    const { recorder } = this.#tools;
    const things = this.#things;
    this.#tools.patch(owner, name, (write) => ({
      method(this: object, chunk) {
        try {
          if (side === '_writableState' && recorder.hasFullDetail) things.writing(this);
        } catch {
          // The stack is full.
        }
        const limit = raiseLimit();
        let hasRoom: unknown;
        try {
          // biome-ignore lint/complexity/noArguments: a rest parameter would be allocated for each call
          hasRoom = apply(write, this, arguments);
        } finally {
          lowerLimit(limit);
        }
        try {
          // `push(null)` adds nothing, and ends each request of a server.
          if (hasRoom === false && chunk !== null) onFull(this);
        } catch {
          // It only resembles a stream.
        }
        return hasRoom;
      },
    }));
  }

  #patchPipe(owner: object | undefined): void {
    const onPipe = (source: object, target: object): void => {
      const known = this.#things.piping(source, target);
      const family: Family | undefined = apply(get, this.#watchedClasses, [getPrototypeOf(target)]);
      const frame = family === undefined || !this.#tools.recorder.hasFullDetail ? undefined : (known ?? this.#capture(1)?.[0]);
      if (family === undefined || frame === undefined) return;
      const origin: Origin | undefined = apply(get, this.#origins, [target]);
      if (origin === undefined) this.#watch(target, family, frame);
      else origin.frame = frame;
    };
    this.#tools.patch(owner, 'pipe', (pipe) => ({
      method(this: object, ...args) {
        try {
          onPipe(this, args[0] as object);
        } catch {
          // The library reports a target that is no stream.
        }
        return apply(pipe, this, args);
      },
    }));
  }
}

// Not in the class, because a closure there would keep the stream alive.

function siteAt(stacks: EmitterTools['stacks'], origin: Origin): () => number {
  return () => stacks.siteOf(origin.frame);
}

function readerOf(family: Family): (stream: object, progressed: () => void) => ReturnType<Family['stateOf']> {
  let backlog = 0;
  return (stream, progressed) => {
    const before = backlog;
    backlog = family.backlogOf(stream);
    if (backlog < before) progressed();
    return family.stateOf(stream);
  };
}
