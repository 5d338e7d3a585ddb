// Matching on the internal ports of Node between threads: messages of `postMessageToThread`, and the standard streams of workers.

import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { encodePeerThread, encodeStdio, nodeInternal, noListener } from '../../../../src/model/wire/nodePorts.ts';
import { matchMessages } from '../../../../src/replay/matching/matchMessages.ts';
import { Choices, pairsOf, type RecordPosition, SimulatedRun } from './simulatedRun.ts';

const threads = 4;

interface PendingMessage {
  readonly origin: RecordPosition;
  readonly from: number;
  /** The target thread, 0 for the main thread; null for an internal message of Node. */
  readonly to: number | null;
}

/** Simulates messages between the main thread and its workers. Some receivers have no listener. */
function runThreadMessages(choices: Choices): SimulatedRun {
  const run = new SimulatedRun(threads);
  const workers = [1, 2, 3].map((thread) => ({
    thread,
    own: run.endpoint(thread, 'workerMessage', `${thread}mc`),
    main: run.endpoint(0, 'workerMessage', `${thread}mp`),
    up: [] as PendingMessage[],
    down: [] as PendingMessage[],
  }));
  const workerOf = (thread: number) => workers[thread - 1];
  const deliver = (thread: number, endpoint: number, message: PendingMessage): void => {
    const listens = choices.below(4) > 0;
    const place = run.record('receive', thread, endpoint, 0, listens ? 0 : noListener);
    if (listens) run.expectPair(message.origin, place);
  };
  const sendDown = (from: number, to: number, origin?: RecordPosition): void => {
    const place = run.record('send', 0, workerOf(to).main, 0, encodePeerThread(from));
    workerOf(to).down.push({ origin: origin ?? place, from, to });
  };
  const steps = [
    () => {
      const worker = choices.of(workers);
      // `null`: an internal message of Node. 9: a thread that does not exist.
      const to = [null, 0, 1, 2, 3, 9][choices.below(6)];
      const origin = run.record('send', worker.thread, worker.own, 0, to === null ? nodeInternal : encodePeerThread(to));
      worker.up.push({ origin, from: worker.thread, to });
    },
    () => sendDown(0, 1 + choices.below(3)),
    () => {
      const worker = choices.of(workers);
      const message = worker.up.shift();
      if (message === undefined) return;
      if (message.to === 0) return deliver(0, worker.main, message);
      run.record('receive', 0, worker.main);
      if (message.to !== null && message.to < threads) sendDown(message.from, message.to, message.origin);
    },
    () => {
      const worker = choices.of(workers);
      const message = worker.down.shift();
      if (message !== undefined) deliver(worker.thread, worker.own, message);
    },
  ];
  while (choices.hasMore) choices.of(steps)();
  return run;
}

const manyChoices = fc.array(fc.nat(1000), { maxLength: 300, size: 'max' });

describe('matchMessages, on postMessageToThread', () => {
  it('property: matches every received message with its sender', async () => {
    await fc.assert(
      fc.property(manyChoices, (numbers) => {
        const run = runThreadMessages(new Choices(numbers));
        const records = run.threads();
        expect(pairsOf(matchMessages(records)).toSorted()).toEqual(run.expectedPairs(records).toSorted());
      }),
      { numRuns: 300 },
    );
  });

  it('property: matches no wrong pair when the last records of threads are lost', async () => {
    await fc.assert(
      fc.property(manyChoices, fc.array(fc.double({ min: 0, max: 1, noNaN: true }), { minLength: 4, maxLength: 4 }), (numbers, kept) => {
        const run = runThreadMessages(new Choices(numbers));
        const records = run.threads(kept);
        const expectedPairs = new Set(run.expectedPairs(records));
        expect(pairsOf(matchMessages(records)).filter((pair) => !expectedPairs.has(pair))).toEqual([]);
      }),
      { numRuns: 300 },
    );
  });
});

describe('matchMessages, on the standard streams of a worker', () => {
  it('names the stream and the bytes of each write, and omits internal messages of Node', () => {
    const run = new SimulatedRun(2);
    const [parent, worker] = [run.endpoint(0, 'workerStdio', '1p'), run.endpoint(1, 'workerStdio', '1c')];
    for (const code of [nodeInternal, encodeStdio('stdout', 7), nodeInternal, encodeStdio('stderr', 0)]) {
      run.record('send', 1, worker, 0, code);
      run.record('receive', 0, parent);
    }
    run.record('send', 0, parent, 0, encodeStdio('stdin', 3));
    run.record('send', 0, parent);
    const messages = matchMessages(run.threads());
    expect(messages.map(({ name, bytes, sendThread, sendRow, receiveRow }) => [name, bytes, sendThread, sendRow, receiveRow])).toEqual([
      ['stdout', 7, 1, 1, 1],
      ['stderr', 0, 1, 3, 3],
      ['stdin', 3, 0, 4, -1],
    ]);
  });
});
