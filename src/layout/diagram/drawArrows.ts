// The shapes of the arrows and the points of a diagram.

import type { PointKind } from '../../analysis/nodes/nodeGraph.ts';
import type { Arrow, Diagram, Dot, Link, Order } from './diagram.ts';
import type { Route } from './passBeside.ts';
import { type Frame, type Ink, middleOf, pixelOf, type Shape, type Sign, type SignedShape, signed } from './shapes.ts';

const head = { length: 8, width: 3.2, gap: 4 };
/** Of an arrow whose other end has no record, in real time. */
const minStub = 14;

export function arrowShapes(arrow: Arrow, { names }: Diagram, frame: Frame, order: Order | null, route: Route): readonly SignedShape[] {
  const { hue, isReply } = names[arrow.name];
  const ink: Ink = { hue, strength: 'fill' };
  const isSelected = order !== null && (arrow.send === order.point || arrow.receive === order.point);
  const points = route(pathOfArrow(arrow, frame), arrow);
  const [x, y] = points.slice(-2);
  const sign = isReply ? 'reply' : 'message';
  const line: SignedShape = { sign, kind: 'line', points, ink, width: isSelected ? 2.6 : 1.2, dash: isReply ? 'dashed' : 'solid' };
  if (arrow.isLost) return [line, ...signed('lost', ...cross(x, y, 4))];
  if (arrow.isPending) return [line, { sign: 'pending', kind: 'circle', x, y, radius: 4.5, fill: 'background', ink }];
  if (arrow.isInDoubt) return [line, { sign: 'inDoubt', kind: 'text', x: x - 3, y, text: '?', ink: 'foreground', isBold: true }];
  return [line, { sign, kind: 'polygon', points: headOf(points), ink }];
}

export function isIndirect({ kind }: Pick<Link, 'kind'>): boolean {
  return kind === 'indirect' || kind === 'connect';
}

/** An indirect arrow has an open head. */
export function linkShapes(link: Link, frame: Frame, order: Order | null, route: Route): readonly SignedShape[] {
  const { fromX, toX, fromRow, toRow, cause, effect } = link;
  const points = route([pixelOf(frame, fromX), middleOf(frame, fromRow), pixelOf(frame, toX), middleOf(frame, toRow)], link);
  const width = cause === order?.point || effect === order?.point ? 2.4 : 1.4;
  const ink = isIndirect(link) ? 'accent' : 'dim';
  const line: Shape = { kind: 'line', points, ink, width, dash: 'dotted' };
  return isIndirect(link)
    ? signed('indirect', line, { kind: 'line', points: headOf(points), ink, width: 1.2 })
    : signed('life', line, { kind: 'polygon', points: headOf(points), ink });
}

/** One side, the tip, and the other side. */
function headOf(path: readonly number[]): readonly number[] {
  const [x1, y1, x2, y2] = path.slice(-4);
  const length = Math.hypot(x2 - x1, y2 - y1) || 1;
  const [dx, dy] = [(x2 - x1) / length, (y2 - y1) / length];
  const [tipX, tipY] = [x2 - dx * head.gap, y2 - dy * head.gap];
  const [baseX, baseY] = [tipX - dx * head.length, tipY - dy * head.length];
  return [baseX - dy * head.width, baseY + dx * head.width, tipX, tipY, baseX + dy * head.width, baseY - dx * head.width];
}

