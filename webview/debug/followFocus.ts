// Follows the debugger on the timeline: selects the task of its stack frame, and moves the time of the stop into view.

import type { SourceLocation } from '../../src/model/trace/sourceLocation.ts';
import { traceTime } from '../../src/model/trace/standstills.ts';
import type { ActivityLink } from '../../src/protocol/activityTable.ts';
import type { DebugFocus, DebugState } from '../../src/protocol/debugMessages.ts';
import type { AsyncFrame, Selection, TimelineSource } from '../../src/protocol/timelineSource.ts';
import { pictureOf, selectedRowOf } from '../state/viewState.ts';
import type { ViewParts } from '../view/showTrace.ts';
import { type PlacedStop, placeStop } from './stopSequence.ts';

const minHistoryNs = 20e6;
const rowsBelow = 2;

/** Returns the function that takes the state of the debugger. A stop can arrive before its records, so it is looked up again after each live update. */
export function followFocus(parts: ViewParts, onFound: (found: FocusedTask, stop: PlacedStop) => void): (state: DebugState | null) => void {
  const { source, store, onError } = parts.context;
  let current: DebugFocus | null = null;
  let location: SourceLocation | null = null;
  let isShown = false;
  let followsStep = false;
  let stop: PlacedStop | null = null;

  const lookUp = async (): Promise<void> => {
    const focus = current;
    if (focus === null || isShown) return;
    const found = await findFocus(source, focus, location);
    if (found === null || focus !== current || isShown) return;
    isShown = true;
    stop = placeStop(stop, { timeNs: focus.position.timeNs, followsStep, title: found.title, activity: found.activity });
    await reveal(parts, found, stop);
    // Until now, the details were those of the stop before.
    if (focus === current) onFound(found, stop);
  };
  store.subscribe((now, before) => {
    if (now.generation !== before.generation) lookUp().catch(onError);
  });
  return (state) => {
    const focus = state?.focus ?? null;
    followsStep = state?.isStepping === true;
    if (JSON.stringify(focus) === JSON.stringify(current)) return;
    current = focus;
    location = state && locationOfFocus(state);
    isShown = false;
    lookUp().catch(onError);
  };
}

/** Null for a caller on the same stack, whose line the view is not told. */
function locationOfFocus({ stops, focus }: DebugState): SourceLocation | null {
  return stops.find(({ position }) => JSON.stringify(position) === JSON.stringify(focus?.position))?.location ?? null;
}

/** Gives the task its own lanes, and shows its life so far, and as much time before it. */
async function reveal({ context }: ViewParts, found: FocusedTask, { timeNs: clockNs, followsStep }: PlacedStop): Promise<void> {
  const { task, selection, location, isCallerSelected } = found;
  const { source, store, navigation, selecting, ownLanes } = context;
  await ownLanes.showStop(task.kind === 'task' ? task : null, { followsStep, isOfActivity: found.activity !== null });
  store.update({ stop: location === null || isCallerSelected ? null : { selection, location } });
  // Revealing an item without a lane, such as the code of a package, would replace the lanes and their axis.
  const { swimLanes } = store.get();
  const hasLanesOfCalls = swimLanes !== null && swimLanes.activities === undefined;
  const [{ fromNs, row }, overview] = await Promise.all([
    source.locate(task),
    source.overview(),
    selecting.select(selection, { reveal: hasLanesOfCalls ? 'no' : 'pan' }),
  ]);
  if (store.get().selection !== selection) return;
  // The first of the other calls are below the task. The selection may be one of its callers.
  if (store.get().rowOptions.subject || hasLanesOfCalls)
    for (const each of [Math.min(row + rowsBelow, store.get().rows.length - 1), row, selectedRowOf(store.get())])
      if (each >= 0) navigation.scrollToRow(each);
  const nowNs = traceTime(overview.standstills ?? [], clockNs);
  const historyNs = Math.min(nowNs, Math.max(minHistoryNs, 2 * (nowNs - fromNs)));
  const window = { fromNs: nowNs - historyNs, toNs: nowNs + historyNs / 5 };
  navigation.setDuration(Math.max(overview.durationNs, window.toNs), null);
  if (pictureOf(store.get()) === undefined) navigation.goTo(window);
  else navigation.showStop(nowNs);
}

export interface FocusedTask {
  /** A slice if the thread has stopped after its task. */
  readonly task: Selection;
  readonly title: string;
  /** Where the debugger holds the task. */
  readonly location: SourceLocation | null;
  readonly callers: readonly AsyncFrame[];
  readonly activity: ActivityLink | null;
  /** The current slice or wait of the frame's task, whose details show its causes. */
  readonly selection: Selection;
  readonly isCallerSelected: boolean;
}

/**
 * Finds the stack frame that the debugger shows in the trace: its task, and the call stack around it.
 * Returns null if the stop is not in the trace yet.
 */
async function findFocus(
  source: TimelineSource,
  { position, asyncFrame }: DebugFocus,
  location: SourceLocation | null,
): Promise<FocusedTask | null> {
  // Without an id, a task is found by the record of the stop, which is the thread's last one.
  const [stopped, task] = await Promise.all([source.findTask({ ...position, taskId: 0 }), source.findTask(position)]);
  if (stopped === null || task === null) return null;
  const [{ title }, callers, activity] = await Promise.all([source.detail(task), source.asyncStack(task), source.activityOf(task)]);
  const caller = asyncFrame === null ? undefined : findCaller(callers, asyncFrame);
  const selection = await source.latestStep(caller?.select ?? task);
  return { task, title, location, callers, activity, selection, isCallerSelected: caller !== undefined };
}

/** V8 reports the line of the call and the trace that of the `await`. If they differ, the function's name decides. */
function findCaller(callers: readonly AsyncFrame[], { name, location }: NonNullable<DebugFocus['asyncFrame']>): AsyncFrame | undefined {
  const inFile = callers.filter(({ source }) => source?.file === location.file);
  return (
    inFile.find(({ source }) => source?.line === location.line) ??
    inFile.find((caller) => caller.name.split('.').at(-1) === name.split('.').at(-1))
  );
}
