// Writes the captions of the swim-lanes: the names and clocks of arrows, and what calls do. One that does not fit is in the hover card.

import type { Tile, WaitLabel } from '../../../src/layout/geometry.ts';
import { grayHue } from '../../../src/layout/hue.ts';
import type { ArrowLines } from '../../../src/layout/threads/threadGeometry.ts';
import type { Theme } from '../../theme/theme.ts';
import { middleOf, type Scale, xOf } from '../scale.ts';
import { fitText, setFont } from '../text.ts';
import { isFailedResponse, type VisibleMessages } from '../threads/drawMessages.ts';
import type { MessagePath, Segment } from '../threads/messagePaths.ts';
import { fitsAmong, type Tag, tagFont, tagHeight, tagPadding, tagWidth } from '../threads/tags.ts';
import { type Bar, barsAtEnd, barsOf, liesOn } from './barsUnderCaptions.ts';

/** The distance in pixels between the places that are tried. */
const step = 4;
/** A clock that is further along its arrow would seem to belong to the other end. */
const clockReach = 0.4;
/** Further from both ends of its arrow, a name would stand beside the bars of other calls. */
const endPixels = 16;
/** What a place costs, in pixels of distance from the preferred end of its arrow. */
const costs = { doubt: 900, arrow: 400, run: 300, wait: 120, thread: 120, ownLane: 40 };
/** A name could belong to any arrow that is this close to it. */
const doubtPixels = 8;
/** Half of the length of an arrowhead. */
const headRadius = 4.5;
/** The first few letters of a name say nothing. */
const minShortenedWidth = 56;

interface Place {
  readonly tag: Tag;
  readonly cost: number;
  /** Whether it is in the lane of an end of its arrow, which tells that arrow from others that pass. */
  readonly isInOwnLane: boolean;
}

const bothEnds = ['send', 'receive'] as const;
type End = (typeof bothEnds)[number];

interface Caption {
  readonly path: MessagePath;
  readonly text: string;
  /** Those of the arrows that it names. */
  readonly own: ReadonlySet<Segment>;
}

/** Arrows choose first. No caption lies on another one, or on the bar of another item. Returns what it has written. */
export function drawCaptions(
  ctx: CanvasRenderingContext2D,
  tile: Tile,
  arrows: readonly VisibleMessages<ArrowLines>[],
  scale: Scale,
  theme: Theme,
): readonly Tag[] {
  const tags: Tag[] = [];
  const segments = arrows.flatMap(({ paths }) => paths.flatMap((path) => path.segments));
  const bars = barsOf(tile, scale);
  const crossings = (tag: Tag): number => segments.filter((segment) => crosses(segment, tag)).length;
  const heads = arrows.flatMap(({ paths }) => paths.map(headOf));
  const isFree = ({ tag }: Place): boolean => fitsAmong(tag, tags, scale) && fitsAmong(tag, heads, scale);
  const costOf = ({ tag, cost, isInOwnLane }: Place, own: ReadonlySet<Segment>, ownBars: readonly Bar[]): number => {
    const around = { ...tag, left: tag.left - doubtPixels, width: tag.width + 2 * doubtPixels };
    const near = segments.filter((segment) => crosses(segment, around));
    const rivals = isInOwnLane ? segments.filter((segment) => endsBeside(segment, around)) : near;
    const isInDoubt = rivals.some((segment) => !own.has(segment));
    const ofArrows = near.filter((segment) => crosses(segment, tag)).length * costs.arrow;
    const ofBars = Math.max(0, ...ownBars.filter((bar) => liesOn(tag, bar)).map(({ kind }) => costs[kind]));
    return cost + ofArrows + ofBars + (isInDoubt ? costs.doubt : 0);
  };
  const write = (tag: Tag | undefined, color: string, hasHalo: boolean): void => {
    if (tag === undefined) return;
    tags.push(tag);
    writeTag(ctx, tag, color, hasHalo ? theme.background : null);
  };
  const findPlace = (lines: ArrowLines, end: End, { path, text: whole, own }: Caption): Tag | undefined => {
    const ends = {
      send: { row: lines.fromRow[path.line], x: path.segments[0].x0 },
      receive: { row: lines.toRow[path.line], x: path.segments.at(-1)!.x1 },
    };
    const hasClocks = Boolean(lines.captions?.[path.line].receive);
    const ownBars = bothEnds.flatMap((each) => barsAtEnd(bars, each, ends[each].row, ends[each].x));
    const reach = tagWidth(ctx, whole) + headRadius;
    const isNear = ({ left, right }: Bar): boolean =>
      right > Math.min(ends.send.x, ends.receive.x) - reach && left < Math.max(ends.send.x, ends.receive.x) + reach;
    const otherBars = bars.filter((bar) => isNear(bar) && !ownBars.includes(bar));
    const laneEnds: readonly End[] = hasClocks ? [end] : bothEnds;
    const rooms = ownBars.filter(({ kind }) => kind !== 'thread').map(({ left, right }) => right - left - headRadius - 2 * tagPadding);
    for (const text of hasClocks ? [whole] : shorterTexts(ctx, whole, Math.max(0, ...rooms))) {
      const width = tagWidth(ctx, text);
      const inLanes = laneEnds.flatMap((each) => placesInLane(ends[each].row, ends[each].x, { text, width }, scale));
      const beside = [...placesAlong(path, end, text, width, hasClocks ? clockReach : 1), ...inLanes];
      // Its color ties the name of a failure to its arrow, so it may cross that arrow to stay whole.
      const places = isFailedResponse(lines, path) ? beside.map((place) => withinRightEdge(place, scale)) : beside;
      const [best] = places
        .filter((place) => isFree(place) && !otherBars.some((bar) => liesOn(place.tag, bar)))
        .map((place) => ({ tag: place.tag, cost: costOf(place, own, ownBars) }))
        .sort((a, b) => a.cost - b.cost);
      if (best !== undefined) return best.tag;
    }
    return undefined;
  };
  setFont(ctx, `600 ${tagFont(theme)}`);
  for (const { lines, paths } of arrows)
    for (const end of bothEnds)
      for (const caption of joinBursts(ctx, paths, ({ line }) => lines.captions?.[line][end] ?? '')) {
        write(findPlace(lines, end, caption), colorOf(lines, caption.path, theme), true);
      }
  setFont(ctx, tagFont(theme));
  const calls = boxesOf(tile.calls, tile, scale);
  const freePlaceIn = (label: WaitLabel): Tag | undefined =>
    [...placesIn(ctx, label, tile, scale)].find(
      (tag) => crossings(tag) === 0 && fitsAmong(tag, tags, scale) && fitsAmong(tag, calls, scale),
    );
  for (const label of tile.runLabels ?? []) write(freePlaceIn(label), theme.hues[label.hue].text, false);
  for (const label of tile.waitLabels ?? []) write(freePlaceIn(label), theme.foreground, theme.outlined);
  return tags;
}

