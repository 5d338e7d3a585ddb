// The state of the Messages view, and all changes of it: the options, the visible range and the selection.

import { type DiagramOptions, type DiagramSlice, defaultDiagramOptions, type Extent, findMore } from '../../src/layout/diagram/diagram.ts';
import type { DiagramFocus, FocusTarget, Move } from '../../src/protocol/diagramFocus.ts';
import type { TimelineSource } from '../../src/protocol/timelineSource.ts';
import type { StoredDiagram } from '../host/storedDiagram.ts';
import { createSerialQueue } from '../state/serialQueue.ts';
import { createStore, type Store } from '../state/viewState.ts';
import { clamp, openingRange, rangeAround, rangeOfWhole } from './diagramRanges.ts';

export interface DiagramState {
  readonly options: DiagramOptions;
  /** Null until it has been loaded. */
  readonly diagram: Awaited<ReturnType<TimelineSource['diagram']>> | null;
  readonly range: Extent;
  readonly slice: DiagramSlice | null;
  readonly focus: DiagramFocus | null;
}

type Source = Pick<TimelineSource, 'diagram' | 'diagramSlice' | 'diagramFocus' | 'whenComplete'>;

/** The smallest visible range. */
const minSpans = { logical: 8, real: 2000 };
const maxUnfolded = 1000;

/** Requests run one at a time, so that each answer fits the diagram that is shown. */
export class DiagramControl {
  readonly store: Store<DiagramState> = createStore<DiagramState>({
    options: defaultDiagramOptions,
    diagram: null,
    range: { fromX: 0, toX: 1 },
    slice: null,
    focus: null,
  });
  /** Whether the end of a live trace stays in view. */
  isFollowing = false;
  readonly #source: Source;
  readonly #columns: () => number;
  readonly #onError: (error: unknown) => void;
  readonly #queue = createSerialQueue();
  #isSliceQueued = false;
  /** Until then, each new diagram opens at its own best place. */
  #isTouched = false;
  readonly #isRunning: () => boolean;

  /** `columns`: how many fit into the view at the usual zoom. */
  constructor(source: Source, columns: () => number, isRunning: () => boolean, onError: (error: unknown) => void) {
    this.#isRunning = isRunning;
    this.#source = source;
    this.#columns = columns;
    this.#onError = onError;
  }

  /** Loads the diagram again, after a change of the trace or of the options. What is in view stays there. */
  reload(change: Partial<DiagramOptions> = {}): Promise<void> {
    this.#isTouched ||= Object.keys(change).length > 0;
    return this.#enqueue(() => this.#load({ ...this.store.get().options, ...change }));
  }

  /** Keeps the end in view from now on. */
  follow(): Promise<void> {
    this.isFollowing = this.#isTouched = true;
    return this.reload();
  }

  /** Call it when another part of a long run has been loaded. The next diagram opens at its own best place. */
  forgetDiagram(): void {
    void this.#enqueue(async () => this.store.update({ diagram: null, slice: null, focus: null }));
  }

