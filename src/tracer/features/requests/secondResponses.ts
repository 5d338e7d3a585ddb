// Records the code that writes to an HTTP response that has ended, and the code that ended it. Also keeps the code that began a response.

import type { Frame } from '../../loading/stackCorrector.ts';
import { dataProperty } from '../messages/transferList.ts';
import { type RegisterPatch, wrapMethod } from '../../base/patchMethod.ts';
import { failedCalls, OriginalRangeError } from '../../base/stackOverflow.ts';
import { lowerLimit, raiseLimit } from '../../base/stackTraceLimit.ts';
import type { Recorder } from '../../recording/recorder.ts';
import type { CaptureStack, UserStacks } from '../../resources/userStacks.ts';

// Captured at startup, because the program may replace it.
const { apply } = Reflect;
/** How often the budget for stacks is renewed because a first answer had none. */
const maxRenewals = 20;

export interface WatchedAnswers {
  /** Patches `node:http`, which other programs then need not load. At level `watch`, it removes the patches again. */
  onRequest(): void;
  /** The first line that has written a part of the body; 0 if unknown. */
  siteOfWrite(response: object): number;
}

export function watchAnswers(recorder: Recorder, stacks: UserStacks, registerPatch: RegisterPatch): WatchedAnswers {
  const answers = new Answers(recorder, stacks);
  let removers: readonly (() => void)[] = [];
  const toggle = (): void => {
    removers.forEach((remove) => void remove());
    removers = [];
    if (!recorder.hasFullDetail) return;
    const { OutgoingMessage, ServerResponse } = process.getBuiltinModule('node:http');
    removers = [
      patchAnswer(OutgoingMessage.prototype, 'end', answers, registerPatch),
      patchAnswer(OutgoingMessage.prototype, 'write', answers, registerPatch),
      patchAnswer(OutgoingMessage.prototype, 'setHeader', answers, registerPatch),
      patchAnswer(ServerResponse.prototype, 'writeHead', answers, registerPatch),
    ];
  };
  return {
    onRequest: () => void (recorder.hasFullDetail !== removers.length > 0 && toggle()),
    siteOfWrite: (response) => answers.siteOfWrite(response),
  };
}

/** @returns a function that removes the patch, unless the program has replaced it */
function patchAnswer(owner: object, name: string, answers: Answers, registerPatch: RegisterPatch): () => void {
  const original = dataProperty(owner, name);
  const isEnd = name === 'end';
  const isWrite = name === 'write';
  const patch = wrapMethod(owner, name, registerPatch, (method) => {
    return function (this: { readonly finished: boolean } | undefined, data: unknown) {
      try {
        if (isWrite) answers.onWrite(this!);
        else if (isEnd || this?.finished === true) answers.onAnswer(this!, data);
      } catch (error) {
        if (error instanceof OriginalRangeError) failedCalls.count++;
      }
      const limit = raiseLimit();
      try {
        // biome-ignore lint/complexity/noArguments: a rest parameter would be allocated for each call
        return apply(method, this, arguments);
      } finally {
        lowerLimit(limit);
      }
    };
  });
  // `writeHeader` is an alias of `writeHead`. If it were another function, stacks would have its name.
  replaceAll(owner, original, patch);
  return () => replaceAll(owner, patch, original);
}

function replaceAll(owner: object, before: unknown, after: unknown): void {
  Object.keys(owner).forEach((key) => void (dataProperty(owner, key) === before && Reflect.set(owner, key, after)));
}

class Answers {
  readonly #recorder: Recorder;
  readonly #stacks: UserStacks;
  readonly #first = new WeakMap<object, readonly Frame[]>();
  readonly #reported = new WeakSet<object>();
  #captureFirst: CaptureStack;
  readonly #captureSecond: CaptureStack;
  readonly #captureWrite: CaptureStack;
  /** Null if the first write has no known line. */
  readonly #writes = new WeakMap<object, Frame | null>();
  #renewals = 0;

  constructor(recorder: Recorder, stacks: UserStacks) {
    this.#recorder = recorder;
    this.#stacks = stacks;
    this.#captureFirst = stacks.createCapture();
    this.#captureSecond = stacks.createCapture();
    this.#captureWrite = stacks.createCapture();
  }

  onWrite(message: object): void {
    if (!this.#writes.has(message) && dataProperty(message, 'req') !== undefined)
      this.#writes.set(message, this.#captureWrite(1)?.[0] ?? null);
  }

  siteOfWrite(response: object): number {
    return this.#stacks.siteOf(this.#writes.get(response) ?? undefined);
  }

  /** To be called before `end`, and before other methods if the message has ended. */
  onAnswer(message: { readonly finished: boolean }, data: unknown): void {
    if (!message.finished) this.#onFirst(message);
    // Another `end` without data is harmless.
    else if (data && typeof data !== 'function') this.#onSecond(message);
  }

  #onFirst(message: object): void {
    const frames = this.#captureFirst();
    if (frames !== undefined) this.#first.set(message, frames);
  }

  #onSecond(message: object): void {
    const isResponse = dataProperty(message, 'req') !== undefined;
    if (!isResponse || this.#reported.has(message)) return;
    this.#reported.add(message);
    const first = this.#first.get(message) ?? [];
    if (first.length === 0 && this.#renewals++ < maxRenewals) this.#captureFirst = this.#stacks.createCapture();
    const second = this.#captureSecond() ?? [];
    if (second.length === 0) return;
    const depth = shareHelper(first, second) ? 1 : 0;
    const firstSource = this.#stacks.siteOf(first[depth]);
    this.#recorder.observe('secondAnswer', this.#stacks.siteOf(second[depth]), { firstSource });
  }
}

/** Whether both answers go through the same function, such as `sendJson`, so that only its callers differ. */
function shareHelper(a: readonly Frame[], b: readonly Frame[]): boolean {
  if (a.length < 2 || b.length < 2) return false;
  return (
    a[0]!.name !== '' &&
    a[0]!.name === b[0]!.name &&
    a[0]!.script === b[0]!.script &&
    (a[1]!.line !== b[1]!.line || a[1]!.column !== b[1]!.column)
  );
}
