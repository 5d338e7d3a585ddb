// Gives steps, waits and arrows their positions in logical time, so that each has room for its words.

import { countBefore } from '../../model/columns/binarySearch.ts';
import type { TimeRange } from '../../model/trace/excerpt.ts';
import type { Nanoseconds } from '../../model/units.ts';
import type { Extent } from '../diagram/diagram.ts';
import { textWidth } from '../diagram/shapes.ts';
import { widthOfCycle } from './drawCycle.ts';
import { findRepetitions } from './findRepetitions.ts';
import { createLogicalAxis, type Need } from './logicalAxis.ts';
import {
  openWaitTexts,
  queuePath,
  type Repetition,
  repetitionAt,
  type ShownArrow,
  type ShownStep,
  type ShownWait,
  type StepPicture,
  stepLabel,
} from './stepPicture.ts';
import { breakInTwo } from './twoLines.ts';

export interface StepContent {
  readonly steps: readonly ShownStep[];
  readonly waits: readonly ShownWait[];
  readonly arrows: readonly ShownArrow[];
  readonly omitted: number;
  /** Set in a debug session. Room is then kept for further steps, so that the scale stays when they come. */
  readonly onlyGrows?: boolean;
  /** Set for the picture of a finding. That must fit a view, so the names of queues get no room of their own. */
  readonly finding?: Pick<StepPicture, 'cycle' | 'markInk'>;
}

const widths = { minStep: 24, padding: 10, repetition: 84, arrow: 10, margin: 6, openWait: 190, growingPicture: 900 };
/** Steps can have the same time, but each needs an interval of its own. */
const minStepNs = 1;

export function placeSteps(content: StepContent, foldsRepetitions: boolean, hasTwoLines = false): StepPicture {
  const steps = withOwnIntervals(content.steps);
  const repetitions = (foldsRepetitions ? findRepetitions(steps) : []).map((each) => ({ ...each, ...rangeOf(steps, each) }));
  const isShown = (item: TimeRange): boolean => !repetitions.some(({ fromNs, toNs }) => item.fromNs >= fromNs && item.toNs <= toNs);
  const shownSteps = steps.filter((_, at) => repetitionAt(repetitions, at) === undefined);
  const waits = content.waits.filter(isShown);
  const arrows = content.arrows.filter(isShown);
  const heads = findHeads(shownSteps);
  const cycle = content.finding?.cycle ?? [];
  const needs = [
    ...shownSteps.map((step) => needOf(step, widthOfStep(step, hasTwoLines))),
    ...repetitions.map((repetition) => needOf(repetition, widths.repetition)),
    ...(content.finding ? [] : heads).map((head) => needOf(head, textWidth(queuePath(head)) + widths.padding)),
    ...arrows.map((arrow) => needOf(arrow, widths.arrow + textWidth(arrow.caption))),
    ...longestBetweenSteps(waits, shownSteps).flatMap((wait) => needsOfWait(wait, cycle.length > 0)),
    ...shownSteps.flatMap(needsOfAnchors),
  ];
  const { xOf, width, folds } = createLogicalAxis(withMargins(needs, widthOfCycle(cycle), content.onlyGrows ? widths.growingPicture : 0));
  const place = <Item extends TimeRange>(item: Item): Item & Extent => ({ ...item, fromX: xOf(item.fromNs), toX: xOf(item.toNs) });
  return {
    steps: steps.map((step) => ({ ...place(step), onStackToX: xOf(step.onStackToNs) })),
    waits: waits.map((wait) => ({ ...place(wait), readyX: xOf(wait.readyNs) })),
    arrows: arrows.map(place),
    heads: heads.map(place),
    repetitions: repetitions.map(place),
    markInk: content.finding?.markInk ?? 'alarm',
    cycle,
    cycleX: width - widths.margin - widthOfCycle(cycle),
    omitted: content.omitted,
    hasTwoLines,
    width,
    folds,
  };
}

function widthOfStep(step: ShownStep, hasTwoLines: boolean): number {
  const lines = hasTwoLines ? breakInTwo(stepLabel(step)) : [stepLabel(step)];
  return Math.max(widths.minStep, ...lines.map((line) => textWidth(line) + widths.padding));
}