  clearSelection(): void {
    // An answer that is on its way would bring the selection back.
    void this.#enqueue(async () => {
      this.#isTouched ||= this.store.get().focus !== null;
      this.store.update({ focus: null });
    });
  }

  /** Null while the view places itself. */
  capture(): StoredDiagram | null {
    const { options, range, slice, focus, diagram } = this.store.get();
    if (!this.#isTouched || diagram === null || (this.isFollowing && this.#isRunning())) return null;
    const dot = slice?.dots.find(({ x }) => x >= range.fromX && x <= range.toX);
    const anchor = dot === undefined ? null : { x: dot.x, timeNs: dot.timeNs };
    return { options, range, anchor, selected: focus && { point: focus.point, timeNs: focus.timeNs } };
  }

  restore({ options: stored, range, anchor, selected }: StoredDiagram): Promise<void> {
    const options = { ...defaultDiagramOptions, ...stored };
    [this.#isTouched, this.isFollowing] = [true, false];
    return this.#enqueue(async () => {
      const diagram = await this.#source.diagram(options);
      const find = (target: FocusTarget): Promise<DiagramFocus | null> => this.#source.diagramFocus(options, target);
      const same = selected && (await find({ kind: 'point', point: selected.point, move: 'stay' }));
      const focus = selected === null || same?.timeNs === selected.timeNs ? same : await find({ kind: 'time', at: selected.timeNs });
      const isInPlace =
        anchor === null ||
        (await this.#source.diagramSlice(options, range)).dots.some(({ x, timeNs }) => x === anchor.x && timeNs === anchor.timeNs);
      const shift = isInPlace ? 0 : ((await find({ kind: 'time', at: anchor.timeNs }))?.x ?? anchor.x) - anchor.x;
      await this.#show({ options, diagram, focus, slice: null }, { fromX: range.fromX + shift, toX: range.toX + shift });
    });
  }

  /** Resolves to false if there is no such point. */
  async select(target: FocusTarget | (() => FocusTarget)): Promise<boolean> {
    let isFound = false;
    await this.#enqueue(async () => {
      const wanted = typeof target === 'function' ? target() : target;
      let focus = await this.#source.diagramFocus(this.store.get().options, wanted);
      if (focus?.isFolded) {
        await this.#load(this.#unfolding(focus.timeNs));
        focus = await this.#source.diagramFocus(
          this.store.get().options,
          wanted.kind === 'items' ? wanted : { kind: 'point', point: focus.point, move: 'stay' },
        );
      }
      if (focus === null) return;
      isFound = this.#isTouched = true;
      this.isFollowing = false;
      const { fromX, toX } = this.store.get().range;
      const margin = (toX - fromX) * 0.08;
      const isVisible = focus.x >= fromX + margin / 4 && focus.x <= toX - margin;
      await this.#show({ focus }, isVisible ? { fromX, toX } : rangeAround(focus.x, toX - fromX, wanted.kind === 'items' ? 0.75 : 0.4));
    });
    return isFound;
  }

  /** Selects the next event that has the words, once the whole trace has been read. Resolves to false if there is none. */
  async find(text: string): Promise<boolean> {
    const isWhole = this.store.get().diagram?.isPartial === false;
    if (!isWhole) {
      await this.#source.whenComplete();
      await this.reload();
    }
    return this.select(() => ({ kind: 'find', text, after: this.store.get().focus?.point ?? -1 }));
  }

  /** Without a selection, starts at the left of the view. */
  step(move: Move): Promise<boolean> {
    return this.select(() => {
      const { focus, range } = this.store.get();
      return focus === null ? { kind: 'position', at: range.fromX } : { kind: 'point', point: focus.point, move };
    });
  }

  unfold(atNs: number): Promise<void> {
    this.#isTouched = true;
    return this.#enqueue(() => this.#load(this.#unfolding(atNs)));
  }

  toggleName(name: string): Promise<void> {
    const { toggled } = this.store.get().options;
    return this.reload({ toggled: toggled.includes(name) ? toggled.filter((other) => other !== name) : [...toggled, name] });
  }

  /** `fraction`: the part of the width that stays in place. */
  zoom(factor: number, fraction: number): void {
    const { range, diagram, options } = this.store.get();
    const before = range.toX - range.fromX;
    const whole = Math.max(options.axis === 'logical' ? this.#columns() : 0, ((diagram?.toX ?? 0) - (diagram?.fromX ?? 0)) * 1.1);
    this.move(rangeAround(range.fromX + before * fraction, Math.max(minSpans[options.axis], Math.min(before * factor, whole)), fraction));
  }

  /** By a part of the width. */
  pan(part: number): void {
    const { fromX, toX } = this.store.get().range;
    this.move(rangeAround(fromX, toX - fromX, -part));
  }

  move(range: Extent): void {
    this.#isTouched = true;
    this.isFollowing = false;
    this.store.update({ range: clamp(range, this.store.get().diagram ?? range) });
    if (this.#isSliceQueued || fits(this.store.get())) return;
    this.#isSliceQueued = true;
    void this.#enqueue(async () => {
      this.#isSliceQueued = false;
      const { options, range: now } = this.store.get();
      this.store.update({ slice: await this.#sliceAround(options, now) });
    });
  }

  #enqueue(work: () => Promise<void>): Promise<void> {
    return this.#queue.enqueue(work).catch(this.#onError);
  }

  #unfolding(atNs: number): DiagramOptions {
    const { options } = this.store.get();
    return { ...options, unfolded: [...options.unfolded, atNs].slice(-maxUnfolded) };
  }

  async #load(options: DiagramOptions): Promise<void> {
    const diagram = await this.#source.diagram(options);
    const before = this.store.get();
    if (!this.#isTouched || before.diagram === null) return this.#open(options, diagram);
    const focus = before.focus && (await this.#source.diagramFocus(options, sameEvent(before, options)));
    const { fromX, toX } = before.range;
    const isSameAxis = before.diagram?.axis === options.axis;
    const times = timesInView(before);
    const span = isSameAxis
      ? toX - fromX
      : options.axis === 'logical'
        ? this.#columns()
        : Math.max(minSpans.real, (times.toNs - times.fromNs) * 1.2 || diagram.toX - diagram.fromX);
    let range: Extent;
    const wasWhole = !Object.values(findMore(before.diagram, before.range)).includes(true);
    const whole = wasWhole ? rangeOfWhole(diagram, this.#columns()) : null;
    if (whole !== null) range = whole;
    else if (this.isFollowing) range = rangeAround(diagram.toX, span, 0.97);
    else if (focus !== null && before.focus!.x >= fromX && before.focus!.x <= toX)
      range = rangeAround(focus.x, span, (before.focus!.x - fromX) / (toX - fromX));
    else range = await this.#rangeAtFirstDot(before, options, span);
    await this.#show({ options, diagram, focus, slice: null }, range);
  }

  /** A running program is followed. When it has ended, the view goes to what matters most, and selects a violation. */
  async #open(options: DiagramOptions, diagram: NonNullable<DiagramState['diagram']>): Promise<void> {
    const span = options.axis === 'logical' ? this.#columns() : diagram.toX - diagram.fromX;
    this.isFollowing = this.#isRunning();
    // The panel of a simulated run lists its faults, which a selection would push down.
    const violated = this.isFollowing || diagram.simulation !== undefined ? [] : diagram.invariants.filter(({ isViolated }) => isViolated);
    const { items } = violated.find(({ isCertain }) => isCertain) ?? violated.at(0) ?? {};
    const focus = items === undefined ? null : await this.#source.diagramFocus(options, { kind: 'items', items });
    const range = this.isFollowing ? (rangeOfWhole(diagram, span) ?? rangeAround(diagram.toX, span, 0.97)) : openingRange(diagram, span);
    await this.#show({ options, diagram, focus, slice: null }, range);
  }

  /** After a change of the size of the view, unless the user has chosen the range. */
  refit(): void {
    void this.#enqueue(async () => {
      const { options, diagram } = this.store.get();
      if (!this.#isTouched && diagram !== null) await this.#open(options, diagram);
    });
  }

  async #rangeAtFirstDot({ slice, range }: DiagramState, options: DiagramOptions, span: number): Promise<Extent> {
    const dot = slice?.dots.find(({ x }) => x >= range.fromX && x <= range.toX);
    const found = dot && (await this.#source.diagramFocus(options, { kind: 'time', at: dot.timeNs }));
    return found ? rangeAround(found.x, span, (dot.x - range.fromX) / (range.toX - range.fromX)) : rangeAround(range.fromX, span, 0);
  }

  /** Changes the state at once, so that no frame has the slice of one diagram and the range of another. */
  async #show(change: Partial<DiagramState>, wanted: Extent): Promise<void> {
    const next = { ...this.store.get(), ...change };
    const range = clamp(wanted, next.diagram ?? wanted);
    this.store.update({ ...change, range, slice: fits({ ...next, range }) ? next.slice : await this.#sliceAround(next.options, range) });
  }

  /** Three times as wide, unless only the visible part can be drawn in detail. */
  async #sliceAround(options: DiagramOptions, { fromX, toX }: Extent): Promise<DiagramSlice> {
    const widened = (part: number): Extent => ({ fromX: fromX - (toX - fromX) * part, toX: toX + (toX - fromX) * part });
    const wide = await this.#source.diagramSlice(options, widened(1));
    const narrow = wide.density === null ? null : await this.#source.diagramSlice(options, widened(0.1));
    return narrow?.density === null ? narrow : wide;
  }
}

