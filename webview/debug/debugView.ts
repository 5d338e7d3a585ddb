// Adds the debugger to a view: its bar, the line at the time of the stop, and the controls of the stopped threads.

import { isStopSubject } from '../../src/layout/rows/rowLayout.ts';
import { shortLocation } from '../../src/model/trace/sourceLocation.ts';
import { traceTime } from '../../src/model/trace/standstills.ts';
import type { DebugState } from '../../src/protocol/debugMessages.ts';
import type { DebugRequest } from '../../src/protocol/editorMessages.ts';
import type { AsyncFrame, Overview, Phrase } from '../../src/protocol/timelineSource.ts';
import { t } from '../../src/text/translate.ts';
import { button, element } from '../dom/element.ts';
import { icon } from '../dom/icons.ts';
import { listenToKeys } from '../input/keyboard.ts';
import { type LinkActions, phraseNodes } from '../panels/phrases.ts';
import type { ViewContext } from '../panels/viewContext.ts';
import { fractionInLanes, type ViewState } from '../state/viewState.ts';
import type { ViewParts } from '../view/showTrace.ts';
import type { FocusedTask } from './followFocus.ts';
import { followFocus } from './followFocus.ts';
import { holdLanes } from './heldLanes.ts';
import type { PlacedStop } from './stopSequence.ts';
import { ThreadControls } from './threadControls.ts';

type Post = (request: DebugRequest) => void;

/** Shows the state of the debugger; null if the trace is not being debugged. */
export type ShowDebugState = (state: DebugState | null) => void;

/** The view stays at a stop if the program reaches the next one within this time. */
const resumeFollowingMs = 1000;

export function addDebugView(parts: ViewParts, post: Post): ShowDebugState {
  const { context, area, panels, frame } = parts;
  let state: DebugState | null = null;
  let resumeTimer: ReturnType<typeof setTimeout> | undefined;
  const addBreakpoint = (): void => {
    if (state !== null) offerBreakpoints(context, post).catch(context.onError);
  };
  const heldLanes = holdLanes(parts);
  const bar = createDebugBar(context.links, addBreakpoint, heldLanes.clear);
  const controls = new ThreadControls(context, post);
  const now = element('div', { class: 'now', hidden: true }, element('span', {}, t('now')));
  const setFocus = followFocus(parts, (found, stop) => {
    const notice = describeSwitch(stop, parts.trace.overview);
    bar.showStack(found, notice);
    if (notice !== null) context.announcer.announce(notice);
  });
  panels.toolbar.element.after(bar.element);
  area.lanes.timeline.append(now);
  area.lanes.timeline.before(controls.element);
  context.store.subscribe((view) => placeNow(now, state, view, parts.trace.overview));
  context.store.subscribe(({ rowOptions, swimLanes }) => bar.offerClear(isStopSubject(rowOptions.subject) && swimLanes !== null));
  listenToKeys(frame.element, [{ id: 'breakpoint', keys: ['b'] }], addBreakpoint);
  return (next) => {
    if (isHeld(next)) clearTimeout(resumeTimer);
    else if (isHeld(state)) resumeTimer = setTimeout(() => resumeFollowing(parts), resumeFollowingMs);
    if (!next?.focus || next.focus.position.timeNs !== state?.focus?.position.timeNs)
      bar.showText(next?.focus ? t('Paused') : t('Running in the debugger'));
    // The user waits for the next stop, and not for the picture.
    parts.live.updates?.setSparing(next !== null && !isHeld(next));
    heldLanes.show(next);
    state = next;
    bar.element.hidden = state === null;
    frame.element.classList.toggle('debugged', state !== null);
    controls.show(state?.stops ?? []);
    placeNow(now, state, context.store.get(), parts.trace.overview);
    setFocus(state);
  };
}

/** A step over an `await` can take any time. */
function isHeld(state: DebugState | null): boolean {
  return state !== null && (state.focus !== null || state.isStepping === true);
}

