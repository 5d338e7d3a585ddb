// Finds the commands of services among the messages, and the traffic with a broker that only accompanies its publications.

import { countBefore } from '../../model/columns/binarySearch.ts';
import { entryOf } from '../../model/entryOf.ts';
import { messageBases } from '../../model/kinds/linkKinds.ts';
import type { MessageIndex } from '../../model/trace/indexes.ts';
import { threadOfEvent } from '../../model/trace/threadEvents.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { findBrokerAddresses } from './brokerAddresses.ts';

export interface ServiceMessages {
  /** The name of the command that a message carries or answers. Several in one write or read are joined: `SET + GET`. */
  readonly commands: ReadonlyMap<MessageIndex, string>;
  /** Whether its other end is a broker through which the nodes send to each other. */
  readonly isWithBroker: (row: MessageIndex) => boolean;
}

/** A command starts right before its write, and ends right after the read of its answer. O((messages + commands) log messages). */
export function findServiceMessages(trace: Trace): ServiceMessages {
  const { messages, spans, events, strings, commands: all = [] } = trace;
  const { count, send, receive, peer, basis } = messages;
  const services = new Set(all.map((command) => command.peer).filter((address) => address !== 0));
  const brokers = new Set(findBrokerAddresses(trace));
  const commands = new Map<MessageIndex, Set<string>>();
  /** By thread and service. */
  const [writes, reads] = [new Map<string, MessageIndex[]>(), new Map<string, MessageIndex[]>()];
  const sides = [
    [send, writes],
    [receive, reads],
  ] as const;
  for (let row = 0; row < count; row++) {
    if (!services.has(peer[row])) continue;
    if (messageBases[basis[row]] === 'key') brokers.add(peer[row]);
    for (const [ends, rows] of sides)
      if (ends[row] >= 0) entryOf(rows, `${threadOfEvent(trace, ends[row])} ${peer[row]}`, () => []).push(row);
  }
  for (const [ends, rows] of sides) for (const own of rows.values()) own.sort((a, b) => ends[a] - ends[b]);
  const isHalf = (row: MessageIndex): boolean => send[row] < 0 || receive[row] < 0;
  for (const { span, peer: address, isAnswered } of all) {
    const key = `${spans.thread[span]} ${address}`;
    const [written, read] = [writes.get(key) ?? [], isAnswered ? (reads.get(key) ?? []) : []];
    const [startNs, endNs] = [spans.startNs.at(span), spans.endNs.at(span)];
    const request = written[countBefore(written.length, (at) => events.timeNs.at(send[written[at]]) < startNs)];
    const answer = read[countBefore(read.length, (at) => events.timeNs.at(receive[read[at]]) <= endNs) - 1];
    const isDuring = (event: number): boolean => events.timeNs.at(event) >= startNs && !(events.timeNs.at(event) > endNs);
    for (const [row, ends] of [
      [request, send],
      [answer, receive],
    ] as const)
      if (row !== undefined && isHalf(row) && isDuring(ends[row])) entryOf(commands, row, () => new Set()).add(strings[spans.name[span]]);
  }
  const joined = new Map(
    Array.from(commands, ([row, [first, second, third]]) => [row, [first, second, third && '…'].filter(Boolean).join(' + ')]),
  );
  return { commands: joined, isWithBroker: (row) => brokers.has(peer[row]) && isHalf(row) };
}
