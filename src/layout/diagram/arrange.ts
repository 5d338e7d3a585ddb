// Arranges the graph of a run as a space-time diagram: its rows, positions, bands, folds and partitions.

import { withStateTriggers } from '../../analysis/causes/stateTriggers.ts';
import { checkInvariants } from '../../analysis/nodes/checkInvariants.ts';
import { pastOf } from '../../analysis/nodes/cuts.ts';
import { type FinalSilence, findFinalSilence } from '../../analysis/nodes/finalSilence.ts';
import { graphOf, graphWithOutputOf } from '../../analysis/nodes/graphOf.ts';
import { type Failure, findLastFailure } from '../../analysis/nodes/lastFailure.ts';
import { withFoldedLauncher } from '../../analysis/nodes/launcher.ts';
import { fateCode, type NodeGraph, pointCode } from '../../analysis/nodes/nodeGraph.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { t, translateText } from '../../text/translate.ts';
import { grayHue, hueOfThread } from '../hue.ts';
import { type BandLabel, labelStates } from './bandLabels.ts';
import { chooseNames } from './chooseNames.ts';
import { type Chosen, choosePoints, shownCode } from './choosePoints.ts';
import {
  type Band,
  type Diagram,
  type DiagramName,
  type DiagramOptions,
  type Extent,
  type Fold,
  type Highlight,
  launcherKey,
  type Partition,
  type Silence,
  type Violation,
} from './diagram.ts';
import { placeFaults } from './faultMarks.ts';
import { type Placed, placeInLogicalTime, placeInRealTime } from './placePoints.ts';

export interface Arrangement extends Omit<Placed, 'folds'>, Pick<Chosen, 'shown' | 'nodes' | 'rowOf'> {
  readonly graph: NodeGraph;
  readonly options: DiagramOptions;
  readonly diagram: Diagram;
  readonly labels: readonly BandLabel[];
  /** By row, from left to right. */
  readonly bands: readonly (readonly TimedBand[])[];
  readonly folds: readonly Fold[];
  readonly partitions: readonly Partition[];
}

type TimedBand = Band & BandLabel & { readonly fromNs: number; readonly toNs: number };

const maxHighlights = 300;

/** The diagram of a trace, with the violations of its invariants unless only its start has been read. */
export function arrangeTrace(trace: Trace, options: DiagramOptions, isPartial = false): Arrangement {
  const plain = graphOf(trace);
  const graph = options.showsOutput ? graphWithOutputOf(trace) : plain;
  const { event, kind, node } = plain.points;
  const samePoint = (point: number): number =>
    graph.points.event.findIndex(
      (each, at) => each === event[point] && graph.points.kind[at] === kind[point] && graph.points.node[at] === node[point],
    );
  const violated = isPartial ? [] : [...findLastFailure(trace, plain), ...checkInvariants(trace).filter(({ points }) => points.length > 0)];
  const arranged = arrange(
    withStateTriggers(trace, graph),
    options,
    graph === plain ? violated : violated.map((each) => ({ ...each, points: each.points.map(samePoint) })),
    isPartial ? null : findFinalSilence(trace, graph),
  );
  const hues = arranged.nodes
    .map((at) => graph.nodes[at].threads[0])
    .map((thread) => (thread === undefined ? grayHue : hueOfThread(trace, thread)));
  return { ...arranged, diagram: { ...arranged.diagram, hues } };
}

