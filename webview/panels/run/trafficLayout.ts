// Places the nodes and links of the graph of messages: a hub beside its peers, or else a ring.

import type { Traffic } from '../../../src/protocol/runStory.ts';
import type { Point } from '../../draw/scale.ts';

export const graphWidth = 320;
export const nodeSize = { width: 104, height: 24 } as const;

export interface TrafficLayout {
  readonly isStar: boolean;
  readonly height: number;
  /** By node. */
  readonly centers: readonly Point[];
  /** Where the link between two nodes starts and ends. */
  ends(a: number, b: number): readonly [Point, Point];
}

const left = nodeSize.width / 2 + 1;
const top = nodeSize.height / 2 + 1;
const starStep = 34;
const ringStep = 66;
const gap = 3;
const labelSize = { width: 40, height: 12 } as const;

export function layoutTraffic({ nodes, links }: Traffic): TrafficLayout {
  const hub = nodes.findIndex((_, node) => links.every(({ a, b }) => a === node || b === node));
  return hub < 0 ? layoutRing(nodes.length) : layoutStar(nodes.length, hub);
}

function layoutStar(count: number, hub: number): TrafficLayout {
  const height = (count - 2) * starStep + 2 * top;
  const peers = Array.from({ length: count - 1 }, (_, at) => ({ x: graphWidth - left, y: top + at * starStep }));
  const centers = peers.toSpliced(hub, 0, { x: left, y: height / 2 });
  const inset = nodeSize.width + gap;
  const end = (node: number, other: number): Point =>
    node === hub ? { x: inset, y: height / 2 + (centers[other].y - height / 2) / 4 } : { x: graphWidth - inset, y: centers[node].y };
  return { isStar: true, height, centers, ends: (a, b) => [end(a, b), end(b, a)] };
}

function layoutRing(count: number): TrafficLayout {
  const height = Math.floor(count / 2) * ringStep + 2 * top;
  const angles = Array.from({ length: count }, (_, at) => (2 * Math.PI * at) / count);
  const xs = stretch(angles.map(Math.sin), left, graphWidth - left);
  const centers = xs.map((x, at) => ({ x, y: top + Math.min(at, count - at) * ringStep }));
  return { isStar: false, height, centers, ends: (a, b) => [borderToward(centers[a], centers[b]), borderToward(centers[b], centers[a])] };
}

function stretch(values: readonly number[], from: number, to: number): number[] {
  const [min, max] = [Math.min(...values), Math.max(...values)];
  return values.map((value) => from + ((value - min) / (max - min)) * (to - from));
}

function borderToward(center: Point, other: Point): Point {
  return between(center, other, Math.min((left + gap) / Math.abs(other.x - center.x), (top + gap) / Math.abs(other.y - center.y)));
}

/** The middle of a link, unless the diagonals of a ring cross there, or a node would cover the label. */
export function labelPoint({ isStar, centers, ends }: TrafficLayout, a: number, b: number): Point {
  const isDiagonal = !isStar && 2 * (b - a) === centers.length;
  const points = [isDiagonal ? 0.36 : 0.5, 0.3, 0.7].map((fraction) => between(...ends(a, b), fraction));
  const isFree = ({ x, y }: Point): boolean =>
    centers.every((center) => Math.abs(center.x - x) > left + labelSize.width / 2 || Math.abs(center.y - y) > top + labelSize.height / 2);
  return points.find(isFree) ?? points[0];
}

function between(from: Point, to: Point, fraction: number): Point {
  return { x: from.x + (to.x - from.x) * fraction, y: from.y + (to.y - from.y) * fraction };
}
