// Indexes messages by sender and receiver thread, in the order of sending and of receipt.

import { countBefore } from '../../model/columns/binarySearch.ts';
import { IntegerColumn } from '../../model/columns/integerColumn.ts';
import { indexes, orderByTime } from '../../model/columns/orderByTime.ts';
import type { Column, EventIndex, MessageIndex } from '../../model/trace/indexes.ts';
import { threadOfEvent } from '../../model/trace/threadEvents.ts';
import { Times } from '../../model/trace/times.ts';
import type { MessageTable, Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';

/** All messages from one thread to another. A thread is −1 if its endpoint was not traced. */
export interface MessagePair {
  readonly from: number;
  readonly to: number;
  /** Message indexes by send time; empty when `from` is −1. */
  readonly bySend: Uint32Array;
  /** Received messages by receive time; empty if `to` is −1. */
  readonly byReceive: Uint32Array;
}

type MessagesOfEvent = (event: EventIndex) => Uint32Array;

export class MessageLookup {
  /** By message; NaN if unknown. */
  readonly sentNs: Times;
  readonly receivedNs: Times;
  readonly pairs: readonly MessagePair[];
  readonly #messages: MessageTable;
  #byStart: Uint32Array | undefined;
  #bySend: MessagesOfEvent | undefined;
  #byReceive: MessagesOfEvent | undefined;

  /** O(messages log ranges); messages that are not in order of time are sorted. */
  constructor(trace: Trace) {
    const { count, send, receive } = trace.messages;
    this.#messages = trace.messages;
    this.sentNs = timesOf(trace, send);
    this.receivedNs = timesOf(trace, receive);
    const threadOf = (event: EventIndex): number => (event < 0 ? -1 : threadOfEvent(trace, event));
    const members = new Map<number, IntegerColumn>();
    const threads = trace.threads.length + 1;
    for (let message = 0; message < count; message++) {
      const key = (threadOf(send[message]) + 1) * threads + threadOf(receive[message]) + 1;
      const list = members.get(key) ?? new IntegerColumn();
      if (list.length === 0) members.set(key, list);
      list.push(message);
    }
    this.pairs = Array.from(members, ([key, list]) => {
      const from = Math.floor(key / threads) - 1;
      const to = (key % threads) - 1;
      const items = list.take();
      const bySend = from < 0 ? new Uint32Array(0) : orderByTime(this.sentNs, items);
      return { from, to, bySend, byReceive: to < 0 ? new Uint32Array(0) : orderByTime(this.receivedNs, items) };
    });
  }

  /** All messages in the order of {@link startOf}. */
  get byStart(): Uint32Array {
    this.#byStart ??= orderByTime({ at: (message) => this.startOf(message) }, indexes(0, this.#messages.count));
    return this.#byStart;
  }

  /** Messages that an event sent; a broadcast sends several. For reading only. */
  sentBy(event: EventIndex): Uint32Array {
    this.#bySend ??= messagesByEvent(this.#messages.send, this.#messages.count);
    return this.#bySend(event);
  }

  receivedBy(event: EventIndex): Uint32Array {
    this.#byReceive ??= messagesByEvent(this.#messages.receive, this.#messages.count);
    return this.#byReceive(event);
  }

  /** The send time; if unknown, the receive time. */
  startOf(message: MessageIndex): Nanoseconds {
    const sent = this.sentNs.at(message);
    return Number.isNaN(sent) ? this.receivedNs.at(message) : sent;
  }

  /** 0 if an end is unknown, or if the clocks of the threads differ by more. */
  latencyOf(message: MessageIndex): Nanoseconds {
    return Math.max(0, this.receivedNs.at(message) - this.sentNs.at(message)) || 0;
  }

  endOf(message: MessageIndex): Nanoseconds {
    const received = this.receivedNs.at(message);
    return Number.isNaN(received) ? this.sentNs.at(message) : received;
  }
}

function timesOf({ events, messages }: Trace, endpoints: Column<MessageIndex, EventIndex>): Times {
  const times = new Float64Array(messages.count);
  for (let message = 0; message < messages.count; message++)
    times[message] = endpoints[message] < 0 ? Number.NaN : events.timeNs.at(endpoints[message]);
  return Times.of(times);
}

/** O(messages), and O(log messages) for each lookup. */
function messagesByEvent(events: Column<MessageIndex, EventIndex>, count: number): MessagesOfEvent {
  const order = orderByTime({ at: (message) => events[message] }, indexes(0, count));
  const startOf = (event: EventIndex): number => countBefore(count, (at) => events[order[at]] < event);
  return (event) => (event < 0 ? order.subarray(0, 0) : order.subarray(startOf(event), startOf(event + 1)));
}
