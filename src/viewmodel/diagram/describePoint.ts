// Describes a point of a diagram: what happened, what became of it, and the states at its cut.

import { nearestUserCode } from '../../analysis/blocks/nearestUserCode.ts';
import { ownSourceOf } from '../../analysis/causes/ownEnds.ts';
import { endingCallsOf } from '../../analysis/endedByParents.ts';
import { pastOf, type Status, statusesAt } from '../../analysis/nodes/cuts.ts';
import { fateCode, type NodeGraph, pointCode, pointKinds } from '../../analysis/nodes/nodeGraph.ts';
import { sourceOfSpelled } from '../../analysis/nodes/parseState.ts';
import { type Arrangement, describePartition, textOfPoint } from '../../layout/diagram/arrange.ts';
import { shownCode } from '../../layout/diagram/choosePoints.ts';
import { isEvent } from '../../layout/diagram/drawnClocks.ts';
import { orderOf } from '../../layout/diagram/orderOf.ts';
import type { TraceIndex } from '../../layout/traceIndex.ts';
import { messageBases } from '../../model/kinds/linkKinds.ts';
import { sourceLocation } from '../../model/trace/sourceLocation.ts';
import { boundOf, hasRealTimes } from '../../model/trace/timeBounds.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { DiagramFocus, DiagramNotes } from '../../protocol/diagramFocus.ts';
import { formatCount, formatDuration } from '../../text/format.ts';
import { t, translateText } from '../../text/translate.ts';
import { sourceOfReceive } from '../detail/describeMessage.ts';
import { variableMessages } from './variableMessages.ts';

const maxFields = 8;
const maxListed = 4;
const maxMilestones = 40;

/** `points`: the selected one, and others whose past belongs to the cut. O(points of the graph). */
export function describePoint(index: TraceIndex, arrangement: Arrangement, points: readonly number[]): DiagramFocus {
  const { trace } = index;
  const { graph, x, rowOf, shown } = arrangement;
  const [point] = points;
  const { node, event: events, timeNs, kind } = graph.points;
  const cut = pastOf(graph, points);
  const statuses = statusesAt(graph, cut);
  const before = statusesAt(graph, cut.with(node[point], point - 1))[node[point]];
  const after =
    kind[point] === pointCode.receive
      ? statusesAt(graph, cut.with(node[point], lastEffect(graph, point)))[node[point]]
      : statuses[node[point]];
  const event = events[point];
  const isOfThread = ['down', 'up', 'start', 'end', 'exit'].includes(pointKinds[kind[point]]);
  const call = kind[point] === pointCode.terminate ? endingCallsOf(trace).get(graph.points.detail[point]) : undefined;
  const moment = call ?? { task: trace.events.task[event], timeNs: trace.events.timeNs.at(event) };
  const code = nearestUserCode(trace, moment.task, moment.timeNs);
  const isSend = kind[point] === pointCode.send;
  const spelled = kind[point] === pointCode.state ? sourceOfSpelled(graph.states[graph.points.detail[point]]) : undefined;
  const source = spelled ?? ownSourceOf(trace, event);
  const isReceive = kind[point] === pointCode.receive;
  const row = isReceive ? graph.messages.row[graph.points.detail[point]] : -1;
  const hasNoNearCode = isOfThread || isSend || spelled !== undefined;
  // What a receiver awaits next, or the code that has opened its socket, has not received the message.
  const near = row >= 0 ? sourceOfReceive(index, row) : hasNoNearCode ? null : code.location;
  const { folded, orderedByHidden, ...order } = orderOf(arrangement, point, cut);
  return {
    ...order,
    clockNotes: describeClock(arrangement, point, folded, orderedByHidden),
    event,
    row: rowOf[node[point]],
    x: x[point],
    timeNs: timeNs[point],
    isFolded:
      shown[point] === shownCode.folded ||
      (shown[point] === shownCode.hidden && arrangement.folds.some(({ fromX, toX }) => x[point] > fromX && x[point] < toX)),
    title: titleOf(arrangement, point),
    sentences: [
      ...(order.lamport === undefined ? [] : [t('Its Lamport timestamp is {0}.', formatCount(order.lamport))]),
      ...(isSend && source === 0 && code.name !== '' ? [t('It was sent in {0}. Its line was not recorded.', code.name)] : []),
      ...describeFaults(graph, point),
      ...describeFates(trace, graph, point),
      ...describeBasis(trace, graph, point),
      ...describeChanges(before, after),
    ],
    source: call === undefined ? (sourceLocation(trace, source) ?? near) : near,
    isWiderCut: points.length > 1,
    states: tableOf(arrangement.nodes.map((each) => (kind[cut[each]] === pointCode.end ? 'ended' : statuses[each]))),
    ...(graph.simulation && {
      simulated: {
        messages: variableMessages(trace, graph, graph.simulation, messagesOf(graph, point)),
        isSend,
        isDown: statuses[node[point]] === 'down',
      },
    }),
  };
}