function colorOf(lines: ArrowLines, path: MessagePath, theme: Theme): string {
  if (isFailedResponse(lines, path)) return theme.alarm;
  const hue = lines.hue[path.line];
  return hue === grayHue ? theme.dim : theme.hues[hue].fill;
}

/** A place that begins beyond the edge stays there, because its arrow is out of view. */
function withinRightEdge(place: Place, scale: Scale): Place {
  const { tag } = place;
  if (tag.left > scale.width) return place;
  return { ...place, tag: { ...tag, left: Math.min(tag.left, scale.width - tag.width) } };
}

/** The whole text, the text without its untraced peer, and its start within `room`. */
function shorterTexts(ctx: CanvasRenderingContext2D, text: string, room: number): ReadonlySet<string> {
  const withoutPeer = text.replace(/ [←→] \S+/, '');
  const start = room < minShortenedWidth ? withoutPeer : fitText(ctx, withoutPeer, room);
  return new Set([text, withoutPeer, start || withoutPeer]);
}

/** Arrows between the same lanes that have one name and no room for it between them share a caption, such as `line ×10`. */
function joinBursts(
  ctx: CanvasRenderingContext2D,
  paths: readonly MessagePath[],
  textOf: (path: MessagePath) => string,
): readonly Caption[] {
  const keyOf = (path: MessagePath): string => `${path.segments[0].y0} ${path.segments.at(-1)!.y1} ${textOf(path)}`;
  const bursts: { path: MessagePath; count: number; segments: Segment[] }[] = [];
  const latest = new Map<string, (typeof bursts)[number]>();
  for (const path of paths.filter((each) => textOf(each) !== '').sort((a, b) => a.segments[0].x0 - b.segments[0].x0)) {
    const burst = latest.get(keyOf(path));
    if (burst !== undefined && path.segments[0].x0 - burst.path.segments[0].x0 < tagWidth(ctx, textOf(path))) {
      burst.path = path;
      burst.count++;
      burst.segments.push(...path.segments);
    } else {
      bursts.push({ path, count: 1, segments: [...path.segments] });
      latest.set(keyOf(path), bursts.at(-1)!);
    }
  }
  return bursts.map(({ path, count, segments }) => ({
    path,
    own: new Set(segments),
    text: count === 1 ? textOf(path) : `${textOf(path)} ×${count}`,
  }));
}

