// The steps of a critical path, with the names and colors of the timeline.

import { reasonOfBackOff } from '../../analysis/calls/retries.ts';
import { codeBesideTick, synchronousCodeOf } from '../../analysis/path/codeOfStep.ts';
import { commandOfStep } from '../../analysis/path/commandOfStep.ts';
import { searchCriticalPath } from '../../analysis/path/criticalPath.ts';
import { offCpuOfStep, type PathStep } from '../../analysis/path/pathSteps.ts';
import type { Pausable } from '../../analysis/pausable.ts';
import { threadName } from '../../analysis/threadNames.ts';
import { isLoadingRecorded } from '../../analysis/time/threadWork.ts';
import { grayHue, hueOfThread } from '../../layout/hue.ts';
import { reasonCode } from '../../model/codes.ts';
import { entryOf } from '../../model/entryOf.ts';
import { resourceKinds } from '../../model/kinds/resourceKinds.ts';
import type { LaneIndex, TaskIndex, ThreadIndex } from '../../model/trace/indexes.ts';
import { baseName, type SourceLocation } from '../../model/trace/sourceLocation.ts';
import { threadOfEvent } from '../../model/trace/threadEvents.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { type TaskKind, taskKinds } from '../../model/vocabulary.ts';
import type { Action } from '../../protocol/runStory.ts';
import { type ActionKind, type ActionOf, createActions } from '../../report/actions.ts';
import { translateText } from '../../text/translate.ts';
import { ActionSteps } from './actionSteps.ts';
import { actionOfTopLevel } from './programSteps.ts';

/** The steps stay in memory, and a live trace computes them again and again. */
const [maxBlocks, maxLiveBlocks] = [80_000, 10_000];
const stepsBetweenPauses = 10_000;
const waitKinds: Partial<Record<TaskKind, ActionKind>> = { timer: 'timer', interval: 'timer', io: 'io' };
const commandActions = { recorded: 'command', presumed: 'presumedCommand' } as const;
/** Callbacks without a name are named after the function that they were passed to. */
const anonymous = /^(?:then|catch|finally|set(?:Timeout|Interval|Immediate)|top-level code|)$/;

export function* criticalSteps(trace: Trace): Pausable<ActionSteps> {
  const isLive = trace.header.ended === null && trace.header.excerpt === null;
  const actionOf = createActions();
  const steps = new ActionSteps();
  /** The end of the last wait for a timer, unless a message has followed it. */
  let timerEndNs = -1;
  const path = yield* searchCriticalPath(trace, { kind: 'run' }, isLive ? maxLiveBlocks : maxBlocks);
  const shared = yield* linesOfSeveralThreads(trace.threads.length > 1 ? path : []);
  for (const step of path) {
    const wait = step.row?.kind === 'wait' ? step.row.index : -1;
    const command = commandOfStep(trace, step);
    steps.push({
      fromNs: step.startNs,
      toNs: step.endNs,
      ...offCpuOfStep(trace, step),
      action:
        command === null
          ? actionOfStep(trace, step, actionOf, shared)
          : actionOf(commandActions[command.basis], command.name, step.location),
      hue: step.what === 'tracer' ? grayHue : hueOfThread(trace, step.thread),
      select: step.row ?? { kind: 'lane', index: trace.threads[step.thread].lane },
      waiter: waiterOf(trace, step),
      // Not if more work than waiting has followed the timer.
      presumesTimer: step.isGuess && timerEndNs > Math.max(trace.waits.startNs.at(wait), step.startNs - (step.endNs - step.startNs)),
    });
    if (step.what === 'message') timerEndNs = -1;
    else if (step.what === 'waited' && wait >= 0 && kindOfWait(trace, trace.waits.task[wait]) === 'timer') timerEndNs = step.endNs;
    if (steps.length % stepsBetweenPauses === 0) yield;
  }
  return steps;
}

const lineOf = ({ file, line }: SourceLocation): string => `${file}:${line}`;

/** An anonymous callback at such a line is named after its file instead of its thread, so that the line has one sum, as in `check`. */
function* linesOfSeveralThreads(path: Iterable<PathStep>): Pausable<ReadonlySet<string>> {
  const [firstThreads, shared] = [new Map<string, ThreadIndex>(), new Set<string>()];
  let count = 0;
  for (const { name, location, thread } of path) {
    if (location !== null && anonymous.test(name) && entryOf(firstThreads, lineOf(location), () => thread) !== thread)
      shared.add(lineOf(location));
    if (++count % stepsBetweenPauses === 0) yield;
  }
  return shared;
}

function actionOfStep(trace: Trace, step: PathStep, actionOf: ActionOf, shared: ReadonlySet<string>): Action {
  const { what, name, location, thread, row, isGuess } = step;
  const { tasks, slices, waits, events } = trace;
  const ownThread = threadName(trace, thread);
  const unnamed = location !== null && shared.size > 0 && shared.has(lineOf(location)) ? baseName(location.file) : ownThread;
  const subject = location === null || anonymous.test(name) ? unnamed : name;
  const blocking = (kind: ActionKind): Action | undefined => {
    const frame = synchronousCodeOf(trace, step);
    return frame && actionOf(kind, frame.name, frame.location, kind === 'blocked' ? ownThread : '');
  };
  const backOff = what === 'waited' && row?.kind === 'wait' ? reasonOfBackOff(trace, waits.task[row.index]) : null;
  if (backOff !== null) return actionOf('backOff', subject, location, translateText(backOff));
  const beside = codeBesideTick(trace, step);
  if (beside !== null) return actionOf('timerOrCode', subject, location, beside);
  switch (what) {
    case 'started':
      return actionOf('start', ownThread, location);
    case 'loaded':
      return actionOf('module', name, null);
    case 'tracer':
      return actionOf('tracer', '', null);
    case 'stopped':
      return actionOf('stopped', ownThread, null);
    case 'message':
      return blocking('blocked') ?? actionOf('message', ownThread, null);
    case 'ready':
      return blocking('blocked') ?? actionOf('ready', subject, location);
    case 'ran':
      if (row !== null && taskKinds[tasks.kind[slices.task[row.index]]] === 'root' && !isLoadingRecorded(trace, thread))
        return actionOfTopLevel(trace, row.index, actionOf);
      return blocking('run') ?? actionOf('run', subject, location);
    case 'waited':
      if (row === null) return actionOf('wait', subject, location);
      if (row.kind === 'event') return actionOf('exit', threadName(trace, threadOfEvent(trace, events.cause[row.index])), null);
      if (waits.reason[row.index] === reasonCode['Atomics.wait']) return actionOf('sleep', subject, location);
      return actionOf(isGuess ? 'unknown' : kindOfWait(trace, waits.task[row.index]), subject, location);
  }
}

function kindOfWait({ tasks }: Trace, task: TaskIndex): ActionKind {
  return resourceKinds[tasks.resource[task]] === 'child process' ? 'child' : (waitKinds[taskKinds[tasks.kind[task]]] ?? 'wait');
}

function waiterOf({ tasks, waits, strings }: Trace, { what, chain, name, thread }: PathStep): LaneIndex | undefined {
  const task = chain === null || what === 'ran' ? -1 : waits.task[chain.wait];
  return task >= 0 && tasks.thread[task] === thread && strings[tasks.name[task]] === name ? tasks.lane[task] : undefined;
}