function describeClock(arrangement: Arrangement, point: number, folded: number, orderedByHidden: number): readonly string[] {
  return [
    ...(isEvent(arrangement, point) ? [] : [t('Clocks do not count this step, so it has the clock of the events before it.')]),
    ...(arrangement.graph.hasUnseenSockets
      ? [t('No order is known for the other events, because the messages of an addon are not recorded.')]
      : []),
    ...(folded > 0 ? [t('This vector clock also counts the collapsed events before it: {0}.', formatCount(folded))] : []),
    ...(orderedByHidden > 0
      ? [
          t(
            'Events that hidden messages or connections order with this one, although the clocks do not show it: {0}.',
            formatCount(orderedByHidden),
          ),
        ]
      : []),
  ];
}

function describeFaults({ simulation }: NodeGraph, point: number): readonly string[] {
  return simulation?.faults.flatMap((fault) => (fault.point === point ? translateText(fault.sentence) : [])) ?? [];
}

/** The last change of state that a receive has caused; the receive itself if there is none. */
function lastEffect({ stateTriggers }: NodeGraph, receive: number): number {
  return [...(stateTriggers ?? [])].findLast(([, trigger]) => trigger === receive)?.[0] ?? receive;
}

function messagesOf({ messages }: NodeGraph, point: number): readonly number[] {
  const found: number[] = [];
  for (let message = 0; message < messages.count; message++)
    if (messages.send[message] === point || messages.receive[message] === point) found.push(message);
  return found;
}

function listNodes({ nodes }: NodeGraph, indexes: readonly number[]): string {
  const names = [...new Set(indexes)].map((node) => nodes[node]?.name ?? t('an unknown node'));
  return names.length > maxListed ? t('{0} nodes', formatCount(names.length)) : names.join(', ');
}

function titleOf({ graph, labels, diagram: { names } }: Arrangement, point: number): string {
  const { points, messages, nodes, states } = graph;
  const [who, detail] = [nodes[points.node[point]].name, points.detail[point]];
  const name = (): string => names[messages.name[detail]].text || t('a message');
  switch (pointKinds[points.kind[point]]) {
    case 'send':
      return t(
        '{0} sent {1} to {2}',
        who,
        name(),
        listNodes(
          graph,
          messagesOf(graph, point).map((message) => messages.to[message]),
        ),
      );
    case 'receive':
      return t('{0} received {1} from {2}', who, name(), listNodes(graph, [messages.from[detail]]));
    case 'state':
      return states[detail] === undefined
        ? t('The state of {0} is unknown, because records are missing', who)
        : `${who}: ${labels[detail].text}`;
    case 'down':
      return t('{0} went down', who) + (textOfPoint(graph, point) && `: ${textOfPoint(graph, point)}`);
    case 'up':
      return t('{0} came back', who);
    case 'spawn':
      return t('{0} created {1}', who, nodes[detail]?.name ?? t('a thread or process'));
    case 'terminate':
      return t('{0} terminated {1}', who, listNodes(graph, [nodes.findIndex(({ threads }) => threads.includes(detail))]));
    case 'start':
      return t('{0} started', who);
    case 'end':
    case 'exit':
      return `${t('{0} ended', who)}: ${textOfPoint(graph, point)}`;
    case 'join':
      return t('{0} learned that {1} had ended', who, listNodes(graph, [points.node[points.cause[point]]]));
    case 'partition':
      return describePartition(graph, point);
    default:
      return `${who}: ${textOfPoint(graph, point)}`;
  }
}

