// Collects what a diagram has in a range. Every message there is drawn or counted.

import { fateCode, isOfLife, type NodeGraph, pointCode, pointKinds } from '../../analysis/nodes/nodeGraph.ts';
import { countBefore } from '../../model/columns/binarySearch.ts';
import { type Arrangement, textOfPoint } from './arrange.ts';
import { shownCode } from './choosePoints.ts';
import { type Arrow, type Band, clockLengthOf, type DiagramSlice, type Dot, type Extent, type Link } from './diagram.ts';
import { clocksOf, edgesOf, isEvent, lamportTimesOf } from './drawnClocks.ts';

const bins = 600;
const maxBandsPerRow = 600;
const maxMarks = 400;

/** `maxDots`: more ends of arrows are only counted. O(points + messages), and with clocks O(points × rows). */
export function sliceDiagram(arrangement: Arrangement, range: Extent, maxDots: number): DiagramSlice {
  const { fromX, toX } = range;
  const { graph, x, shown, rowOf, nodes } = arrangement;
  const { count, kind, node } = graph.points;
  const density = nodes.map(() => new Array<number>(bins).fill(0));
  const [ends, others]: number[][] = [[], []];
  let total = 0;
  for (let point = 0; point < count; point++) {
    if (shown[point] < shownCode.drawn || x[point] < fromX || x[point] > toX || kind[point] === pointCode.partition) continue;
    if (kind[point] > pointCode.receive && !isOfLife(kind[point])) others.push(point);
    else {
      if (++total <= maxDots) ends.push(point);
      density[rowOf[node[point]]][Math.min(bins - 1, Math.floor(((x[point] - fromX) / (toX - fromX)) * bins))]++;
    }
  }
  const arrows = total > maxDots ? null : arrowsOf(arrangement, range, 2 * maxDots);
  const isDense = arrows === null || others.length > maxDots;
  const points = isDense
    ? others.filter((point) => others.length <= maxMarks || kind[point] === pointCode.down).slice(0, maxMarks)
    : ends.concat(others);
  const overlaps = (each: Extent): boolean => each.toX >= fromX && each.fromX <= toX;
  const clocks = writtenClocks(arrangement, isDense ? [] : points);
  const dots = points.sort((a, b) => x[a] - x[b] || a - b).map((point) => dotOf(arrangement, point));
  return {
    fromX,
    toX,
    dots: dots.map((dot) => (clocks.has(dot.point) ? { ...dot, clock: clocks.get(dot.point)! } : dot)),
    arrows: isDense ? [] : arrows,
    links: isDense ? [] : linksOf(arrangement, range),
    bands: arrangement.bands.flatMap((own) => bandsIn(own, range)),
    folds: arrangement.folds.filter(overlaps).slice(0, maxDots),
    breaks: arrangement.breaks.filter((each) => each.x >= fromX && each.x <= toX),
    partitions: arrangement.partitions.filter(overlaps).slice(0, maxMarks),
    density: isDense ? density : null,
  };
}

function writtenClocks(arrangement: Arrangement, points: readonly number[]): ReadonlyMap<number, readonly number[]> {
  const { options, nodes } = arrangement;
  if (clockLengthOf(options, nodes.length) === 0) return new Map();
  const events = points.filter((point) => isEvent(arrangement, point));
  if (!options.usesLamport) return clocksOf(arrangement, events);
  return new Map(events.map((point) => [point, [lamportTimesOf(arrangement)[point]]]));
}

function dotOf({ graph, x, rowOf, labels }: Arrangement, point: number): Dot {
  const { node, kind, detail, timeNs } = graph.points;
  const code = kind[point];
  const hasText = code > pointCode.state && code <= pointCode.exit;
  const text = code === pointCode.state ? (labels[detail[point]]?.text ?? '') : hasText ? textOfPoint(graph, point) : '';
  const name = code === pointCode.send ? graph.messages.name[detail[point]] : -1;
  return {
    point,
    row: rowOf[node[point]],
    x: x[point],
    timeNs: timeNs[point],
    kind: pointKinds[code],
    name,
    values: name < 0 ? '' : valuesOf(graph, detail[point]),
    text,
  };
}

