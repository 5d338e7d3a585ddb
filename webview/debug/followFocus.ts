// Follows the debugger on the timeline: selects the task of its stack frame, and moves the time of the stop into view.

import { traceTime } from '../../src/model/trace/standstills.ts';
import type { Nanoseconds } from '../../src/model/units.ts';
import type { DebugFocus } from '../../src/protocol/debugMessages.ts';
import type { ViewParts } from '../view/showTrace.ts';
import { type FocusedTask, findFocus } from './findFocus.ts';

const minHistoryNs = 20e6;

/** Returns the function that sets the focus. A stop can arrive before its records, so it is looked up again after each live update. */
export function followFocus(parts: ViewParts, onFound: (found: FocusedTask) => void): (focus: DebugFocus | null) => void {
  const { source, store, onError } = parts.context;
  let current: DebugFocus | null = null;
  let isShown = false;

  const lookUp = async (): Promise<void> => {
    const focus = current;
    if (focus === null || isShown) return;
    const found = await findFocus(source, focus);
    if (found === null || focus !== current || isShown) return;
    isShown = true;
    onFound(found);
    await reveal(parts, found, focus.position.timeNs);
  };
  store.subscribe((now, before) => {
    if (now.generation !== before.generation) lookUp().catch(onError);
  });
  return (focus) => {
    if (JSON.stringify(focus) === JSON.stringify(current)) return;
    current = focus;
    isShown = false;
    lookUp().catch(onError);
  };
}

/** Shows the life of the task so far, and as much time before it. */
async function reveal({ context }: ViewParts, { task, selection }: FocusedTask, clockNs: Nanoseconds): Promise<void> {
  const { source, store, navigation, selecting } = context;
  const [{ fromNs }, overview] = await Promise.all([
    source.locate(task),
    source.overview(),
    selecting.select(selection, { reveal: 'pan' }),
  ]);
  if (store.get().selection !== selection) return;
  const nowNs = traceTime(overview.standstills ?? [], clockNs);
  const historyNs = Math.min(nowNs, Math.max(minHistoryNs, 2 * (nowNs - fromNs)));
  const window = { fromNs: nowNs - historyNs, toNs: nowNs + historyNs / 5 };
  navigation.setDuration(Math.max(overview.durationNs, window.toNs), null);
  navigation.goTo(window);
}
