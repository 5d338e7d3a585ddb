// A simulated run with messages between threads: the records of each thread, and the pairs that matching should find.

import { codeOf, type HttpMark, httpMarks, type Transport, transports } from '../../../../src/model/vocabulary.ts';
import type { Sequel } from '../../../../src/model/wire/responses.ts';
import type { MatchedMessage, MessageOperationKind, ThreadMessages } from '../../../../src/replay/matching/messageOperations.ts';
import { MessageOperationsBuilder } from '../../../../src/replay/matching/messageOperationsBuilder.ts';

export interface RecordPosition {
  readonly thread: number;
  readonly row: number;
}

type Step = (builder: MessageOperationsBuilder, timeNs: number) => void;

/** Threads `0 … n − 1`. They belong to one process, unless `processes` contains the pid of each thread. */
export class SimulatedRun {
  readonly #steps: { readonly timeNs: number; readonly run: Step }[][];
  readonly #endpoints: number[];
  readonly #rows: number[];
  readonly #processes: readonly number[];
  readonly #expectedPairs: string[] = [];
  timeNs = 0;

  constructor(threads: number, processes: readonly number[] = []) {
    this.#steps = Array.from({ length: threads }, () => []);
    this.#endpoints = Array.from({ length: threads }, () => 0);
    this.#rows = Array.from({ length: threads }, () => 0);
    this.#processes = processes;
  }

  endpoint(thread: number, transport: Transport, key: string): number {
    this.#addStep(thread, (builder, timeNs) => builder.endpoint(timeNs, codeOf(transports, transport), key));
    return ++this.#endpoints[thread];
  }

  close(thread: number, endpoint: number): void {
    this.#addStep(thread, (builder, timeNs) => builder.endpointClosed(timeNs, endpoint));
  }

  http(thread: number, endpoint: number, mark: HttpMark, offset: number, name: string, sequel: Sequel = 'http'): void {
    this.#addStep(thread, (builder) => builder.http(endpoint, codeOf(httpMarks, mark), { offset, name, status: 0, sequel }));
  }

  record(
    kind: MessageOperationKind,
    thread: number,
    endpoint: number,
    start = 0,
    bytes = 0,
    moved: readonly number[] = [],
  ): RecordPosition {
    this.#addStep(thread, (builder, timeNs) => builder.add(kind, timeNs, 0, endpoint, start, bytes, moved));
    return { thread, row: this.#rows[thread]++ };
  }

  /** Adds an expected pair: `to` received the message that `from` sent. */
  expectPair(from: RecordPosition, to: RecordPosition): void {
    this.#expectedPairs.push(pairText(from.thread, from.row, to.thread, to.row));
  }

  /** The records of all threads. `kept[i]` is the share of the records of thread `i` that is not lost; the default is 1. */
  threads(kept: readonly number[] = []): readonly ThreadMessages[] {
    return this.#steps.map((steps, threadId) => {
      const share = kept[threadId] ?? 1;
      const rest = steps.slice(0, Math.floor(steps.length * share));
      const builder = new MessageOperationsBuilder();
      for (const { run, timeNs } of rest) run(builder, timeNs);
      const process = this.#processes[threadId] ?? 0;
      return builder.finish({
        pid: process,
        process,
        threadId,
        complete: share >= 1,
        clockErrorNs: 0,
        endedNs: share >= 1 ? this.timeNs : (rest.at(-1)?.timeNs ?? 0),
      });
    });
  }

  /** The expected pairs whose two records are both in `threads`. */
  expectedPairs(threads: readonly ThreadMessages[]): readonly string[] {
    const isKept = (thread: string, row: string): boolean => Number(row) < threads[Number(thread)].operations.length;
    return this.#expectedPairs.filter((pair) => {
      const [sendThread = '', sendRow = '', receiveThread = '', receiveRow = ''] = pair.split(' ');
      return isKept(sendThread, sendRow) && isKept(receiveThread, receiveRow);
    });
  }

  #addStep(thread: number, run: Step): void {
    this.#steps[thread].push({ timeNs: this.timeNs++, run });
  }
}

function pairText(sendThread: number, sendRow: number, receiveThread: number, receiveRow: number): string {
  return `${sendThread} ${sendRow} ${receiveThread} ${receiveRow}`;
}

export function pairsOf(messages: readonly MatchedMessage[]): readonly string[] {
  return messages
    .filter(({ sendRow, receiveRow }) => sendRow >= 0 && receiveRow >= 0)
    .map(({ sendThread, sendRow, receiveThread, receiveRow }) => pairText(sendThread, sendRow, receiveThread, receiveRow));
}

/** The number of messages for each send and write of these threads, by `thread row`. */
export function messagesBySend(threads: readonly ThreadMessages[], messages: readonly MatchedMessage[]): ReadonlyMap<string, number> {
  const counts = new Map<string, number>();
  for (const [thread, { operations }] of threads.entries()) {
    for (let row = 0; row < operations.length; row++)
      if (operations.kind[row] === 0 || operations.kind[row] === 2) counts.set(`${thread} ${row}`, 0);
  }
  for (const { sendThread, sendRow } of messages) {
    if (sendRow >= 0) counts.set(`${sendThread} ${sendRow}`, (counts.get(`${sendThread} ${sendRow}`) ?? Number.NaN) + 1);
  }
  return counts;
}

/** A source of random decisions: each number selects one of the possible steps. */
export class Choices {
  readonly #numbers: readonly number[];
  #next = 0;

  constructor(numbers: readonly number[]) {
    this.#numbers = numbers;
  }

  get hasMore(): boolean {
    return this.#next < this.#numbers.length;
  }

  /** A number from 0 to `below − 1`. */
  below(below: number): number {
    return below < 1 ? 0 : (this.#numbers[this.#next++] ?? 0) % below;
  }

  of<Item>(items: readonly Item[]): Item {
    return items[this.below(items.length)];
  }
}