function boxesOf({ from, to, row }: Tile['calls'], { originNs }: Tile, scale: Scale): readonly Tag[] {
  return Array.from(row, (each, at) => ({
    text: '',
    left: xOf(scale, originNs + from[at]),
    width: (to[at] - from[at]) / scale.nsPerPixel,
    top: middleOf(scale, each) - tagHeight / 2,
  }));
}

/** The room that no caption may take. */
function headOf({ segments }: MessagePath): Tag {
  const { x0, y0, x1, y1 } = segments.at(-1)!;
  const share = headRadius / (Math.hypot(x1 - x0, y1 - y0) || 1);
  return { text: '', left: x1 - (x1 - x0) * share - headRadius, width: 2 * headRadius, top: y1 - (y1 - y0) * share - tagHeight / 2 };
}

/** On both sides of an end of an arrow, at the height of its call. */
function placesInLane(row: number, x: number, caption: Pick<Tag, 'text' | 'width'>, scale: Scale): readonly Place[] {
  if (row < 0) return [];
  const top = Math.round(middleOf(scale, row) - tagHeight / 2);
  const lefts = [x - headRadius - caption.width, x + headRadius];
  return lefts.map((left) => ({ tag: { ...caption, top, left }, cost: costs.ownLane, isInOwnLane: true }));
}

/** On both sides of an arrow, from one of its ends on. `reach`: for this part of its height. */
function placesAlong({ segments }: MessagePath, end: 'send' | 'receive', text: string, width: number, reach: number): readonly Place[] {
  const segment = segments[end === 'send' ? 0 : segments.length - 1];
  const [fromY, toY] = end === 'send' ? [segment.y0, segment.y1] : [segment.y1, segment.y0];
  const count = Math.max(1, Math.min(100, (Math.abs(toY - fromY) * reach - tagHeight / 2) / step));
  const isAtAnEnd = (at: number): boolean => at * step <= endPixels || Math.abs(toY - fromY) - tagHeight - at * step <= endPixels;
  return Array.from({ length: count }, (_, at) => {
    if (!isAtAnEnd(at)) return [];
    const top = Math.round(fromY + Math.sign(toY - fromY) * (tagHeight / 2 + at * step) - tagHeight / 2);
    const [left, right] = extentAt(segment, top);
    return [right + 1, left - 1 - width].map((x) => ({ tag: { text, width, top, left: x }, cost: at * step, isInOwnLane: false }));
  }).flat();
}

/** Within a bar, the longest text first, and from the middle outward. */
function* placesIn(ctx: CanvasRenderingContext2D, { from, to, row, texts }: WaitLabel, { originNs }: Tile, scale: Scale): Generator<Tag> {
  const [left, right] = [Math.max(0, xOf(scale, originNs + from)), Math.min(scale.width, xOf(scale, originNs + to))];
  const top = middleOf(scale, row) - tagHeight / 2;
  for (const text of texts) {
    const width = tagWidth(ctx, text);
    const slack = (right - left - width) / 2;
    for (let shift = 0; shift < slack; shift += step)
      for (const side of [-1, 1]) yield { text, width, top, left: left + slack + side * shift };
  }
}

/** The left and right end of the part of a line that is as high as a tag. */
function extentAt({ x0, y0, x1, y1 }: Segment, top: number): readonly [number, number] {
  const xAt = (y: number): number => x0 + (x1 - x0) * Math.max(0, Math.min(1, (y - y0) / (y1 - y0) || 0));
  return y0 <= y1 ? [xAt(top), xAt(top + tagHeight)] : [xAt(top + tagHeight), xAt(top)];
}

function crosses(segment: Segment, { left, top, width }: Tag): boolean {
  if (Math.max(segment.y0, segment.y1) <= top || Math.min(segment.y0, segment.y1) >= top + tagHeight) return false;
  const [from, to] = extentAt(segment, top);
  return to > left && from < left + width;
}

function endsBeside({ x0, y0, x1, y1 }: Segment, { left, top, width }: Tag): boolean {
  const isBeside = (x: number, y: number): boolean => x > left && x < left + width && Math.abs(y - top - tagHeight / 2) < tagHeight;
  return isBeside(x0, y0) || isBeside(x1, y1);
}

function writeTag(ctx: CanvasRenderingContext2D, { text, left, top }: Tag, color: string, halo: string | null): void {
  const [x, y] = [Math.round(left + tagPadding), top + tagHeight / 2 + 0.5];
  ctx.textBaseline = 'middle';
  if (halo !== null) {
    ctx.strokeStyle = halo;
    ctx.lineWidth = 4;
    ctx.lineJoin = 'round';
    ctx.strokeText(text, x, y);
  }
  ctx.fillStyle = color;
  ctx.fillText(text, x, y);
}
