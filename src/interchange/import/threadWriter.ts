// Writes the records of one imported thread.

import { markCode, spanCode, transportCode } from '../../model/codes.ts';
import type { ThreadHeader } from '../../model/contract/threadHeader.ts';
import { observationTypes } from '../../model/facts/observations.ts';
import type { RecordedThread } from '../../model/stored/recordedRun.ts';
import type { Frame } from '../../model/stored/segment.ts';
import { mask, maskStart, maskText } from '../../model/texts/secrets.ts';
import { annotationSteps, maxNameLength } from '../../model/trace/nodes.ts';
import { maxFixedRecordBytes, RecordWriter } from '../../model/wire/recordWriter.ts';
import { importLimits } from './importError.ts';

/** What a reader makes of a file. */
export interface Imported {
  readonly threads: readonly RecordedThread[];
  readonly notes: readonly string[];
  /** Wall-clock time of time 0; undefined if the file has none. */
  readonly startedMs?: number;
}

export interface SpanEnd {
  /** Code in activityOutcomes. */
  readonly outcome: number;
  /** The parts of a list are masked one by one, because a mask can reach to the end of its text. */
  readonly detail: string | readonly string[];
  readonly traceId: string;
}

const frameBytes = 1 << 15;
/** Enough for what one method writes, also if each character is escaped. */
const reserveBytes = 16 * importLimits.textLength + 8 * maxFixedRecordBytes;
/** Further messages of a thread share one name. */
const maxNames = 500;
/** Masking is too slow for every line of a long log. */
const mayHaveSecret = /:\/\/|pass|pwd|token|secret|key|auth|cookie|credential|bearer/i;
const endpoint = 1;
const none: readonly number[] = [];

function storedDetail(detail: SpanEnd['detail']): string {
  return typeof detail === 'string' ? storedText(detail) : detail.map(storedText).join(', ').slice(0, importLimits.textLength);
}

/** A value that follows the letter of its option, as in `mysql -psecret`, has no name that would show it to be a secret. */
const attachedValue = /(\s-[a-z])(?:"[^"]*"|'[^']*'|\S)+/g;

function storedText(text: string): string {
  const short = text.length > importLimits.textLength ? `${maskStart(text, importLimits.textLength - 1)}…` : text;
  const masked = mayHaveSecret.test(short) ? maskText(short) : short;
  return masked.replaceAll(attachedValue, `$1${mask}`).slice(0, importLimits.textLength);
}

/** Times must not decrease from call to call. */
export class ThreadWriter {
  readonly #writer = new RecordWriter();
  readonly #frames: Frame[] = [];
  readonly #nameIds = new Map<string, number>();

  /** `node`: its name in the Messages view. */
  constructor(identity: Pick<ThreadHeader, 'runId' | 'pid' | 'threadId' | 'name' | 'startNs'>, node: string) {
    const writer = this.#writer;
    writer.output.writeInto(new Uint8Array(frameBytes + reserveBytes), 'none');
    writer.output.beginFrame(0, frameBytes);
    writer.thread(JSON.stringify({ ...identity, name: storedText(identity.name) }));
    const step = annotationSteps.indexOf('name') + 1;
    writer.observation(identity.startNs, observationTypes.annotation.code, 0, [step, storedText(node), 1]);
    // Ends the top-level code, which every thread starts with.
    writer.turnEnd(identity.startNs);
    writer.endpoint(transportCode.imported, '');
  }

  mark(timeNs: number, text: string): void {
    this.#withRoom().mark(timeNs, markCode['performance.mark'], storedText(text));
  }

  /** `id`: unique in the trace. */
  send(timeNs: number, id: number, name: string): void {
    const nameId = this.#nameId(name);
    this.#withRoom().send(timeNs, endpoint, id, none);
    this.#writer.observation(timeNs, observationTypes.messageName.code, 0, [nameId]);
  }

  receive(timeNs: number, id: number): void {
    this.#withRoom().receive(timeNs, endpoint, id, none);
  }

  startSpan(timeNs: number, id: number, name: string): void {
    this.#withRoom().activityStart(timeNs, id, spanCode.imported, storedText(name));
  }

  endSpan(timeNs: number, id: number, name: string, { outcome, detail, traceId }: SpanEnd): void {
    if (traceId !== '') this.#withRoom().traceId(id, traceId);
    this.#withRoom().activityEnd(timeNs, id, spanCode.imported, storedText(name), 0, outcome, storedDetail(detail), 0);
  }

  finish(endNs: number): RecordedThread {
    this.#withRoom().end(endNs, 0, 0);
    this.#flush();
    return { frames: this.#frames, cutBytes: 0, endNs };
  }

  #nameId(given: string): number {
    const name = this.#nameIds.has(given) || (this.#nameIds.size < maxNames && given !== '') ? given : 'message';
    if (!this.#nameIds.has(name)) {
      const text = storedText(name);
      this.#withRoom().string(text.length > maxNameLength ? `${text.slice(0, maxNameLength - 1)}…` : text);
      this.#nameIds.set(name, this.#nameIds.size + 1);
    }
    return this.#nameIds.get(name)!;
  }

  #withRoom(): RecordWriter {
    if (this.#writer.output.length > frameBytes) this.#flush();
    return this.#writer;
  }

  #flush(): void {
    const { output } = this.#writer;
    this.#frames.push({ records: output.count, payload: output.payload.slice() });
    output.beginFrame(0, frameBytes);
  }
}
