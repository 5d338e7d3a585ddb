// Collects the spans, marks and messages of a file with timestamps, in any order, and writes them as threads.

import { activityCode } from '../../model/codes.ts';
import { entryOf } from '../../model/entryOf.ts';
import { checkCount, ImportError, importLimits, leftOut } from './importError.ts';
import { type Imported, type SpanEnd, ThreadWriter } from './threadWriter.ts';

interface TimedRecord {
  readonly timeNs: number;
  readonly write: (writer: ThreadWriter, timeNs: number) => void;
}

export interface DraftThread {
  readonly process: string;
  readonly thread: string;
  readonly steps: TimedRecord[];
}

export interface Moment {
  readonly thread: DraftThread;
  readonly timeNs: number;
}

const unknownEnd: SpanEnd = { outcome: activityCode.unknown, detail: '', traceId: '' };

/** Times may have any origin. Steps with the same time keep the order of the calls, so messages can't form a cycle. */
export class TimedDraft {
  readonly #processes = new Map<string, Map<string, DraftThread>>();
  #threads = 0;
  #events = 0;
  #messages = 0;
  #backwards = 0;

  /** `process`, `thread`: their ids in the file. */
  threadOf(process: string, thread: string): DraftThread {
    const threads = entryOf(this.#processes, process, () => new Map<string, DraftThread>());
    return entryOf(threads, thread, () => {
      checkCount(++this.#threads, importLimits.threads, 'threads or services');
      return { process, thread, steps: [] };
    });
  }

  mark({ thread, timeNs }: Moment, text: string): void {
    checkCount(++this.#events, importLimits.events, 'events');
    thread.steps.push({ timeNs, write: (writer, atNs) => writer.mark(atNs, text) });
  }

  /** `endNs`: NaN if it has no end. */
  span({ thread, timeNs }: Moment, endNs: number, name: string, end: SpanEnd = unknownEnd): void {
    const id = ++this.#events;
    checkCount(id, importLimits.events, 'events');
    thread.steps.push({ timeNs, write: (writer, atNs) => writer.startSpan(atNs, id, name) });
    if (endNs >= timeNs) thread.steps.push({ timeNs: endNs, write: (writer, atNs) => writer.endSpan(atNs, id, name, end) });
  }

  message(send: Moment, receive: Moment, name: string): void {
    if (receive.timeNs < send.timeNs) return void this.#backwards++;
    const id = ++this.#messages;
    checkCount(id, importLimits.events, 'messages');
    send.thread.steps.push({ timeNs: send.timeNs, write: (writer, atNs) => writer.send(atNs, id, name) });
    receive.thread.steps.push({ timeNs: receive.timeNs, write: (writer, atNs) => writer.receive(atNs, id) });
  }

  /** `nameOf`: the name of a process, or of one of its threads. The earliest time becomes 0. @throws ImportError */
  finish(runId: string, nameOf: (process: string, thread?: string) => string): Imported {
    const processes = [...this.#processes.values()].map((own) => [...own.values()].filter(({ steps }) => steps.length > 0));
    const all = processes.flat();
    if (all.length === 0) throw new ImportError('', 'at least one span or event', 'none');
    for (const { steps } of all) steps.sort((a, b) => a.timeNs - b.timeNs);
    const originNs = Math.min(...all.map(({ steps }) => steps[0].timeNs));
    const endNs = Math.max(...all.map(({ steps }) => steps.at(-1)!.timeNs)) - originNs;
    if (!(endNs <= Number.MAX_SAFE_INTEGER)) throw new ImportError('', 'times within 104 days', `${Math.round(endNs / 864e11)} days`);
    const threads = processes.flatMap((own, index) =>
      own.map(({ process, thread, steps }, threadId) => {
        const node = own.length === 1 ? nameOf(process) : `${nameOf(process)}: ${nameOf(process, thread)}`;
        const name = threadId === 0 ? nameOf(process) : nameOf(process, thread);
        const writer = new ThreadWriter({ runId, pid: index + 1, threadId, name, startNs: 0 }, node);
        for (const { timeNs, write } of steps) write(writer, timeNs - originNs);
        return writer.finish(endNs);
      }),
    );
    const notes = leftOut(this.#backwards, 'message', 'that would arrive before the send, as happens if clocks differ');
    return { threads, notes };
  }
}
