// Adds the debugger to a view: its bar, the line at the time of the stop, and the controls of the stopped threads.

import { traceTime } from '../../src/model/trace/standstills.ts';
import type { DebugState } from '../../src/protocol/debugMessages.ts';
import type { DebugRequest } from '../../src/protocol/editorMessages.ts';
import type { Overview } from '../../src/protocol/timelineSource.ts';
import { t } from '../../src/text/translate.ts';
import { element } from '../dom/element.ts';
import { listenToKeys } from '../input/keyboard.ts';
import { fractionAt, type TimeWindow } from '../state/timeWindow.ts';
import type { ViewParts } from '../view/showTrace.ts';
import type { ViewContext } from '../view/viewContext.ts';
import { createDebugBar } from './debugBar.ts';
import { followFocus } from './followFocus.ts';
import { ThreadControls } from './threadControls.ts';

type Post = (request: DebugRequest) => void;

/** Shows the state of the debugger; null if the trace is not being debugged. */
export type ShowDebugState = (state: DebugState | null) => void;

/** A thread that runs for longer than this was continued and not stepped. */
const resumeFollowingMs = 1000;

export function addDebugView(parts: ViewParts, post: Post): ShowDebugState {
  const { context, area, panels, frame } = parts;
  let state: DebugState | null = null;
  let resumeTimer: ReturnType<typeof setTimeout> | undefined;
  const addBreakpoint = (): void => {
    if (state !== null && frame.element.isConnected) offerBreakpoints(context, post).catch(context.onError);
  };
  const bar = createDebugBar(context.links, addBreakpoint);
  const controls = new ThreadControls(context, post);
  const now = element('div', { class: 'now', hidden: true }, element('span', {}, t('now')));
  const setFocus = followFocus(parts, bar.showStack);
  panels.toolbar.element.after(bar.element);
  area.lanes.timeline.append(now);
  area.lanes.timeline.before(controls.element);
  context.store.subscribe(({ window }) => placeNow(now, state, window, parts.trace.overview));
  listenToKeys(document, area.lanes.timeline, [{ id: 'breakpoint', keys: ['b'], scope: 'page' }], addBreakpoint);
  return (next) => {
    if (next?.focus) clearTimeout(resumeTimer);
    else if (state?.focus) resumeTimer = setTimeout(() => resumeFollowing(parts), resumeFollowingMs);
    if (!next?.focus || !state?.focus) bar.showText(next?.focus ? t('Paused') : t('Running in the debugger'));
    state = next;
    bar.element.hidden = state === null;
    frame.element.classList.toggle('debugged', state !== null);
    controls.show(state?.stops ?? []);
    placeNow(now, state, context.store.get().window, parts.trace.overview);
    setFocus(state?.focus ?? null);
  };
}

function placeNow(line: HTMLElement, state: DebugState | null, window: TimeWindow, { standstills = [] }: Overview): void {
  const fraction = state?.focus ? fractionAt(window, traceTime(standstills, state.focus.position.timeNs)) : -1;
  line.hidden = fraction < 0 || fraction > 1;
  line.style.left = `${fraction * 100}%`;
}

function resumeFollowing({ live, trace, context: { navigation } }: ViewParts): void {
  if (!live.following.isActive) live.toggleFollowing(navigation, navigation.bounds, trace);
}

async function offerBreakpoints({ source, store, announcer }: ViewContext, post: Post): Promise<void> {
  const { selection } = store.get();
  const offers = selection === null ? [] : await source.breakpoints(selection);
  if (offers.length > 0) post({ kind: 'addBreakpoint', offers });
  else announcer.showToast(t('Select an async function, one of its calls or a message first'));
}