function valuesOf({ messages, texts }: Pick<NodeGraph, 'messages' | 'texts'>, message: number): string {
  return String(texts[messages.values[message]] ?? '');
}

function linksOf(arrangement: Arrangement, { fromX, toX }: Extent): readonly Link[] {
  const { graph, x, shown, rowOf } = arrangement;
  const rowAt = (point: number): number => rowOf[graph.points.node[point]];
  return edgesOf(arrangement)
    .filter(({ cause, effect }) => x[effect] >= fromX && x[cause] <= toX && Math.max(shown[cause], shown[effect]) >= shownCode.drawn)
    .map((edge) => ({ ...edge, fromX: x[edge.cause], toX: x[edge.effect], fromRow: rowAt(edge.cause), toRow: rowAt(edge.effect) }));
}

/** Null if there are too many. */
function arrowsOf(
  { graph: { messages, nodes, texts, simulation, deliveries }, diagram, x, shown, rowOf, stubX, bands }: Arrangement,
  range: Extent,
  max: number,
): Arrow[] | null {
  const arrows: Arrow[] = [];
  const { send: sends, receive: receives } = messages;
  const hit = new Set(simulation?.faults.flatMap((fault) => fault.messages));
  for (let message = 0; message < messages.count; message++) {
    const send = sends[message] >= 0 && shown[sends[message]] > 0 ? sends[message] : -1;
    const receive = receives[message] >= 0 && shown[receives[message]] > 0 ? receives[message] : -1;
    if ((send < 0 || shown[send] < shownCode.drawn) && (receive < 0 || shown[receive] < shownCode.drawn)) continue;
    const fromX = send < 0 ? x[receive] - stubX : x[send];
    const toX = receive < 0 ? x[send] + stubX : x[receive];
    if (toX < range.fromX || fromX > range.toX || diagram.names[messages.name[message]].isHidden) continue;
    const [fromRow, toRow] = [rowOf[messages.from[message]] ?? -1, rowOf[messages.to[message]] ?? -1];
    const isLost = messages.fate[message] === fateCode.lost;
    const own = isLost && !hit.has(message) ? (bands[toRow] ?? []) : [];
    const isRefused =
      own.length > 0 && (messages.row[message] >= 0 || own[countBefore(own.length, (at) => own[at].fromX <= toX) - 1]?.isDown === true);
    const isInDoubt = !isLost && receives[message] < 0 && (messages.row[message] < 0 || nodes[messages.to[message]]?.threads.length !== 0);
    if (
      arrows.push({
        fromX,
        toX,
        fromRow,
        toRow,
        name: messages.name[message],
        values: valuesOf({ messages, texts }, message),
        send,
        receive,
        isLost,
        isRefused,
        isInDoubt,
        ...(deliveries.has(message) && { isPresumed: true }),
        ...(simulation && { nth: simulation.nth[message] }),
      }) > max
    )
      return null;
  }
  return arrows;
}

/** Of too many, each one that is kept also covers the next ones. */
function bandsIn(own: readonly Band[], { fromX, toX }: Extent): readonly Band[] {
  const first = countBefore(own.length, (at) => own[at].toX < fromX);
  const end = countBefore(own.length, (at) => own[at].fromX <= toX);
  const step = Math.ceil((end - first) / maxBandsPerRow);
  const bands: Band[] = [];
  for (let at = first; at < end; at += step) {
    const { row, fromX: startX, text, hue, isDown } = own[at];
    bands.push({ row, fromX: startX, toX: own[Math.min(end, at + step) - 1].toX, text: step > 1 ? '' : text, hue, isDown });
  }
  return bands;
}
