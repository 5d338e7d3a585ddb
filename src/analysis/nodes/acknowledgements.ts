// Finds the names whose messages only acknowledge a request, such as the `200` without a body that follows each heartbeat.
//
// An empty answer can still mean something, and then its name is no acknowledgement:
//
//     200, 409 for POST /vote     the request has another answer too, so the status is the vote
//     OK {}, OK {granted: true}   some answers have content; gRPC leaves out a field that is false
//     200, and then "leader"      the receiver changes its state upon it
//     200 ✕                       a fault of a simulation has hit it
//
// A reply with content is never one. Its name does not say whether it agrees: a yes and a no of JSON-RPC are both `result`.

import { nameOrigins } from '../../model/kinds/nameOrigins.ts';
import type { MessageIndex } from '../../model/trace/indexes.ts';
import { threadOfEvent } from '../../model/trace/threadEvents.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { requestNameIn } from '../../model/wire/responses.ts';
import { observationsOf } from '../observations.ts';
import { type NodeGraph, pointCode } from './nodeGraph.ts';

/** Returns indexes in `names`. O(points + messages). */
export function findAcknowledgements(trace: Trace, graph: NodeGraph): readonly number[] {
  const isEmpty = findEmptyAnswers(trace);
  if (isEmpty === null) return [];

  const { messages, names } = graph;
  const telling = findNamesBeforeChanges(graph);
  for (const fault of graph.simulation?.faults ?? []) for (const message of fault.messages) telling.add(messages.name[message]);
  const used = new Set<number>();
  for (let message = 0; message < messages.count; message++) {
    const name = messages.name[message];
    const row = messages.row[message];
    if (!names[name].isReply) continue;
    used.add(name);
    if (row < 0 || !isEmpty(row)) telling.add(name);
  }

  const answersByRequest = Map.groupBy(used, (name) => requestNameIn(names[name].text));
  return [...answersByRequest.values()].flatMap(([name, ...others]) => (others.length > 0 || telling.has(name) ? [] : name));
}

/** The function says whether a message is a success without content. Null if the trace has none. */
function findEmptyAnswers(trace: Trace): ((row: MessageIndex) => boolean) | null {
  const { messages, events, tasks } = trace;
  const sends = new Set(observationsOf(trace, 'emptyAnswer').map(({ task, sentNs }) => `${tasks.thread[task]} ${sentNs}`));
  if (sends.size === 0) return null;
  return (row) => {
    const send = messages.send[row];
    const status = messages.status[row];
    const isPlainSuccess = status >= 200 && status < 300 && nameOrigins[messages.origin[row]] === 'protocol';
    if (!isPlainSuccess || send < 0) return false;
    // A record and a field round the same time in their own ways.
    return [0, 1, -1].some((errorNs) => sends.has(`${threadOfEvent(trace, send)} ${events.timeNs.at(send) + errorNs}`));
  };
}

/** Those of the messages after which the next thing that their receiver does is to change its state. */
function findNamesBeforeChanges({ points: { count, node, kind, detail }, messages, names, nodes }: NodeGraph): Set<number> {
  const found = new Set<number>();
  const lastReceived = nodes.map(() => -1);
  for (let point = 0; point < count; point++) {
    const own = node[point];
    const code = kind[point];
    if (code === pointCode.state) found.add(lastReceived[own]);
    if (code > pointCode.receive || names[messages.name[detail[point]]].aside !== undefined) continue;
    lastReceived[own] = code === pointCode.receive ? messages.name[detail[point]] : -1;
  }
  return found;
}