/** Points keep their indexes while the trace does. Events keep them while it grows. */
function sameEvent({ focus, diagram, options: before }: DiagramState, options: DiagramOptions): FocusTarget {
  const isSameTrace =
    JSON.stringify(before) !== JSON.stringify(options) && !diagram?.isPartial && before.showsOutput === options.showsOutput;
  return isSameTrace
    ? { kind: 'point', point: focus!.point, move: 'stay' }
    : { kind: 'items', items: [{ kind: 'event', index: focus!.event }] };
}

/** NaN if nothing is in view. */
export function timesInView({ slice, range, diagram }: DiagramState): { readonly fromNs: number; readonly toNs: number } {
  if (diagram?.axis === 'real') return { fromNs: range.fromX, toNs: range.toX };
  const isIn = (x: number): boolean => x >= range.fromX && x <= range.toX;
  const times = [
    ...(slice?.dots ?? []).flatMap(({ x, timeNs }) => (isIn(x) ? timeNs : [])),
    ...(slice?.folds ?? []).flatMap(({ fromX, toX, atNs, ns }) => (isIn(fromX) && isIn(toX) ? [atNs, atNs + ns] : [])),
  ];
  return times.length === 0 ? { fromNs: Number.NaN, toNs: Number.NaN } : { fromNs: Math.min(...times), toNs: Math.max(...times) };
}

/** Whether the slice covers the range, in enough detail. */
function fits({ slice, range }: DiagramState): boolean {
  if (slice === null || slice.fromX > range.fromX || slice.toX < range.toX) return false;
  return slice.density === null || slice.toX - slice.fromX < (range.toX - range.fromX) * 3.5;
}