/** O(points log points). */
export function arrange(
  whole: NodeGraph,
  options: DiagramOptions,
  violated: readonly Failure[] = [],
  silence: FinalSilence | null = null,
): Arrangement {
  const graph = options.toggled.includes(launcherKey) ? whole : withFoldedLauncher(whole);
  const [names, labels] = [chooseNames(graph, options.toggled), labelStates(graph)];
  const injected = graph.simulation?.faults.map(({ point }) => point) ?? [];
  const chosen = choosePoints(graph, names, labels, options, [...violated.map(({ points }) => points[0]), ...injected]);
  const silentNs = silence === null ? Number.NaN : silence.fromNs + silence.ns / 2;
  const placed = options.axis === 'logical' ? placeInLogicalTime(graph, chosen, silentNs) : placeInRealTime(graph, chosen);
  const { count, timeNs, kind } = graph.points;
  const { fromX: fromNs, toX: toNs } = placeInRealTime(graph, chosen);
  const bands = bandsOf(graph, chosen, placed, labels, toNs);
  const faults = injected.slice(0, maxHighlights);
  for (let point = 0; point < count && faults.length < maxHighlights; point++)
    if (
      chosen.shown[point] > 0 &&
      (kind[point] === pointCode.down ||
        (kind[point] === pointCode.partition && graph.partitions[graph.points.detail[point]].length > 0)) &&
      !faults.includes(point)
    )
      faults.push(point);
  const nodes = chosen.nodes.map((node) => graph.nodes[node].name);
  const highlights = highlightsOf(bands);
  const change = highlights.find(({ row }) => row !== highlights[0].row);
  const violations = violated.map(({ name, result, points, label }): Violation => {
    const [cut, [point]] = [pastOf(graph, points), points];
    const isOnlyPossible = result === 'possible';
    return {
      text: label ? translateText(label) : isOnlyPossible ? t('{0} could be violated', name) : t('{0} is violated', name),
      isOnlyPossible,
      x: placed.x[point],
      row: chosen.rowOf[graph.points.node[point]],
      timeNs: timeNs[point],
      cutX: chosen.nodes.map((node) => placed.x[cut[node]] ?? placed.fromX),
    };
  });
  const startX =
    placed.x[openingPoint(graph, chosen.shown)] ?? placed.x[faults[0]] ?? change?.fromX ?? placed.x[chosen.afterStartUp] ?? placed.fromX;
  const outcome = startX === placed.x[faults[0]] ? highlights.find(({ fromX }) => fromX > startX) : undefined;
  const diagram: Diagram = {
    axis: options.axis,
    nodes,
    ...(graph.launcher !== undefined && { launcher: graph.nodes[graph.launcher].name }),
    omittedNodes: chosen.omittedNodes,
    silentNodes: countSilentNodes(graph),
    names,
    fromX: placed.fromX,
    toX: placed.toX,
    startX,
    ...(outcome && { outcomeX: outcome.fromX }),
    content: contentOf(chosen, placed),
    fromNs,
    toNs,
    hasOwnTime: graph.hasOwnTime,
    hasFolds: chosen.stretches.length > 0,
    highlights: stackHighlights(highlights, nodes),
    faults: faults.map((point) => timeNs[point]),
    violations,
    ...(graph.simulation && { simulation: placeFaults(graph, graph.simulation, chosen, placed) }),
    ...(silence && { silence: placeSilence(silence, chosen, placed) }),
  };
  return {
    ...chosen,
    ...placed,
    graph,
    options,
    diagram,
    labels,
    bands,
    folds: foldsOf(graph, chosen, placed, names),
    partitions: partitionsOf(graph, chosen, placed),
  };
}

function placeSilence({ ns, waits }: FinalSilence, { rowOf }: Chosen, { finalSilence, toX }: Placed): Silence {
  const byRow = waits.map(({ node, ...wait }) => ({ row: rowOf[node], ...wait })).sort((a, b) => a.row - b.row);
  return { ...(finalSilence ?? { fromX: toX, toX }), ns, waits: byRow.filter(({ row }) => row >= 0) };
}

function countSilentNodes({ innerNodes, messages, names }: NodeGraph): number {
  const silent = new Set(innerNodes);
  for (let message = 0; message < messages.count && silent.size > 0; message++) {
    if (names[messages.name[message]].aside !== undefined) continue;
    silent.delete(messages.from[message]);
    silent.delete(messages.to[message]);
  }
  return silent.size;
}

function contentOf({ shown }: Chosen, { x, fromX, toX, finalSilence }: Placed): Extent {
  const content = { fromX: toX, toX: finalSilence?.toX ?? fromX };
  for (let point = 0; point < shown.length; point++)
    if (shown[point] > 0) [content.fromX, content.toX] = [Math.min(content.fromX, x[point]), Math.max(content.toX, x[point])];
  return content;
}

/** The text of a mark, or why a node has ended. */
export function textOfPoint({ texts, points }: NodeGraph, point: number): string {
  const text = texts[points.detail[point]] ?? '';
  return typeof text === 'string' ? text : translateText(text);
}

/** The line of a node begins at its start and stops at its ordinary end, if these are drawn. */
function bandsOf(
  graph: NodeGraph,
  { shown, rowOf, nodes }: Chosen,
  { x, fromX, toX }: Placed,
  labels: readonly BandLabel[],
  toNs: number,
): TimedBand[][] {
  const { count, node, kind, detail, timeNs } = graph.points;
  const plain = { text: '', value: '', hue: grayHue, isDown: false };
  const bands = nodes.map((_, row): TimedBand[] => [{ ...plain, row, fromX, toX, fromNs: 0, toNs }]);
  /** By row: its last point that is shown. */
  const last = nodes.map(() => -1);
  for (let point = 0; point < count; point++) {
    const code = kind[point];
    const row = rowOf[node[point]];
    const own = bands[row];
    if (own === undefined || shown[point] === shownCode.hidden) continue;
    if (code === pointCode.start && last[row] < 0) own[0] = { ...own[0], fromX: x[point] };
    last[row] = point;
    const before = own.at(-1)!;
    if (code !== pointCode.state && code !== pointCode.down && !(code === pointCode.up && before.isDown)) continue;
    const look =
      code === pointCode.down
        ? { text: textOfPoint(graph, point) || t('down'), isDown: true }
        : code === pointCode.state
          ? labels[detail[point]]
          : {};
    own[own.length - 1] = { ...before, toX: x[point], toNs: timeNs[point] };
    own.push({ ...plain, ...look, row: before.row, fromX: x[point], toX, fromNs: timeNs[point], toNs });
  }
  for (const [row, point] of last.entries())
    if (kind[point] === pointCode.end || kind[point] === pointCode.exit)
      bands[row].push({ ...bands[row].pop()!, toX: x[point], toNs: timeNs[point] });
  return bands;
}

