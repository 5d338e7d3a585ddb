// Keeps the pages and the line of the run up to date, and shows a finding above the details while its evidence is selected.

import { formatCount } from '../../src/text/format.ts';
import { t, translateCount } from '../../src/text/translate.ts';
import { afterPress } from '../dom/afterPress.ts';
import { updatePage } from '../dom/disclosure.ts';
import { button, type Child, element } from '../dom/element.ts';
import { keyHint } from '../dom/sections.ts';
import { keyLabel } from '../input/commands.ts';
import { findingLine, type LineActions } from '../panels/run/findingLine.ts';
import { fullFinding } from '../panels/run/findingList.ts';
import { meanwhileOfFinding } from '../panels/run/meanwhileSection.ts';
import { findingsPage, timePage } from '../panels/run/runPage.ts';
import { createStoryActions, type StoryActions } from '../panels/run/storyActions.ts';
import type { ViewContext } from '../panels/viewContext.ts';
import { currentFinding } from '../state/currentFinding.ts';
import { currentStory, hasOtherStory } from '../state/currentStory.ts';
import type { ViewState } from '../state/viewState.ts';
import type { ViewPanels } from './viewPanels.ts';

/** Returns the line above the picture. */
export function showStory(context: ViewContext, { side, commands, table }: ViewPanels): HTMLElement {
  const { pages, computed, values } = side;
  const { store, announcer } = context;
  const actions = createStoryActions(context);
  const key = commands.find(({ id }) => id === 'nextFinding')?.keys.at(0);
  const hint = (): Child => (key === undefined ? null : keyHint(keyLabel(key), t('next finding')));
  const card = element('div', { class: 'current-finding', 'aria-live': 'polite' });
  pages.selection.before(card);
  const openRequest: typeof actions.select = (request) => void context.ownLanes.open(request).catch(context.onError);
  const showPages = (state: ViewState): void => {
    const sections = {
      hint: hint(),
      wrongResult: values.run,
      computed: computed.run,
    };
    afterPress(pages.run, () => updatePage(pages.run, ...findingsPage({ ...state, story: currentStory(state) }, actions, sections)));
    afterPress(pages.time, () => updatePage(pages.time, ...timePage(state, actions, sections, openRequest)));
  };
  showPages(store.get());
  const point = createPointing(context);
  store.subscribe((now, before) => {
    const { story, detail } = now;
    if (now.pointed !== null && now.cursorNs !== null && now.cursorNs !== before.cursorNs) point(now.cursorNs);
    if (now.pointed !== before.pointed || hasOtherStory(now, before)) showPages(now);
    if (story !== before.story || detail !== before.detail) showCard(card, findingCard(now, actions, hint()));
    if (story === null || detail !== null || (story.findingCount === before.story?.findingCount && story.isFinal === before.story.isFinal))
      return;
    announcer.announce(
      `${story.headline}. ${story.findingCount === 0 ? story.noFindings : translateCount(story.findingCount, 'finding', 'findings')}`,
    );
  });
  return createFindingLine(context, { ...actions, openDetails: side.bar.open, showFailed: table.showFailed });
}

function createFindingLine({ store, host }: ViewContext, actions: LineActions): HTMLElement {
  const line = element('div', { class: 'finding-line' });
  const show = (): void => {
    const state = store.get();
    const content = findingLine(currentStory(state), currentFinding(state)?.finding.id, state.visitedFinding, actions);
    afterPress(line, () => updatePage(line, ...content));
  };
  show();
  store.subscribe((now, before) => {
    if (hasOtherStory(now, before) || now.selection !== before.selection || now.visitedFinding !== before.visitedFinding) show();
  });
  return element('section', { class: 'finding-lines', 'aria-label': t('Result') }, line, host.editor?.sinceLastRun ?? null);
}

/** Each answer reads all waits, so the pointer has to rest first. */
const restMs = 80;

/** The result loads what was there at a time, unless it is soon called again. */
function createPointing({ store, source, onError }: ViewContext): (atNs: number) => void {
  let timer: ReturnType<typeof setTimeout> | undefined;
  const load = async (atNs: number): Promise<void> => {
    const list = await source.leftAt(atNs);
    if (store.get().pointed !== null) store.update({ pointed: { atNs, list } });
  };
  return (atNs) => {
    clearTimeout(timer);
    timer = setTimeout(() => load(atNs).catch(onError), restMs);
  };
}

/** Live updates must not replace a card that has not changed, because the user may be about to click on it. */
function showCard(card: HTMLElement, content: HTMLElement | null): void {
  if (!content?.isEqualNode(card.firstChild)) updatePage(card, content);
}

function findingCard(state: ViewState, actions: StoryActions, hint: Child): HTMLElement | null {
  const current = state.detail === null ? null : currentFinding(state);
  if (current === null) return null;
  const { finding, position } = current;
  const { length } = finding.evidence;
  const next = button(
    { class: 'link', 'data-key': 'evidence' },
    () => actions.showFinding(finding, (position + 1) % length),
    t('Next evidence ({0} of {1})', formatCount(position + 1), formatCount(length)),
  );
  return fullFinding(
    finding,
    actions,
    meanwhileOfFinding(state.story?.meanwhile, finding.id, actions),
    element('p', { class: 'steps' }, length > 1 ? next : null, state.story?.findingCount === 1 ? null : hint),
  );
}