/** Without the faults of a simulation, which have their own list. O(points). */
export function milestonesOf(arrangement: Arrangement): DiagramNotes['milestones'] {
  const { count, kind } = arrangement.graph.points;
  const all: number[] = [];
  const injected = new Set(arrangement.graph.simulation?.faults.flatMap(({ point, end }) => [point, end]));
  for (let point = 0; point < count; point++)
    if (kind[point] >= pointCode.mark && kind[point] <= pointCode.partition && arrangement.shown[point] > 0 && !injected.has(point))
      all.push(point);
  const listed = all.length <= maxMilestones ? all : all.filter((point) => kind[point] !== pointCode.mark).slice(0, maxMilestones);
  return listed.map((point) => ({ point, text: titleOf(arrangement, point) }));
}

/** In lower case. O(1), so it has only the first receiver of a broadcast. */
export function searchText(arrangement: Arrangement, point: number): string {
  const [{ points, messages, nodes }, { names }] = [arrangement.graph, arrangement.diagram];
  if (points.kind[point] > pointCode.receive) return titleOf(arrangement, point).toLowerCase();
  const message = points.detail[point];
  const fate = messages.fate[message] === fateCode.lost ? t('not delivered') : '';
  return `${nodes[points.node[point]].name} ${names[messages.name[message]].text} ${fate}`.toLowerCase();
}

function describeFates(trace: Trace, graph: NodeGraph, point: number): readonly string[] {
  const { messages, points } = graph;
  if (points.kind[point] === pointCode.receive) {
    const send = points.cause[point];
    if (send < 0) return [t('Its send was not recorded.')];
    if (!hasRealTimes(trace)) return [];
    const ago = formatDuration(points.timeNs[point] - points.timeNs[send]);
    return [boundOf(trace, points.event[send]) ? t('It was sent at most {0} earlier.', ago) : t('It was sent {0} earlier.', ago)];
  }
  const own = points.kind[point] === pointCode.send ? messagesOf(graph, point) : [];
  const to = (fate: number): readonly number[] =>
    own.filter((message) => messages.fate[message] === fate).map((message) => messages.to[message]);
  const [lost, unknown] = [to(fateCode.lost), to(fateCode.unknown)];
  return [
    ...(lost.length > 0 ? [t('It was not delivered to {0}.', listNodes(graph, lost))] : []),
    ...(unknown.length > 0 ? [t('Its arrival at {0} was not recorded.', listNodes(graph, unknown))] : []),
  ];
}

function describeBasis({ messages, strings }: Trace, graph: NodeGraph, point: number): readonly string[] {
  const row = graph.points.kind[point] <= pointCode.receive ? graph.messages.row[graph.points.detail[point]] : -1;
  if (messageBases[messages.basis[row]] !== 'key') return [];
  return [
    t('The message passed through {0}, which was not traced. Its send and receive were matched by its key.', strings[messages.peer[row]]),
  ];
}

function describeChanges(before: Status, after: Status): readonly string[] {
  if (before === null || after === null || before === 'down' || after === 'down') return [];
  const changed = Object.keys(after).filter((field) => after[field] !== before[field]);
  const changes = changed.map((field) => `${field} ${valueText(before[field])} → ${valueText(after[field])}`);
  return changes.length === 0 ? [] : [t('Its state changed: {0}.', changes.join(', '))];
}

function valueText(value: unknown): string {
  return String(value ?? '') || '–';
}

function tableOf(statuses: readonly (Status | 'ended')[]): DiagramFocus['states'] {
  const fields = [
    ...new Set(statuses.flatMap((status) => (status === null || typeof status === 'string' ? [] : Object.keys(status)))),
  ].slice(0, maxFields);
  const rowOf = (status: Status | 'ended'): readonly string[] | string => {
    if (status === 'ended') return t('ended');
    if (status === null || status === 'down') return status === null ? '' : t('down');
    return fields.map((field) => (Object.hasOwn(status, field) ? valueText(status[field]) : ''));
  };
  return { fields, rows: statuses.map(rowOf) };
}
