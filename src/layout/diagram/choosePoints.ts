// Chooses the points that a diagram draws, and the routine stretches that it folds.

import { fateCode, isOfLife, type NodeGraph, pointCode } from '../../analysis/nodes/nodeGraph.ts';
import type { BandLabel } from './bandLabels.ts';
import type { DiagramName, DiagramOptions } from './diagram.ts';
import { findEqualRounds, joinStretches, type Stretch } from './equalRounds.ts';
import { longFlightNs } from './usualTimes.ts';

/** `notable`: drawn, and never folded. */
export const shownCode = { hidden: 0, folded: 1, drawn: 2, notable: 3 } as const;

export interface Chosen {
  /** By point. See {@link shownCode}. */
  readonly shown: Uint8Array;
  /** The nodes that have a row, and by node its row or −1. */
  readonly nodes: readonly number[];
  readonly rowOf: Int32Array;
  readonly omittedNodes: number;
  readonly stretches: readonly Stretch[];
  /** The first notable point after a routine stretch, whether that is folded or not; −1 if there is none. */
  readonly afterStartUp: number;
}

/** More rows could not be read. The nodes that went down get a row first, and then the busiest. */
const maxRows = 100;
/** A name is usual if it has this many messages, and this share of all. Marks are usual if there are more than `marks`. */
const usual = { count: 30, share: 0.02, marks: 500 };
/** Points of a run that is shown whole, of the smallest fold, and at the start of a run. */
const limits = { whole: 200, fold: 40, start: 60 };

/** `notable`: points that are drawn in any case. O(points + messages). */
export function choosePoints(
  graph: NodeGraph,
  names: readonly DiagramName[],
  labels: readonly BandLabel[],
  options: DiagramOptions,
  notable: readonly number[],
): Chosen {
  const shown = markPoints(graph, names, labels);
  for (const point of notable) shown[point] = shownCode.notable;
  const rows = chooseRows(graph, names, shown);
  const { count, node, kind, timeNs } = graph.points;
  for (let point = 0; point < count; point++)
    if (rows.rowOf[node[point]] < 0 && kind[point] !== pointCode.partition) shown[point] = shownCode.hidden;
  showLives(graph, rows.rowOf, shown);
  const routine = findRoutine(shown, Math.min(rows.nodes.length, 10));
  const isOpen = ({ first, last }: Stretch): boolean => options.unfolded.some((atNs) => atNs >= timeNs[first] && atNs <= timeNs[last]);
  const isFolding = options.folds && options.axis === 'logical';
  const rounds = isFolding ? findEqualRounds(graph, names, shown, new Set(notable), longFlightNs(graph, shown)) : [];
  const stretches = isFolding ? joinStretches([...routine, ...rounds]).filter((stretch) => !isOpen(stretch)) : [];
  for (const { first, last } of stretches) for (let point = first; point <= last; point++) shown[point] &&= shownCode.folded;
  return { ...rows, shown, stretches, afterStartUp: routine.length === 0 ? -1 : shown.indexOf(shownCode.notable, routine[0].last) };
}

function markPoints({ points, messages, nodes }: NodeGraph, names: readonly DiagramName[], labels: readonly BandLabel[]): Uint8Array {
  const shown = new Uint8Array(points.count);
  const total = names.reduce((sum, { count, isHidden }) => sum + (isHidden ? 0 : count), 0);
  const isUsual = names.map(({ count }) => count >= Math.max(usual.count, total * usual.share));
  const isLosing = new Set<number>();
  for (let message = 0; message < messages.count; message++) {
    const name = messages.name[message];
    if (names[name].isHidden) continue;
    // Of the messages that a link loses in a row, the first one is the news.
    const link = messages.from[message] * (nodes.length + 1) + messages.to[message];
    const isNewLoss = messages.fate[message] === fateCode.lost && !isLosing.has(link);
    if (isNewLoss) isLosing.add(link);
    else if (isLosing.size > 0 && messages.fate[message] === fateCode.delivered) isLosing.delete(link);
    const code = isUsual[name] && !isNewLoss ? shownCode.drawn : shownCode.notable;
    const [send, receive] = [messages.send[message], messages.receive[message]];
    if (send >= 0 && shown[send] < code) shown[send] = code;
    if (receive >= 0) shown[receive] = code;
  }
  const bands = nodes.map(() => '');
  const areMarksUsual = points.kind.reduce((sum, kind) => sum + Number(kind === pointCode.mark), 0) > usual.marks;
  for (let point = 0; point < points.count; point++) {
    const [kind, node] = [points.kind[point], points.node[point]];
    if (kind === pointCode.state) {
      const band = labels[points.detail[point]]?.text ?? '';
      if (band !== bands[node]) shown[point] = shownCode.notable;
      bands[node] = band;
    } else if (kind === pointCode.down) bands[node] = '';
    if (kind >= pointCode.mark && kind <= pointCode.partition)
      shown[point] = kind === pointCode.mark && areMarksUsual ? shownCode.drawn : shownCode.notable;
  }
  return shown;
}

