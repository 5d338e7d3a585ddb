// Keeps the lanes of a debug session: those of the calls at its stops, and those of its findings.

import { type DebugHistory, isStopSubject, type PastStop } from '../../src/layout/rows/rowLayout.ts';
import { type DebugState, maxFindingCalls } from '../../src/protocol/debugMessages.ts';
import { sameColumns } from '../state/stepWindows.ts';
import { pictureOf } from '../state/viewState.ts';
import type { ViewParts } from '../view/showTrace.ts';

export interface HeldLanes {
  /** Null when the session has ended. */
  show(state: DebugState | null): void;
  /** Keeps only the calls at the current stops and those of findings. If no thread is stopped, shows all lanes again. */
  clear(): void;
}

export function holdLanes(parts: ViewParts): HeldLanes {
  const { store, rowControl, ownLanes, onError } = parts.context;
  let state: DebugState | null = null;
  let clearedStops = new Set<number>();
  /** By task: the latest stop when its finding arrived. */
  const findingCalls = new Map<number, number>();
  /** As JSON. */
  let sent: string | undefined;

  function historyOf(stops: readonly PastStop[]): DebugHistory {
    const involved = store.get().story?.findings.flatMap((finding) => finding.involved ?? []) ?? [];
    for (const task of involved) if (!findingCalls.has(task)) findingCalls.set(task, stops.at(-1)?.timeNs ?? 0);
    const calls = Array.from(findingCalls, ([task, afterNs]) => ({ task, afterNs }));
    return { stops, findingCalls: calls.slice(-maxFindingCalls) };
  }

  function update(): void {
    const stops = state?.history.filter(({ timeNs }) => !clearedStops.has(timeNs)) ?? [];
    const history = stops.length === 0 ? undefined : historyOf(stops);
    if (JSON.stringify(history) === sent) return;
    sent = JSON.stringify(history);
    rowControl.setDebugged(history).catch(onError);
  }

  store.subscribe((now, before) => {
    if (now.excerptChanges !== before.excerptChanges) findingCalls.clear();
    if (now.story !== before.story) queueMicrotask(update);
  });
  holdColumns(parts);
  return {
    show(newest) {
      if (state !== null && newest === null) ownLanes.endStop().catch(onError);
      state = newest;
      update();
    },
    clear() {
      const current = new Set(state?.stops.map(({ position }) => position.timeNs));
      clearedStops = new Set(state?.history.map(({ timeNs }) => timeNs).filter((timeNs) => !current.has(timeNs)));
      findingCalls.clear();
      if (current.size === 0) ownLanes.endStop().catch(onError);
      update();
    },
  };
}

/** The visible range is one of real time, so each new step would stretch or squeeze the others. */
function holdColumns({ context: { store, navigation }, live, trace }: ViewParts): void {
  let wasOfStops = false;
  store.subscribe((now, before) => {
    if (now.swimLanes === before.swimLanes) return;
    const isOfStops = now.rowOptions.debugged !== undefined && isStopSubject(now.rowOptions.subject);
    const holds = isOfStops && wasOfStops && !live.following.isActive;
    wasOfStops = isOfStops;
    const picture = pictureOf(now);
    const earlier = pictureOf(before);
    if (!holds || picture === undefined || earlier === undefined) return;
    const window = sameColumns(picture, earlier, now.window);
    navigation.setDuration(Math.max(trace.overview.durationNs, now.swimLanes!.durationNs), window);
  });
}
