// Threads that sleep in Atomics.wait, the notifies that wake them, and the shared memory that both use.

import { describe, expect, it } from 'vitest';
import { slicesOf, waitsOf } from '../../../../src/model/trace/taskHistory.ts';
import { threadOfEvent } from '../../../../src/model/trace/threadEvents.ts';
import type { Trace } from '../../../../src/model/trace/trace.ts';
import { codeOf, eventKinds, transports, unmatchedReasons, waitReasons } from '../../../../src/model/vocabulary.ts';
import type { RecordWriter } from '../../../../src/model/wire/recordWriter.ts';
import { replay, type SegmentInput } from '../../../../src/replay/replay.ts';
import { segmentOf, site, testManifest } from '../../../support/recordStream.ts';
import { checkTrace } from '../../../support/traceInvariants.ts';

const worker = codeOf(transports, 'worker');

function thread(threadId: number, write: (records: RecordWriter) => void): SegmentInput {
  return segmentOf({ threadId, startNs: threadId }, (records) => {
    write(records);
    records.end(1000, 0, 0);
  });
}

/** `from to reason` of each wake-up, by thread. */
function wakesOf(trace: Trace): readonly string[] {
  const threadIn = (event: number): string => (event < 0 ? '?' : String(threadOfEvent(trace, event)));
  return Array.from({ length: trace.messages.count }, (_, row) => row)
    .filter((row) => transports[trace.messages.transport[row]] === 'atomics')
    .map((row) => {
      const { send, receive, reason } = trace.messages;
      return `${threadIn(send[row])} ${threadIn(receive[row])} ${unmatchedReasons[reason[row]]}`;
    });
}

function checked(segments: readonly SegmentInput[]): Trace {
  const trace = replay(testManifest, segments);
  expect(checkTrace(trace)).toEqual([]);
  return trace;
}

describe('replay, for a thread that sleeps in Atomics.wait', () => {
  const sleeping = (write: (records: RecordWriter) => void): SegmentInput =>
    segmentOf({}, (records) => {
      records.sourceFile('/app/app.ts', [site('async function', 'f', 1), site('call', 'Atomics.wait', 2)]);
      records.promise(0);
      records.enter(10, 1);
      records.shared(8, '0.1');
      records.createdAt(2);
      records.sleep(20, 1, 0);
      write(records);
    });

  it('interrupts every task on the stack and resumes them together', () => {
    const trace = checked([
      sleeping((records) => {
        records.awake(50, 1);
        records.exit(60, 2);
        records.end(70, 0, 0);
      }),
    ]);
    const spans = (task: number): string[] => {
      const { slices, waits } = trace;
      const found: string[] = [];
      for (const at of slicesOf(trace, task)) found.push(`ran ${slices.startNs.at(at)}-${slices.endNs.at(at)}`);
      for (const at of waitsOf(trace, task))
        found.push(
          `${waitReasons[waits.reason[at]]} ${waits.startNs.at(at)}-${waits.endNs.at(at)} line ${trace.sources.line[waits.source[at]]}`,
        );
      return found;
    };
    expect(spans(0)).toEqual(['ran 0-20', 'ran 50-70', 'Atomics.wait 20-50 line 0']);
    expect(spans(1)).toEqual(['ran 10-20', 'ran 50-60', 'Atomics.wait 20-50 line 2']);
    const wake = Array.from(trace.events.kind).findIndex((kind) => eventKinds[kind] === 'wake');
    expect(trace.strings[trace.events.name[wake]]).toBe('timed-out');
  });

  it('shows an open wait when the thread is never woken', () => {
    const { waits } = checked([sleeping(() => {})]);
    expect([waits.count, Array.from({ length: waits.count }, (_, wait) => waits.endNs.at(wait))]).toEqual([2, [Number.NaN, Number.NaN]]);
  });

  it('ends the wait at the next record when the end of the sleep is missing', () => {
    const trace = checked([
      sleeping((records) => {
        records.enter(30, 1);
        records.exit(40, 3);
        records.exit(60, 2);
        records.end(70, 0, 0);
      }),
    ]);
    expect(trace.waits.endNs.at(0)).toBe(30);
  });
});