function withOwnIntervals(steps: readonly ShownStep[]): readonly ShownStep[] {
  const freeFrom = new Map<number, Nanoseconds>();
  return steps.map((step) => {
    const fromNs = Math.max(step.fromNs, freeFrom.get(step.threadRow) ?? 0);
    const toNs = Math.max(step.toNs, fromNs + minStepNs);
    freeFrom.set(step.threadRow, toNs);
    return { ...step, fromNs, toNs };
  });
}

/** It ends before the next step, which another thread may have started meanwhile. */
function rangeOf(steps: readonly ShownStep[], { first, end }: Repetition): TimeRange {
  return { fromNs: steps[first].fromNs, toNs: Math.min(steps[end - 1].toNs, steps[end].fromNs) };
}

type Head = Pick<ShownStep, 'threadRow' | 'queue' | 'after' | 'macrotask' | 'fromNs'> & { toNs: Nanoseconds };

function findHeads(steps: readonly ShownStep[]): readonly Head[] {
  const heads: Head[] = [];
  for (const own of Map.groupBy(steps, ({ threadRow }) => threadRow).values())
    for (const { threadRow, queue, after, macrotask, fromNs, toNs } of own) {
      const last = heads.at(-1);
      if (last?.threadRow === threadRow && last.queue === queue && last.macrotask === macrotask) last.toNs = toNs;
      else heads.push({ threadRow, queue, after, macrotask, fromNs, toNs });
    }
  return heads;
}

function needOf({ fromNs, toNs }: TimeRange, width: number): Need {
  return { fromNs, toNs: Math.max(toNs, fromNs + minStepNs), width };
}

/** Where steps are left out, several waits follow each other. Only the longest of them, or an open one, gets room for its words. */
function longestBetweenSteps(waits: readonly ShownWait[], steps: readonly ShownStep[]): readonly ShownWait[] {
  const stepsByRow = Map.groupBy(steps, ({ row }) => row);
  const gapOf = ({ row, fromNs }: ShownWait): string => {
    const own = stepsByRow.get(row) ?? [];
    return `${row} ${countBefore(own.length, (at) => own[at].fromNs <= fromNs)}`;
  };
  const lengthOf = ({ isOpen, fromNs, readyNs }: ShownWait): Nanoseconds => (isOpen ? Infinity : readyNs - fromNs);
  return Array.from(Map.groupBy(waits, gapOf).values(), (own) => own.reduce((a, b) => (lengthOf(b) > lengthOf(a) ? b : a)));
}

/** For a wait that never ends, the target matters more than the duration, unless a cycle names that target. */
function needsOfWait(wait: ShownWait, hasCycle: boolean): readonly Need[] {
  const { fromNs, readyNs, isOpen, duration, isEndedByLane } = wait;
  const text = isOpen ? openWaitTexts(wait).at(hasCycle ? -1 : 0)! : duration;
  return text === '' || isEndedByLane
    ? []
    : [needOf({ fromNs, toNs: readyNs }, Math.min(widths.openWait, textWidth(text) + widths.padding))];
}

function needsOfAnchors(step: ShownStep): readonly Need[] {
  const inside = step.anchors.filter(({ atNs }) => atNs > step.fromNs && atNs < step.toNs);
  return inside.map(({ atNs, share }) => ({ fromNs: step.fromNs, toNs: atNs, width: share * textWidth(stepLabel(step)) }));
}

function withMargins(needs: readonly Need[], cycleWidth: number, minWidth: number): readonly Need[] {
  const firstNs = needs.reduce((ns, { fromNs }) => Math.min(ns, fromNs), needs[0]?.fromNs ?? 0);
  const lastNs = needs.reduce((ns, { toNs }) => Math.max(ns, toNs), 0);
  return [
    needOf({ fromNs: 0, toNs: firstNs }, widths.margin),
    ...needs,
    needOf({ fromNs: lastNs, toNs: lastNs }, widths.margin + cycleWidth),
    // The spare room follows the margin, in which the open waits end.
    ...(minWidth > 0 ? [needOf({ fromNs: 0, toNs: lastNs + 2 * minStepNs }, minWidth)] : []),
  ];
}