/** A message that is not known to have arrived ends before the line of its receiver, unless that was down. One to the same node is an arch. */
export function pathOfArrow(
  { fromX, toX, fromRow, toRow, send, receive, isLost, isRefused, isInDoubt, isPending }: Arrow,
  frame: Frame,
): readonly number[] {
  const endsEarly = (isLost && !isRefused) || isInDoubt || isPending;
  let [x1, x2] = [pixelOf(frame, fromX), pixelOf(frame, toX)];
  // On the line of an untraced peer, a longer arrow could put a reply before its request.
  const minWidth = fromRow >= 0 && toRow >= 0 && fromRow !== toRow && !isLost && !endsEarly ? 0 : minStub;
  if (receive < 0) x2 = Math.max(x2, x1 + minWidth);
  if (send < 0) x1 = Math.min(x1, x2 - minWidth);
  const stub = frame.rowHeight * 0.4;
  const y1 = fromRow < 0 ? middleOf(frame, toRow) - stub : middleOf(frame, fromRow);
  const y2 = toRow < 0 ? y1 - stub : middleOf(frame, toRow);
  if (fromRow === toRow) return isLost || isInDoubt ? [x1, y1, x2, y1 - stub] : [x1, y1, (x1 + x2) / 2, y1 - 16, x2, y2];
  return [x1, y1, x2, endsEarly && toRow >= 0 ? y2 - Math.sign(y2 - y1) * Math.min(17, stub) : y2];
}

/** Without corners, it is a circle or a cross. */
interface Look {
  readonly sign: Sign;
  readonly corners?: readonly number[];
}

const circle: Look = { sign: 'event' };
const diamond: Look = { sign: 'mark', corners: [0, -6, 6, 0, 0, 6, -6, 0] };
const bar: Look = { sign: 'lineEnd', corners: [-2, -6, 2, -6, 2, 6, -2, 6] };
const looks: Readonly<Record<PointKind, Look>> = {
  send: circle,
  receive: circle,
  state: { sign: 'state', corners: [-4, -4, 4, -4, 4, 4, -4, 4] },
  mark: diamond,
  down: { sign: 'down' },
  up: { sign: 'up', corners: [-4, -5, 5, 0, -4, 5] },
  partition: diamond,
  end: bar,
  exit: bar,
  join: circle,
  terminate: circle,
  spawn: circle,
  start: bar,
  link: circle,
};

/** With a selection, points before it are filled, those after it are hollow, and concurrent ones have a second ring. A question mark
 * says that an untraced peer may have ordered a point. */
export function dotShapes({ point, row, x: position, kind }: Dot, frame: Frame, order: Order | null): readonly SignedShape[] {
  const [x, y] = [pixelOf(frame, position), middleOf(frame, row)];
  const isPast = order === null || point <= order.past[row];
  const isConcurrent = !isPast && point < order.future[row];
  const ring: Shape = { kind: 'circle', x, y, radius: isConcurrent ? 7 : 9, fill: isPast ? 'accent' : 'background', ink: 'accent' };
  const isUnknown =
    isConcurrent && order.possible !== undefined && (point <= order.possible.past[row] || point >= order.possible.future[row]);
  const doubt: Shape = { kind: 'text', x: x + 4, y: y - 8, text: '?', ink: 'accent', isBold: true };
  const rings = isUnknown
    ? signed('unknownOrder', doubt)
    : isConcurrent
      ? signed('concurrent', ring)
      : point === order?.point
        ? signed('selected', ring)
        : [];
  const { sign, corners } = looks[kind];
  if (kind === 'down') return [...rings, ...signed(sign, ...cross(x, y, 5))];
  const [fill, ink] = [isPast ? 'foreground' : 'background', isConcurrent ? 'accent' : 'foreground'] as const;
  const fillSign = isPast || isConcurrent ? sign : 'after';
  if (corners === undefined) return [...rings, { sign: fillSign, kind: 'circle', x, y, radius: 3.5, fill, ink }];
  const points = corners.map((offset, at) => offset + (at % 2 === 0 ? x : y));
  return [
    ...rings,
    { sign: fillSign, kind: 'polygon', points, ink: fill },
    { sign, kind: 'line', points: [...points, points[0], points[1]], ink, width: 1.2 },
  ];
}

function cross(x: number, y: number, size: number): readonly Shape[] {
  return [size, -size].map((rise) => ({ kind: 'line', points: [x - size, y - rise, x + size, y + rise], ink: 'alarm', width: 2 }));
}