/**
 * An end is drawn with its arrow if both nodes have rows. So is an end while others go on, which needs no arrow. A creation and a start
 * are always drawn, because the other node can get its row later.
 */
function showLives({ points: { count, node, kind, cause }, hasOwnTime }: NodeGraph, rowOf: Int32Array, shown: Uint8Array): void {
  const hasRow = (point: number): boolean => point >= 0 && rowOf[node[point]] >= 0;
  for (let point = count - 1; point >= 0; point--) {
    const isTerminated = kind[cause[point]] === pointCode.terminate;
    if (!(isOfLife(kind[point]) || isTerminated) || !hasRow(point)) continue;
    const hasArrow = (kind[point] === pointCode.join || isTerminated) && hasRow(cause[point]);
    if (hasArrow || kind[point] === pointCode.spawn || kind[point] === pointCode.start || (kind[point] === pointCode.end && !hasOwnTime))
      shown[point] ||= shownCode.drawn;
    // The nodes of a thread end together, each as the cause of the next.
    if (shown[point] > 0 && hasRow(cause[point])) shown[cause[point]] ||= shownCode.drawn;
  }
}

/** Of the nodes that have something to show, those that went down, and then the busiest. The ends of the others are hidden. */
function chooseRows(
  { points, messages, nodes: all, simulation, foldedNode }: NodeGraph,
  names: readonly DiagramName[],
  shown: Uint8Array,
): Pick<Chosen, 'nodes' | 'rowOf' | 'omittedNodes'> {
  const counts = new Float64Array(all.length);
  for (let point = 0; point < points.count; point++)
    if (shown[point] > 0 && (points.kind[point] === pointCode.state || points.kind[point] === pointCode.mark)) counts[points.node[point]]++;
  for (let message = 0; message < messages.count; message++) {
    if (names[messages.name[message]].isHidden) continue;
    if (messages.from[message] >= 0) counts[messages.from[message]]++;
    if (messages.to[message] >= 0) counts[messages.to[message]]++;
  }
  // A server can be broken before it has done anything.
  const listens = (node: number): boolean => simulation?.nodes[node].isServer === true;
  const active = [...all.keys()].filter((node) => node !== foldedNode && (counts[node] > 0 || listens(node)));
  const wentDown = new Uint8Array(all.length);
  for (let point = 0; point < points.count; point++) if (points.kind[point] === pointCode.down) wentDown[points.node[point]] = 1;
  const busiest = active.toSorted((a, b) => wentDown[b] - wentDown[a] || counts[b] - counts[a]).slice(0, maxRows);
  // Numbered nodes start in any order, and are read in that of their numbers.
  const stemOf = (node: number): string => all[node].name.replace(/\d+$/, '');
  const numberOf = (node: number): number => Number(all[node].name.slice(stemOf(node).length));
  const families = Map.groupBy(
    busiest.sort((a, b) => a - b),
    stemOf,
  );
  const nodes = [...families.values()].flatMap((family) => family.sort((a, b) => numberOf(a) - numberOf(b)));
  const rowOf = new Int32Array(all.length).fill(-1);
  for (const [row, node] of nodes.entries()) rowOf[node] = row;
  return { nodes, rowOf, omittedNodes: active.length - nodes.length };
}

/** A few points before a notable one stay, and a round of messages after it. */
function findRoutine(shown: Uint8Array, rows: number): readonly Stretch[] {
  const drawn: number[] = [];
  for (let point = 0; point < shown.length; point++) if (shown[point] > 0) drawn.push(point);
  const stretches: Stretch[] = [];
  if (drawn.length <= limits.whole) return stretches;
  for (let at = 0, from = limits.start; at <= drawn.length; at++) {
    if (at < drawn.length && shown[drawn[at]] !== shownCode.notable) continue;
    const to = at - (at < drawn.length ? 2 : 0);
    if (to - from >= limits.fold) stretches.push({ first: drawn[from], last: drawn[to - 1] });
    from = at + 1 + 3 * rows;
  }
  return stretches;
}
