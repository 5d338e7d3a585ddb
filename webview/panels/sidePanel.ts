// The panel beside or below the timeline, with the tabs Findings, Time and Selection. The last shows an item, an area or an answer.

import { formatCount } from '../../src/text/format.ts';
import { t } from '../../src/text/translate.ts';
import { button, element } from '../dom/element.ts';
import { createTabs } from '../dom/tabs.ts';
import type { ViewState } from '../state/viewState.ts';
import { shownAnswer } from '../state/viewState.ts';
import type { ViewContext } from './viewContext.ts';

type RunPageName = 'run' | 'time';
type PageName = RunPageName | 'area' | 'selection' | 'answer';

/** Keeps the room of the count, so that the other tabs don't move. */
const unknownCount = '–';

export interface SidePanel {
  /** Scrolls, and can have the focus. */
  readonly element: HTMLElement;
  /** Containers for a `pageHeading` and `section`s, which flow in columns in a wide panel. Their siblings are on the same page. */
  readonly pages: Readonly<Record<PageName, HTMLElement>>;
  /** Containers for the section "Computed", which loads its own data. Each page places its own among its sections. */
  readonly computed: Readonly<Record<'run' | 'area' | 'selection', HTMLElement>>;
  /** The same for the sections about recorded values. */
  readonly values: Readonly<Record<'run' | 'selection', HTMLElement>>;
}

/** The page of the tab Selection; null if it has none. */
function selectedPageOf({ detail, range, answers }: ViewState): PageName | null {
  if (detail !== null) return 'selection';
  if (range !== null) return 'area';
  return answers.length > 0 ? 'answer' : null;
}

/** An item loses its position whenever it is selected, also for a second time. A live update replaces only its details. */
function isNewlySelected(now: ViewState, before: ViewState): boolean {
  const isChanged = selectedPageOf(now) !== selectedPageOf(before) || now.range !== before.range;
  return isChanged || now.answers.length !== before.answers.length || (now.position !== null && before.position === null);
}

export function createSidePanel({ store, selecting, asking }: ViewContext): SidePanel {
  const pages = { run: element('div'), time: element('div'), area: element('div'), selection: element('div'), answer: element('div') };
  const frames = Object.entries(pages).map(([name, page]) =>
    element('div', { class: 'page', 'data-page': name, hidden: name !== 'run' }, page),
  );
  const [run, time, ...selected] = frames;
  const tabs = createTabs({ run: [t('Findings'), run], time: [t('Time'), time], selection: [t('Selection'), ...selected] }, (tab) =>
    turnTo(tab === 'selection' ? selectedPageOf(store.get())! : tab),
  );
  const label = document.createTextNode('');
  const goBack = (): void => (shownAnswer(store.get()) === null ? selecting.clear() : asking.back());
  const back = button({ class: 'link back', hidden: true }, goBack, element('span', { 'aria-hidden': 'true' }, '‹ '), label);
  const panel = element('aside', { class: 'panel', tabindex: 0, 'aria-label': t('Details') }, tabs.element, back, ...frames);
  let shown: PageName = 'run';
  /** Where the user left the pages of the run. */
  let left: { readonly name: RunPageName; readonly scrollTop: number; readonly focused: HTMLElement | null } | undefined;

  tabs.setCount('run', unknownCount);
  tabs.setDisabled('selection', true);
  store.subscribe((now, before) => {
    if (now.story !== before.story) tabs.setCount('run', now.story === null ? unknownCount : formatCount(now.story.findingCount));
    if (!isNewlySelected(now, before)) return;
    const name = selectedPageOf(now);
    if (name !== null || !isOfRun(shown)) turnTo(name ?? left?.name ?? 'run');
    tabs.setDisabled('selection', name === null);
  });
  function turnTo(name: PageName): void {
    const focused = panel.querySelector<HTMLElement>(':focus');
    if (isOfRun(shown)) left = { name: shown, scrollTop: panel.scrollTop, focused };
    shown = name;
    tabs.select(isOfRun(name) ? name : 'selection');
    for (const frame of frames) frame.hidden = frame.dataset.page !== name;
    label.data = name === 'answer' ? t('Back') : t('The answer');
    back.hidden = isOfRun(name) || store.get().answers.length === 0;
    const place = name === left?.name ? left : undefined;
    panel.scrollTop = place?.scrollTop ?? 0;
    const isFocusLost = focused === null ? panel.matches(':focus') : !focused.checkVisibility();
    if (isFocusLost) (place?.focused?.checkVisibility() ? place.focused : panel).focus({ preventScroll: true });
  }
  return {
    element: panel,
    pages,
    values: { run: element('div'), selection: element('div') },
    computed: { run: element('div'), area: element('div'), selection: element('div') },
  };
}

function isOfRun(name: PageName): name is RunPageName {
  return name === 'run' || name === 'time';
}