function placeNow(line: HTMLElement, state: DebugState | null, view: ViewState, { standstills = [] }: Overview): void {
  const fraction = state?.focus ? fractionInLanes(view, traceTime(standstills, state.focus.position.timeNs)) : -1;
  line.hidden = fraction < 0 || fraction > 1;
  line.style.left = `${fraction * 100}%`;
}

/** The swim-lanes of the stops stay. A list of calls shows one moment, which is over. */
function resumeFollowing({ live, trace, context: { store, navigation, ownLanes, onError } }: ViewParts): void {
  const { rowOptions, swimLanes } = store.get();
  if (isStopSubject(rowOptions.subject) && swimLanes !== null) return;
  ownLanes.endStop().catch(onError);
  if (!live.following.isActive) live.toggleFollowing(navigation, { ...store.get(), window: navigation.bounds }, trace);
}

async function offerBreakpoints({ source, store, announcer }: ViewContext, post: Post): Promise<void> {
  const { selection } = store.get();
  const offers = selection === null ? [] : await source.breakpoints(selection);
  if (offers.length > 0) post({ kind: 'addBreakpoint', offers });
  else announcer.showToast(t('Select an async function, one of its calls or a message first'));
}

interface DebugBar {
  readonly element: HTMLElement;
  showText(text: string): void;
  showStack(found: FocusedTask, notice: string | null): void;
  offerClear(isOffered: boolean): void;
}

/** The bar above a debugged timeline: the stopped task with its call stack beyond `await`, and its buttons. */
function createDebugBar(links: LinkActions, addBreakpoint: () => void, clearLanes: () => void): DebugBar {
  const stack = element('ol', { 'aria-label': t('Async call stack') });
  const attributes = { title: t('Add a breakpoint for the selection (B)'), 'aria-keyshortcuts': 'B' };
  const add = button(attributes, addBreakpoint, icon('breakpoint'), t('Breakpoint…'));
  const clear = button({ title: t('Remove the lanes of calls that have ended'), hidden: true }, clearLanes, t('Clear Lanes'));
  const note = element('span', { class: 'dim durations-note' }, t('Durations leave out pauses'));
  const show = (items: readonly Phrase[][]): void =>
    stack.replaceChildren(...items.map((phrases) => element('li', {}, ...phraseNodes(phrases, links))));
  return {
    element: element('section', { class: 'debug-bar', 'aria-label': t('Debugger'), hidden: true }, stack, note, clear, add),
    offerClear: (isOffered) => void clear.toggleAttribute('hidden', !isOffered),
    showText: (text) => show([[{ text }]]),
    showStack({ task, title, location, callers }, notice) {
      const line = location === null ? [] : [{ text: ` ${shortLocation(location)}`, source: location }];
      show([
        [{ text: `${task.kind === 'task' ? t('Paused in') : t('Paused after')} ` }, { text: title, select: task }, ...line],
        ...callers.flatMap(describeCaller),
      ]);
      if (notice !== null) stack.firstElementChild!.after(element('li', { class: 'switched', title: notice }, notice));
    },
  };
}

/** Null unless a step has landed in another request or test. */
function describeSwitch({ activity, leftCall }: PlacedStop, { activities }: Overview): string | null {
  if (activity === null || leftCall === null) return null;
  return activities?.request
    ? t('Another request: {0}. The step began in {1}.', activity.name, leftCall)
    : t('Another test: {0}. The step began in {1}.', activity.name, leftCall);
}

/** Omits tasks outside of user code. */
function describeCaller({ relation, name, source, select }: AsyncFrame): Phrase[][] {
  if (source === null) return [];
  const verb = relation === 'awaiter' ? t('awaited by') : t('created by');
  return [[{ text: `${verb} ` }, { text: name, select }, { text: ` ${shortLocation(source)}`, source }]];
}
