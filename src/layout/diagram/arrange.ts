// Arranges the graph of a run as a space-time diagram: its rows, positions, bands, folds and partitions.

import { fateCode, type NodeGraph, pointCode } from '../../analysis/nodes/nodeGraph.ts';

import { t, translateText } from '../../text/translate.ts';
import { grayHue } from '../hue.ts';
import { type BandLabel, labelStates } from './bandLabels.ts';
import { chooseNames } from './chooseNames.ts';
import { type Chosen, choosePoints, shownCode } from './choosePoints.ts';
import type { Band, Diagram, DiagramName, DiagramOptions, Fold, Partition } from './diagram.ts';
import { type Placed, placeInLogicalTime, placeInRealTime } from './placePoints.ts';

export interface Arrangement extends Omit<Placed, 'folds'>, Pick<Chosen, 'shown' | 'nodes' | 'rowOf'> {
  readonly graph: NodeGraph;
  readonly diagram: Diagram;
  readonly labels: readonly BandLabel[];
  /** By row, from left to right. */
  readonly bands: readonly (readonly TimedBand[])[];
  readonly folds: readonly Fold[];
  readonly partitions: readonly Partition[];
}

type TimedBand = Band & { readonly fromNs: number; readonly toNs: number };

const maxHighlights = 300;

/** O(points log points). */
export function arrange(graph: NodeGraph, options: DiagramOptions): Arrangement {
  const [names, labels] = [chooseNames(graph, options.toggled), labelStates(graph)];
  const chosen = choosePoints(graph, names, labels, options);
  const placed = (options.axis === 'logical' ? placeInLogicalTime : placeInRealTime)(graph, chosen);
  const { count, timeNs, kind } = graph.points;
  const { fromX: fromNs, toX: toNs } = placeInRealTime(graph, chosen);
  const bands = bandsOf(graph, chosen, placed, labels, toNs);
  const faults: number[] = [];
  for (let point = 0; point < count && faults.length < maxHighlights; point++)
    if (
      chosen.shown[point] > 0 &&
      (kind[point] === pointCode.down || (kind[point] === pointCode.partition && graph.partitions[graph.points.detail[point]].length > 0))
    )
      faults.push(timeNs[point]);
  const nodes = chosen.nodes.map((node) => graph.nodes[node].name);
  const diagram: Diagram = {
    axis: options.axis,
    nodes,
    omittedNodes: chosen.omittedNodes,
    names,
    fromX: placed.fromX,
    toX: placed.toX,
    startX: chosen.afterStartUp < 0 ? placed.fromX : placed.x[chosen.afterStartUp],
    fromNs,
    toNs,
    hasOwnTime: graph.hasOwnTime,
    highlights: highlightsOf(bands, nodes),
    faults,
  };
  return {
    ...chosen,
    ...placed,
    graph,
    diagram,
    labels,
    bands,
    folds: foldsOf(graph, chosen, placed, names),
    partitions: partitionsOf(graph, chosen, placed),
  };
}

/** The text of a mark, or why a node is down. */
export function textOfPoint({ texts, points }: NodeGraph, point: number): string {
  const text = texts[points.detail[point]] ?? '';
  return typeof text === 'string' ? text : translateText(text);
}

function bandsOf(
  graph: NodeGraph,
  { shown, rowOf, nodes }: Chosen,
  { x, fromX, toX }: Placed,
  labels: readonly BandLabel[],
  toNs: number,
): TimedBand[][] {
  const { count, node, kind, detail, timeNs } = graph.points;
  const plain = { text: '', hue: grayHue, isDown: false };
  const bands = nodes.map((_, row): TimedBand[] => [{ ...plain, row, fromX, toX, fromNs: 0, toNs }]);
  for (let point = 0; point < count; point++) {
    const [code, own] = [kind[point], bands[rowOf[node[point]]]];
    if (own === undefined || shown[point] === shownCode.hidden) continue;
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
  return bands;
}

/** The bands of the value that one node at a time has for the longest time, as there is one leader. */
function highlightsOf(bands: readonly (readonly TimedBand[])[], nodes: readonly string[]): Diagram['highlights'] {
  const colored = bands.flat().filter(({ hue }) => hue !== grayHue);
  const byValue = Map.groupBy(
    colored.sort((a, b) => a.fromNs - b.fromNs),
    ({ hue }) => hue,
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
  if (all.length > maxHighlights) return [];
  return all.map(({ fromNs, toNs, row, text, hue }) => ({ fromNs, toNs, hue, text: `${nodes[row]} · ${text}` }));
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
  return stretches.map(({ first, last }, at) => {
    const { counts, lost } = tallies[at];
    const count = counts.reduce((sum, each) => sum + each, 0);
    const [atNs, most] = [points.timeNs[first], Math.max(...counts)];
    const text = names[counts.indexOf(most)].text + (most < count ? ', …' : '');
    return { ...placed.folds[at], atNs, ns: points.timeNs[last] - atNs, count, lost, text };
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
