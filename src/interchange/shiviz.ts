// Exports the nodes and their messages as a log that ShiViz opens without further settings.

import { graphOf } from '../analysis/nodes/graphOf.ts';
import { type NodeGraph, pointCode, pointKinds } from '../analysis/nodes/nodeGraph.ts';
import type { TimeRange } from '../model/trace/excerpt.ts';
import type { Trace } from '../model/trace/trace.ts';
import { translateText } from '../text/translate.ts';

/** The clocks count only the events in the log, as ShiViz demands, and keep their order. O(points × nodes). */
export function* exportShiviz(trace: Trace, { fromNs, toNs }: TimeRange): Generator<string, boolean> {
  let hasEvents = false;
  const graph = graphOf(trace);
  const { count, node, kind, cause, event } = graph.points;
  const hosts = hostNames(graph);
  const keys = hosts.map((host) => JSON.stringify(host));
  const clocks = hosts.map(() => new Uint32Array(hosts.length));
  const uses = new Uint32Array(count);
  for (let point = 0; point < count; point++) if (cause[point] >= 0) uses[cause[point]]++;
  const saved = new Map<number, Uint32Array>();
  // There, a mark stands for the event that has also received and sent.
  const hasOnlyMarks = trace.header.imported?.format === 'shiviz';
  yield `${String.raw`(?<host>\S*) (?<clock>{.*})\n(?<event>.*)`}\n\n`;
  for (let point = 0; point < count; point++) {
    const [clock, other, timeNs] = [clocks[node[point]], saved.get(cause[point]), trace.events.timeNs.at(event[point])];
    for (let host = 0; other !== undefined && host < clock.length; host++) clock[host] = Math.max(clock[host], other[host]);
    if (other !== undefined && --uses[cause[point]] === 0) saved.delete(cause[point]);
    // Both ends of every edge are events, so that each clock follows from the log.
    const isEvent = hasOnlyMarks ? kind[point] === pointCode.mark : kind[point] <= pointCode.end || cause[point] >= 0 || uses[point] > 0;
    if (isEvent && timeNs >= fromNs && timeNs <= toNs) {
      hasEvents = true;
      clock[node[point]]++;
      const entries = keys.flatMap((key, host) => (clock[host] === 0 ? [] : `${key}:${clock[host]}`));
      yield `${hosts[node[point]]} {${entries.join(', ')}}\n${textOf(graph, point).replaceAll(/[\r\n]+/g, ' ')}\n`;
    }
    if (uses[point] > 0) saved.set(point, clock.slice());
  }
  return hasEvents;
}

/** Unique, and without spaces. */
function hostNames({ nodes }: NodeGraph): readonly string[] {
  const taken = new Set<string>();
  for (const { name } of nodes) {
    let host = name.replaceAll(/\s+/g, '_') || '_';
    while (taken.has(host)) host += '_';
    taken.add(host);
  }
  return [...taken];
}

function textOf({ points, messages, names, nodes, states, texts, deliveries }: NodeGraph, point: number): string {
  const [kind, detail] = [pointKinds[points.kind[point]], points.detail[point]];
  if (kind === 'send' || kind === 'receive') {
    const peer = nodes[(kind === 'send' ? messages.to : messages.from)[detail]]?.name ?? '?';
    return `${kind} ${names[messages.name[detail]]?.text || 'message'} ${kind === 'send' ? 'to' : 'from'} ${peer}${deliveries.has(detail) ? ' (presumed)' : ''}`;
  }
  if (kind === 'state') return `state ${JSON.stringify(states[detail] ?? 'unknown')}`;
  const origin = points.cause[point] < 0 ? '' : ` from ${nodes[points.node[points.cause[point]]].name}`;
  if (points.kind[point] > pointCode.exit) return `${kind === 'link' ? 'indirect' : kind}${origin}`;
  const text = kind === 'partition' ? '' : (texts[detail] ?? '');
  return `${kind === 'mark' ? '' : kind} ${typeof text === 'string' ? text : translateText(text)}`.trim() + origin;
}
