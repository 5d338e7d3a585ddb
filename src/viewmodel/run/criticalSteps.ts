// The steps and parts of a critical path, with the words and colors of the timeline.

import type { PathStep } from '../../analysis/path/pathSteps.ts';
import type { PartLabel } from '../../analysis/workload/partLabels.ts';
import type { RunTime } from '../../analysis/workload/runTime.ts';
import type { Occurrence, TimePart } from '../../analysis/workload/timeParts.ts';
import { grayHue, hueOfThread } from '../../layout/hue.ts';
import { entryOf } from '../../model/entryOf.ts';
import type { LaneIndex } from '../../model/trace/indexes.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import type { Action, ActionTotal, StoryItem } from '../../protocol/runStory.ts';
import { actionOfLabel, actionOfPart } from '../../report/actions.ts';
import { notableTimeOf } from '../../report/mainPart.ts';
import { isOnLanes } from './numberFindings.ts';
import type { ActionStep } from './steps.ts';

/** In order of time. */
export function* criticalSteps(trace: Trace, time: RunTime): Generator<ActionStep> {
  const actionsByThread = trace.threads.map(() => new Map<PartLabel, Action>());
  for (const { label, step, offCpu, fromNs, toNs } of time) {
    const action = entryOf(actionsByThread[step.thread], label, () => actionOfLabel(trace, label, step.thread));
    yield { fromNs, toNs, ...offCpu, action, hue: hueOf(trace, label, step), select: itemOf(trace, step) };
  }
}

export function totalOfPart(trace: Trace, part: TimePart): ActionTotal {
  return {
    ...notableTimeOf(part),
    action: actionOfPart(trace, part),
    hue: hueOf(trace, part, part.longest),
    select: itemOf(trace, part.longest),
  };
}

/** Whether a step is drawn on one of the lanes, or is named after a function of theirs that waited for it. */
export function isStepOnLanes(trace: Trace, step: PathStep, lanes: ReadonlySet<LaneIndex>): boolean {
  const { tasks, waits, strings } = trace;
  const waiter = step.chain === null || step.what === 'ran' ? -1 : waits.task[step.chain.wait];
  const isNamedAfterWaiter = waiter >= 0 && tasks.thread[waiter] === step.thread && strings[tasks.name[waiter]] === step.name;
  return (isNamedAfterWaiter && lanes.has(tasks.lane[waiter])) || isOnLanes(trace, itemOf(trace, step), lanes);
}

/** The end of the last wait with an unknown cause before which the path is only presumed to lead through a timer. */
export function endOfGuessedTimer(trace: Trace, time: RunTime): Nanoseconds | undefined {
  let foundNs: Nanoseconds | undefined;
  /** The end of the last wait for a timer, unless a message has followed it. */
  let timerEndNs = -1;
  for (const { label, step } of time) {
    const { startNs, endNs, row } = step;
    // The timer does not count if more work than waiting has followed it.
    const isAfterTimer = row !== null && timerEndNs > Math.max(trace.waits.startNs.at(row.index), startNs - (endNs - startNs));
    if (step.isGuess && isAfterTimer) foundNs = endNs;
    if (step.what === 'message') timerEndNs = -1;
    else if (label.kind === 'timer') timerEndNs = endNs;
  }
  return foundNs;
}

function hueOf(trace: Trace, { kind }: PartLabel, { thread }: Pick<Occurrence, 'thread'>): number {
  return kind === 'tracer' ? grayHue : hueOfThread(trace, thread);
}

function itemOf(trace: Trace, { thread, row }: Pick<Occurrence, 'thread' | 'row'>): StoryItem {
  return row === null || row.kind === 'span' ? { kind: 'lane', index: trace.threads[thread].lane } : { kind: row.kind, index: row.index };
}
