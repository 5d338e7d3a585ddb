// Follows web streams from their first use, because nothing tells when one is constructed.

import type { ThingStep } from '../../../model/kinds/thingKinds.ts';
import type { EmitterTools } from '../hangs/tools.ts';
import { dataProperty } from '../messages/transferList.ts';
import { getSymbolProperty } from '../../base/patchMethod.ts';
import type { Recorder } from '../../recording/recorder.ts';
import type { CaptureStack } from '../../resources/userStacks.ts';
import { closed, idle, maxWrites, type ReadState, type Thing, type ThingState, type Things } from './history.ts';

// Captured at startup, because the program may replace them.
const { apply } = Reflect;
const { get, set } = WeakMap.prototype;

/** No state of web streams is public. */
export function webStateOf(object: unknown, field: string): unknown {
  return dataProperty(getSymbolProperty(object as object, 'kState'), field);
}

export class WebStreamThings {
  readonly #recorder: Recorder;
  readonly #things: Things;
  readonly #capture: CaptureStack;
  /** Null for a stream that has no records. */
  readonly #byStream = new WeakMap<object, Thing | null>();

  constructor({ recorder, stacks }: EmitterTools, things: Things) {
    this.#recorder = recorder;
    this.#things = things;
    this.#capture = stacks.createCapture(100, 20e6);
  }

  /** For the result of `tee` or `pipeThrough`. */
  created(readable: object): void {
    if (!this.#isRecording || apply(get, this.#byStream, [readable])) return;
    apply(set, this.#byStream, [readable, this.#things.add(readable, 'stream', this.#capture(), readState) ?? null]);
  }

  used(stream: object, step: ThingStep, detail = ''): void {
    if (!this.#isRecording) return;
    let thing: Thing | null | undefined = apply(get, this.#byStream, [stream]);
    if (step === 'write' && (thing === null || (thing && thing.writes >= maxWrites))) return;
    const frames = this.#capture(1);
    if (!thing) {
      thing = this.#things.add(stream, 'stream', frames && [], readState) ?? null;
      apply(set, this.#byStream, [stream, thing]);
    }
    if (thing === null) return;
    if (step === 'write') thing.writes++;
    this.#things.step(thing, step, frames?.[0], detail);
  }

  get #isRecording(): boolean {
    return this.#recorder.hasFullDetail && !this.#recorder.isSuppressed;
  }
}

/** A stream with a reader counts as idle: nothing shows whether that reader is slow or has stopped. */
const readState: ReadState = (stream, { writes }): ThingState => {
  const state = webStateOf(stream, 'state');
  if (state === 'readable') {
    const queue = webStateOf(webStateOf(stream, 'controller'), 'queue') as { readonly length: number };
    return queue.length > 0 && webStateOf(stream, 'reader') === undefined ? { step: 'unread', amount: 0 } : idle;
  }
  if (state !== 'writable' && state !== 'erroring') return closed;
  if (hasRequest(stream, 'inFlightWriteRequest')) return { step: 'writing', amount: 0 };
  const isEnding = hasRequest(stream, 'closeRequest') || hasRequest(stream, 'inFlightCloseRequest');
  return writes > 0 && !isEnding ? { step: 'unended', amount: 0 } : idle;
};

export function hasRequest(writable: object, field: string): boolean {
  return dataProperty(webStateOf(writable, field), 'promise') !== undefined;
}
