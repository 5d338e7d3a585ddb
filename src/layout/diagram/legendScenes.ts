// Tiny diagrams for the legend, so that its samples are drawn by the code that draws the real ones.

import type { PointKind } from '../../analysis/nodes/nodeGraph.ts';
import { grayHue } from '../hue.ts';
import type { Arrow, Band, Diagram, DiagramSlice, Dot, Extent, FaultMark, Link, Order } from './diagram.ts';
import { drawDiagram } from './drawDiagram.ts';
import { type Frame, margins, type SignedShape } from './shapes.ts';

export interface Scene extends Partial<DiagramSlice> {
  readonly diagram?: Partial<Diagram>;
  readonly frame?: Partial<Frame>;
  readonly order?: Partial<Order>;
  /** From the line to the middle of the sample. */
  readonly belowLine?: number;
}

/** `shapes` lie around the height `middleY`. */
interface Sample {
  readonly shapes: readonly SignedShape[];
  readonly middleY: number;
}

/** A position is a pixel. */
export const sampleSize = { width: 36, height: 28 } as const;
export const middle: number = sampleSize.width / 2;
const whole: Extent = { fromX: 2, toX: sampleSize.width - 5 };
export const right: Extent = { ...whole, fromX: 10 };

export const band: Band = { ...whole, row: 0, text: '', hue: grayHue, isDown: false };
export const event: Dot = { point: 1, row: 0, x: middle, timeNs: 0, kind: 'send', name: -1, values: '', text: '' };
export const pause: FaultMark = { ...right, kind: 'pause', point: 0, timeNs: 0, row: 0, toRow: -1, label: '', sentence: '' };

/** Between two rows without a height, an arrow is level. */
const level = { frame: { rows: 2, rowHeight: 0 } };
const ends = { ...whole, fromRow: 0, toRow: 1 };

export function dot(kind: PointKind): Scene {
  return { dots: [{ ...event, kind }] };
}

/** The name 1 is that of a reply. */
export function arrow(traits: Partial<Arrow>): Scene {
  const plain = { name: 0, values: '', send: 0, receive: 1, isLost: false, isRefused: false, isInDoubt: false };
  return { ...level, arrows: [{ ...ends, ...plain, ...traits }] };
}

export function link(kind: Link['kind']): Scene {
  return { ...level, links: [{ ...ends, kind, cause: 0, effect: 1 }] };
}

export function violation(isOnlyPossible: boolean): Scene {
  return { diagram: { violations: [{ text: '', isOnlyPossible, x: 13, row: 0, timeNs: 0, cutX: [19] }] } };
}

const name = { key: '', text: '', label: '', count: 0, lost: 0, rank: 0, hue: 0, isReply: false, isHidden: false };
const emptyDiagram: Diagram = {
  ...whole,
  axis: 'logical',
  nodes: [],
  omittedNodes: 0,
  silentNodes: 0,
  names: [name, { ...name, isReply: true }],
  startX: 0,
  content: whole,
  fromNs: 0,
  toNs: 0,
  hasOwnTime: false,
  hasFolds: false,
  highlights: [],
  faults: [],
  violations: [],
};
const emptySlice: DiagramSlice = {
  ...whole,
  dots: [],
  arrows: [],
  links: [],
  bands: [],
  folds: [],
  breaks: [],
  partitions: [],
  density: null,
};

/** Without labels, and without what lies outside of its height. */
export function drawSample({ diagram, frame: own, order, belowLine, ...slice }: Scene): Sample {
  const frame = { fromX: 0, toX: sampleSize.width, left: 0, width: sampleSize.width, rows: 1, rowHeight: 16, ...own };
  const selection = order && { point: -1, clock: [], past: [], future: [], cutX: [], ...order };
  const shapes = drawDiagram({ ...emptyDiagram, ...diagram }, { ...emptySlice, ...slice }, frame, selection ?? null);
  return {
    shapes: shapes.filter(({ sign }) => (belowLine === undefined ? sign !== undefined : sign === 'clock' || sign === 'lamport')),
    middleY: margins.top + frame.rowHeight / 2 + (belowLine ?? 0),
  };
}
