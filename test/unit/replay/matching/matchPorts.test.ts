// Matching on message ports: in order, also when ports are transferred to other threads.

import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { matchMessages } from '../../../../src/replay/matching/matchMessages.ts';
import { Choices, messagesBySend, pairsOf, type RecordPosition, SimulatedRun } from './simulatedRun.ts';

interface Message {
  readonly sent: RecordPosition;
  readonly ports: readonly PortEnd[];
}

/** One side of a channel: the thread and endpoint that own it, and its queue. */
interface PortEnd {
  thread: number;
  endpoint: number;
  readonly queue: Message[];
  peer: PortEnd | undefined;
  isInTransit: boolean;
}

/** Simulates workers that create channels, post messages, receive them and transfer ports. */
function runPorts(threads: number, choices: Choices): SimulatedRun {
  const run = new SimulatedRun(threads);
  const ends: PortEnd[] = [];
  const addChannel = (a: readonly [thread: number, endpoint: number], b: readonly [thread: number, endpoint: number]): void => {
    const [one, other] = [a, b].map(
      ([thread, endpoint]): PortEnd => ({ thread, endpoint, queue: [], peer: undefined, isInTransit: false }),
    );
    one.peer = other;
    other.peer = one;
    ends.push(one, other);
  };
  for (let worker = 1; worker < threads; worker++) {
    addChannel([0, run.endpoint(0, 'worker', `${worker}p`)], [worker, run.endpoint(worker, 'worker', `${worker}c`)]);
  }
  let channels = 0;
  const steps = [
    () => {
      const thread = choices.below(threads);
      const key = `${thread}.${++channels}`;
      addChannel([thread, run.endpoint(thread, 'messagePort', `${key}a`)], [thread, run.endpoint(thread, 'messagePort', `${key}b`)]);
    },
    () => post(run, choices.of(ends.filter((end) => !end.isInTransit)), []),
    () => {
      const end = choices.of(ends.filter(({ isInTransit }) => !isInTransit));
      const movable = ends.filter((port) => port.thread === end.thread && !port.isInTransit && port !== end && port !== end.peer);
      if (movable.length === 0) return;
      const first = choices.of(movable);
      const second = choices.of(movable);
      post(run, end, first === second ? [first] : [first, second]);
    },
    () => {
      const ready = ends.filter((end) => !end.isInTransit && end.queue.length > 0);
      if (ready.length > 0) receive(run, choices.of(ready));
    },
  ];
  while (choices.hasMore) choices.of([...steps, steps[3], steps[1]])();
  return run;
}

function post(run: SimulatedRun, end: PortEnd, ports: readonly PortEnd[]): void {
  const sent = run.record(
    'send',
    end.thread,
    end.endpoint,
    0,
    0,
    ports.map(({ endpoint }) => endpoint),
  );
  for (const port of ports) port.isInTransit = true;
  end.peer!.queue.push({ sent, ports });
}

function receive(run: SimulatedRun, end: PortEnd): void {
  const { sent, ports } = end.queue.shift()!;
  for (const port of ports) {
    port.thread = end.thread;
    port.endpoint = run.endpoint(end.thread, 'messagePort', '');
    port.isInTransit = false;
  }
  run.expectPair(
    sent,
    run.record(
      'receive',
      end.thread,
      end.endpoint,
      0,
      0,
      ports.map(({ endpoint }) => endpoint),
    ),
  );
}

const manyChoices = fc.array(fc.nat(1000), { maxLength: 300 });

describe('matchMessages, on message ports', () => {
  it('property: matches every message when ports are transferred between threads', async () => {
    await fc.assert(
      fc.property(fc.integer({ min: 2, max: 4 }), manyChoices, (threads, numbers) => {
        const run = runPorts(threads, new Choices(numbers));
        const records = run.threads();
        expect(pairsOf(matchMessages(records)).toSorted()).toEqual(run.expectedPairs(records).toSorted());
      }),
      { numRuns: 300 },
    );
  });

  it('property: matches no wrong pair, and reports every send, when the last records of threads are lost', async () => {
    await fc.assert(
      fc.property(manyChoices, fc.array(fc.double({ min: 0, max: 1, noNaN: true }), { minLength: 3, maxLength: 3 }), (numbers, kept) => {
        const run = runPorts(3, new Choices(numbers));
        const records = run.threads(kept);
        const messages = matchMessages(records);
        const expectedPairs = new Set(run.expectedPairs(records));
        expect(pairsOf(messages).filter((pair) => !expectedPairs.has(pair))).toEqual([]);
        expect([...messagesBySend(records, messages).values()].filter((count) => count !== 1)).toEqual([]);
        expect(messages.filter(({ sendRow, receiveRow, reason }) => (reason === 'none') !== (sendRow >= 0 && receiveRow >= 0))).toEqual([]);
      }),
      { numRuns: 300 },
    );
  });

  it('separates processes whose threads and channels have the same ids', () => {
    const run = new SimulatedRun(4, [1, 1, 2, 2]);
    for (const [creator, worker] of [
      [0, 1],
      [2, 3],
    ] as const) {
      const parent = run.endpoint(creator, 'worker', '1p');
      const child = run.endpoint(worker, 'worker', '1c');
      run.expectPair(run.record('send', creator, parent), run.record('receive', worker, child));
    }
    const records = run.threads();
    expect(pairsOf(matchMessages(records)).toSorted()).toEqual(run.expectedPairs(records));
  });

  it('follows the ports in the workerData of a worker, without a message for its start', () => {
    const run = new SimulatedRun(2);
    const kept = run.endpoint(0, 'messagePort', '0.1a');
    const given = run.endpoint(0, 'messagePort', '0.1b');
    run.record('send', 0, run.endpoint(0, 'worker', '1sp'), 0, 0, [given]);
    const sent = run.record('send', 0, kept);
    const arrived = run.endpoint(1, 'messagePort', '');
    run.record('receive', 1, run.endpoint(1, 'worker', '1sc'), 0, 0, [arrived]);
    run.expectPair(sent, run.record('receive', 1, arrived));
    const records = run.threads();
    const messages = matchMessages(records);
    expect(pairsOf(messages)).toEqual(run.expectedPairs(records));
    expect(messages).toHaveLength(1);
  });

  it.each([
    [
      'peerNotTraced',
      'the worker was not traced',
      () => {
        const run = new SimulatedRun(1);
        run.record('send', 0, run.endpoint(0, 'worker', '1p'));
        return run.threads();
      },
    ],
    [
      'closed',
      'the other port was closed',
      () => {
        const run = new SimulatedRun(2);
        const child = run.endpoint(1, 'worker', '1c');
        run.record('send', 0, run.endpoint(0, 'worker', '1p'));
        run.close(1, child);
        return run.threads();
      },
    ],
    [
      'inFlight',
      'the run ended first',
      () => {
        const run = new SimulatedRun(2);
        run.endpoint(1, 'worker', '1c');
        run.record('send', 0, run.endpoint(0, 'worker', '1p'));
        return run.threads();
      },
    ],
    [
      'lost',
      'the last records of the receiver are lost',
      () => {
        const run = new SimulatedRun(2);
        const child = run.endpoint(1, 'worker', '1c');
        run.record('send', 0, run.endpoint(0, 'worker', '1p'));
        run.record('receive', 1, child);
        return run.threads([1, 0.5]);
      },
    ],
  ] as const)('reports a message without a receiver as %s when %s', (reason, _when, records) => {
    expect(matchMessages(records()).map((message) => message.reason)).toEqual([reason]);
  });
});