describe('replay, for shared memory', () => {
  /** Creates two buffers of the same size and notifies the start of each, at 100 and 101 ns. */
  const main = (hand: (records: RecordWriter) => void): SegmentInput =>
    thread(0, (records) => {
      records.shared(8, '0.1');
      records.shared(8, '0.2');
      hand(records);
      records.notify(100, 5, 1, 0, 1);
      records.notify(101, 5, 2, 0, 1);
    });
  const sleeper = (threadId: number, receive: (records: RecordWriter) => void): SegmentInput =>
    thread(threadId, (records) => {
      receive(records);
      records.shared(8, '');
      records.sleep(50, 1, 0);
      records.awake(200, 0);
    });

  it('reports wakes as ambiguous when two buffers of the same size cannot be distinguished', () => {
    const trace = checked([main(() => {}), sleeper(1, () => {}), sleeper(2, () => {})]);
    expect(wakesOf(trace)).toEqual(['0 ? ambiguous', '0 ? ambiguous', '? 1 ambiguous', '? 2 ambiguous']);
  });

  it('identifies a buffer by the message that it was received in', () => {
    const trace = checked([
      main((records) => {
        records.endpoint(worker, '1p');
        records.endpoint(worker, '2p');
        records.sharedInMessage([2]);
        records.send(10, 1, 0, []);
        records.sharedInMessage([1]);
        records.send(11, 2, 0, []);
      }),
      ...[1, 2].map((threadId) =>
        sleeper(threadId, (records) => {
          records.endpoint(worker, `${threadId}c`);
          records.receive(20, 1, 0, []);
        }),
      ),
    ]);
    expect(wakesOf(trace)).toEqual(['0 2 none', '0 1 none']);
  });

  it('identifies a buffer by its position in the workerData', () => {
    const trace = checked([
      main((records) => {
        records.workerDataSent(1, [1, 2]);
        records.workerDataSent(2, [1, 2]);
      }),
      ...[1, 2].map((threadId) =>
        thread(threadId, (records) => {
          records.shared(8, '');
          records.shared(8, '');
          records.workerDataReceived([1, 2]);
          records.sleep(50, threadId, 0);
          records.awake(200, 0);
        }),
      ),
    ]);
    expect(wakesOf(trace)).toEqual(['0 1 none', '0 2 none']);
  });

  it('identifies a buffer by elimination when a message was only partly inspected', () => {
    const trace = checked([
      main((records) => {
        records.workerDataSent(1, [1, 0]);
        records.workerDataSent(2, [2]);
      }),
      sleeper(1, () => {}),
      sleeper(2, () => {}),
    ]);
    // The second worker is known to have buffer 2, so the first has buffer 1.
    expect(wakesOf(trace)).toEqual(['0 1 none', '0 2 none']);
  });

  it('reports a wake as lost when the main thread was killed', () => {
    const killed = segmentOf({}, (records) => {
      records.shared(8, '0.1');
      records.notify(100, 5, 1, 0, 1);
    });
    expect(wakesOf(checked([killed, sleeper(1, () => {})]))).toEqual(['? 1 lost']);
  });
});

describe('replay, for a promise of Atomics.waitAsync', () => {
  const run = (timeout: number, settledAt: number): Trace =>
    checked([
      thread(0, (records) => {
        records.shared(8, '0.1');
        records.promise(0);
        records.waitAsync(10, 1, 1, 0, timeout);
        records.workerDataSent(1, [1]);
        records.settle(settledAt, 1);
      }),
      thread(1, (records) => {
        records.shared(8, '');
        records.workerDataReceived([1]);
        records.notify(40, 5, 1, 0, 1);
      }),
    ]);

  it('shows the notify as the cause of the settled promise', () => {
    const trace = run(-1, 60);
    expect(wakesOf(trace)).toEqual(['1 0 none']);
    const settle = Array.from(trace.events.kind).findIndex((kind) => eventKinds[kind] === 'settle');
    const receive = trace.events.cause[settle];
    expect(eventKinds[trace.events.kind[receive]]).toBe('receive');
    expect(trace.messages.receive[0]).toBe(receive);
  });

  it('reports the notify as lost when the promise settled after its timeout', () => {
    expect(wakesOf(run(45, 60))).toEqual(['1 ? lost']);
  });
});
