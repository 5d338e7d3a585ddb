// Writes the messages of errors, as far as code has them as literals or the program has printed them.
//
// Finding all literals takes some hundred milliseconds, for which no request may wait. So the index is built in short portions between the
// program's callbacks, and only while a message has an omission. A message is written as soon as possible, in case the process is killed,
// and again when more of it is known. A reader takes the last text.

import { dirname } from 'node:path';
import { maskMessage, maskStart } from '../../../model/texts/secrets.ts';
import { type ErrorMessage, maskedTextOf, maxTextLength } from '../../base/describeError.ts';
import { keepingLastMatch } from '../../base/lastMatch.ts';
import { printedLengthOf } from '../../base/printedTexts.ts';
import { hasRoom } from '../../base/refusals.ts';
import { shared, type Tracer } from '../../sources/feature.ts';
import { programSourceOf, readUnobserved } from '../messages/names/naming.ts';
import type { ProgramSource } from '../messages/names/programSource.ts';
import { keepLiterals, omission } from './literals/keepLiterals.ts';
import { LiteralIndex } from './literals/literalIndex.ts';

/** The message of an error or of one of its causes. */
export interface HeldMessage extends ErrorMessage {
  /** The scripts on its stack. */
  readonly scripts: readonly string[];
}

interface Draft {
  readonly error: number;
  readonly depth: number;
  readonly message: HeldMessage;
  /** The last text in the trace. */
  written: string | undefined;
}

/** Scanning this much takes a few milliseconds. */
const portionLength = 200_000;
const draftsOfPortion = 32;
/** Further messages keep their first text. */
const maxDrafts = 2000;

export const messageWriterOf: (tracer: Tracer) => MessageWriter = shared((tracer) => new MessageWriter(tracer));

export class MessageWriter {
  readonly #tracer: Tracer;
  /** The messages of which more may become known. */
  readonly #drafts = new Set<Draft>();
  /** Undefined until the first failure. */
  #index: LiteralIndex | undefined;
  /** Undefined if the run records no messages. A search of all orders needs none, and can't reuse a process that has built the index. */
  readonly #source: ProgramSource | undefined;

  constructor(tracer: Tracer) {
    this.#tracer = tracer;
    const { recordsOutput, tracksAccesses } = tracer.contract;
    this.#source = recordsOutput && !tracksAccesses ? programSourceOf(tracer) : undefined;
  }

  /** `messages`: those of an error and of its causes. */
  write(error: number, messages: readonly HeldMessage[]): void {
    if (this.#source === undefined) return;
    const { recorder, contract } = this.#tracer;
    for (const [depth, message] of messages.entries()) {
      const draft = { error, depth, message, written: undefined };
      this.#index?.addStack(message.scripts);
      if (this.#index !== undefined) this.#improve(draft);
      if (!isWhole(draft) && hasRoom(this.#drafts, maxDrafts, 'details')) this.#drafts.add(draft);
    }
    // The scheduler of a search decides when time passes, so nothing waits there.
    if (contract.scheduler !== undefined) this.finish();
    else if (this.#drafts.size > 0) recorder.requestFlush(this.#index === undefined);
  }

  /** For `--variables`, which records a whole message like any other value. */
  writeAsValue(error: number, messages: readonly ErrorMessage[]): void {
    keepingLastMatch(() => {
      for (const [depth, message] of messages.entries())
        this.#tracer.recorder.observe('errorMessage', 0, { error, depth, text: maskedTextOf(message), isValue: true });
    });
  }

  /** The text for a record that can't be written again. While the thread goes on, it has only what one more portion of the index finds. */
  reduceNow(message: HeldMessage, isThreadEnding: boolean): string {
    let text = omission;
    let mayImprove = this.#source !== undefined;
    while (mayImprove) {
      const { isComplete } = this.#scan(portionLength, [message]);
      keepingLastMatch(() => {
        text = this.#reduce(message);
      });
      mayImprove = isThreadEnding && !isComplete && text.includes(omission);
    }
    return text;
  }

  /** Does one portion of the work. @returns whether more is left */
  advance(): boolean {
    if (this.#drafts.size === 0) return false;
    const unscanned = this.#index === undefined ? Array.from(this.#drafts, ({ message }) => message) : [];
    const { isComplete } = this.#scan(portionLength, unscanned);
    for (const draft of [...this.#drafts].slice(0, draftsOfPortion)) {
      this.#improve(draft);
      this.#drafts.delete(draft);
      // It waits behind the others for its next turn.
      if (!isComplete && !isWhole(draft)) this.#drafts.add(draft);
    }
    return this.#drafts.size > 0;
  }

  /** Does all the work, because the thread may end. */
  finish(): void {
    while (this.advance());
  }

  #improve(draft: Draft): void {
    keepingLastMatch(() => {
      const text = this.#reduce(draft.message);
      if (text === draft.written) return;
      draft.written = text;
      this.#tracer.recorder.observe('errorMessage', 0, { error: draft.error, depth: draft.depth, text, isValue: false });
    });
  }

  /** Secrets are masked first, as they are in the output, and again because a literal can be one. */
  #reduce({ text, fields }: HeldMessage): string {
    const masked = maskStart(text, 2 * maxTextLength);
    const reduced = keepLiterals(masked, this.#index!, { fields, printedLength: printedLengthOf(masked) });
    return maskMessage(reduced).slice(0, maxTextLength);
  }

  #scan(length: number, newMessages: readonly HeldMessage[]): LiteralIndex {
    const tracer = this.#tracer;
    const scan = (): void => {
      this.#index ??= new LiteralIndex(this.#source!, dirname(tracer.contract.preload));
      for (const { scripts } of newMessages) this.#index.addStack(scripts);
      this.#index.advance(length);
    };
    readUnobserved(() => keepingLastMatch(scan), tracer);
    return this.#index!;
  }
}

function isWhole({ written }: Draft): boolean {
  return written !== undefined && !written.includes(omission);
}
