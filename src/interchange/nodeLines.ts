// The lines of the NDJSON export about nodes, their states, and the messages that annotations or instances have passed.

import { graphOf } from '../analysis/nodes/graphOf.ts';
import { fateCode, pointCode } from '../analysis/nodes/nodeGraph.ts';
import { constantNamesOf, sourceOfSpelled } from '../analysis/nodes/parseState.ts';
import { parseValues } from '../model/trace/messageLabels.ts';
import type { Trace } from '../model/trace/trace.ts';
import type { NdjsonText } from './ndjsonText.ts';

const reasons = { [fateCode.delivered]: 'none', [fateCode.lost]: 'closed', [fateCode.unknown]: 'inFlight' } as Record<number, string>;

export function* nodeLines(trace: Trace, text: NdjsonText): Generator<string, void> {
  const { nodes, points, messages, names, states, deliveries } = graphOf(trace);
  const eventOf = (point: number): string => text.event(point < 0 ? -1 : points.event[point]);
  const nodeId = (node: number): string => (node < 0 ? 'null' : `"n${node}"`);
  for (const [node, { name, threads }] of nodes.entries())
    yield `{"type":"node","id":${nodeId(node)},"name":${JSON.stringify(name)},"threads":[${threads.map((thread) => text.threadLane(thread))}]}\n`;
  for (let point = 0; point < points.count; point++) {
    if (points.kind[point] !== pointCode.state || points.detail[point] < 0) continue;
    const constants = constantNamesOf(states[points.detail[point]]);
    const named = constants === undefined ? '' : `,"names":${JSON.stringify(constants)}`;
    const spelled = sourceOfSpelled(states[points.detail[point]]) === undefined ? '' : ',"isSpelled":true';
    yield `{"type":"state","node":${nodeId(points.node[point])},"event":${eventOf(point)},"values":${JSON.stringify(states[points.detail[point]])}${named}${spelled}}\n`;
  }
  for (let message = 0; message < messages.count; message++) {
    if (messages.row[message] >= 0) continue;
    const delivery = deliveries.get(message);
    const reason = delivery?.from === null ? 'ambiguous' : messages.send[message] < 0 ? 'lost' : reasons[messages.fate[message]];
    const values = delivery?.values ? `,"values":${JSON.stringify(parseValues(delivery.values))}` : '';
    const ofInstance = delivery === undefined ? '' : `,"isPresumed":true,"way":"${delivery.way}","isReply":${delivery.isReply}${values}`;
    yield `{"type":"message","id":"d${message}","transport":"annotation","send":${eventOf(messages.send[message])}` +
      `,"receive":${eventOf(messages.receive[message])},"bytes":null,"name":${JSON.stringify(names[messages.name[message]].text)}` +
      `,"reason":"${reason}","peer":"","basis":"declared","from":${nodeId(messages.from[message])},"to":${nodeId(messages.to[message])}${ofInstance}}\n`;
  }
}