/** The bands of the value that one node at a time has for the longest time, as there is one leader. */
function highlightsOf(bands: readonly (readonly TimedBand[])[]): readonly TimedBand[] {
  const colored = bands.flat().filter(({ hue }) => hue !== grayHue);
  const byValue = Map.groupBy(
    colored.sort((a, b) => a.fromNs - b.fromNs),
    ({ value }) => value,
  );
  const score = (own: readonly TimedBand[]): number => {
    let [sumNs, coveredNs, endNs] = [1, 0, 0];
    for (const { fromNs, toNs } of own) {
      sumNs += toNs - fromNs;
      coveredNs += Math.max(0, toNs - Math.max(fromNs, endNs));
      endNs = Math.max(endNs, toNs);
    }
    return coveredNs * (coveredNs / sumNs) ** 2;
  };
  const [all = []] = [...byValue.values()].sort((a, b) => score(b) - score(a));
  return all.length > maxHighlights ? [] : all;
}

/** `bands`: in the order of their starts. */
function stackHighlights(bands: readonly TimedBand[], nodes: readonly string[]): readonly Highlight[] {
  const endsNs: number[] = [];
  return bands.map(({ fromNs, toNs, row, text, hue }) => {
    let lane = 0;
    while (endsNs[lane] > fromNs) lane++;
    endsNs[lane] = toNs;
    return { fromNs, toNs, hue, lane, text: `${nodes[row]} · ${text}` };
  });
}

function foldsOf({ messages, points }: NodeGraph, { stretches }: Chosen, placed: Placed, names: readonly DiagramName[]): readonly Fold[] {
  const stretchOf = new Int32Array(stretches.length === 0 ? 0 : points.count).fill(-1);
  for (const [at, { first, last }] of stretches.entries()) stretchOf.fill(at, first, last + 1);
  const tallies = stretches.map(() => ({ counts: names.map(() => 0), lost: 0 }));
  for (let message = 0; message < messages.count && stretches.length > 0; message++) {
    const tally = tallies[stretchOf[messages.send[message] < 0 ? messages.receive[message] : messages.send[message]]];
    if (tally === undefined || names[messages.name[message]].isHidden) continue;
    tally.counts[messages.name[message]]++;
    if (messages.fate[message] === fateCode.lost) tally.lost++;
  }
  return stretches.map(({ first, last, rounds }, at) => {
    const { counts, lost } = tallies[at];
    const count = counts.reduce((sum, each) => sum + each, 0);
    // Replies go without saying, unless there is nothing else.
    const hasRequests = counts.some((each, name) => each > 0 && !names[name].isReply);
    const told = counts.map((each, name) => (hasRequests && names[name].isReply ? 0 : each));
    const named = told.map((each, name) => (names[name].text === '' ? 0 : each));
    const [atNs, most] = [points.timeNs[first], Math.max(...named)];
    const text = most === 0 ? '' : names[named.indexOf(most)].text + (most < told.reduce((sum, each) => sum + each) ? ', …' : '');
    return { ...placed.folds[at], atNs, ns: points.timeNs[last] - atNs, count, lost, text, ...(rounds && { rounds }) };
  });
}

function partitionsOf(graph: NodeGraph, { rowOf }: Chosen, { x, toX }: Placed): readonly Partition[] {
  const { count, kind, detail } = graph.points;
  const points: number[] = [];
  for (let point = 0; point < count; point++) if (kind[point] === pointCode.partition) points.push(point);
  return points.map((point, at) => {
    const apart = graph.partitions[detail[point]]
      .toSorted((a, b) => b.length - a.length)
      .slice(graph.partitions[detail[point]].length > 1 ? 1 : 0);
    const rows = apart.flatMap((group) => group.map((node) => rowOf[node])).filter((row) => row >= 0);
    return { fromX: x[point], toX: x[points[at + 1]] ?? toX, rows, text: describePartition(graph, point) };
  });
}

export function describePartition({ partitions, points, nodes }: NodeGraph, point: number): string {
  const groups = partitions[points.detail[point]].toSorted((a, b) => a.length - b.length);
  const texts = groups.slice(0, Math.max(1, groups.length - 1)).map((group) => group.map((node) => nodes[node].name).join(', '));
  return groups.length === 0 ? t('network healed') : t('cut off: {0}', texts.join(' | '));
}

/** The first visible mark at which the program wants the view to open; −1 if there is none. */
function openingPoint({ points, texts, openingMark }: NodeGraph, shown: ArrayLike<number>): number {
  for (let point = 0; openingMark && point < points.count; point++) {
    const text = shown[point] > 0 && points.kind[point] === pointCode.mark ? texts[points.detail[point]] : null;
    if (typeof text === 'string' && text.includes(openingMark)) return point;
  }
  return -1;
}
