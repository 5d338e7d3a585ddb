// The panel below the timeline, with the tabs Findings, Time and Selection. The last shows an item, an area or an answer.

import { formatCount } from '../../src/text/format.ts';
import { t } from '../../src/text/translate.ts';
import { button, element } from '../dom/element.ts';
import { createTabs } from '../dom/tabs.ts';
import type { ViewState } from '../state/viewState.ts';
import { shownAnswer } from '../state/viewState.ts';
import { createDetailsBar, type DetailsBar } from './detailsBar.ts';
import { detailsSummary } from './detailsSummary.ts';
import type { ViewContext } from './viewContext.ts';

type RunPageName = 'run' | 'time';
type PageName = RunPageName | 'area' | 'selection' | 'answer';

/** Keeps the room of the count, so that the other tabs don't move. */
const unknownCount = '–';

export interface SidePanel {
  /** Scrolls, and can have the focus. */
  readonly element: HTMLElement;
  readonly bar: DetailsBar;
  /** Containers for a `pageHeading` and `section`s, which flow in columns in a wide panel. Their siblings are on the same page. */
  readonly pages: Readonly<Record<PageName, HTMLElement>>;
  /** Containers for the section "Computed", which loads its own data. Each page places its own among its sections. */
  readonly computed: Readonly<Record<'run' | 'area' | 'selection', HTMLElement>>;
  /** The same for the sections about recorded values. */
  readonly values: Readonly<Record<'run' | 'selection', HTMLElement>>;
  /** Moves the content of the tab Time into a page of another view; null brings it back. */
  lendTimePage(page: HTMLElement | null): void;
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

/** Only the panel has the statistics of an area and the order of two items. A click on a bar must not move the lanes. */
function hasAskedForDetails(now: ViewState, before: ViewState): boolean {
  return (now.range !== null && before.range === null) || (now.pair !== null && before.pair === null);
}

const summarized = [
  'story',
  'isStoryOutdated',
  'tally',
  'detail',
  'position',
  'range',
  'answers',
  'swimLanes',
  'visitedFinding',
  'stop',
] as const;

export function createSidePanel({ store, selecting, asking, links }: ViewContext): SidePanel {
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
  const panel = element('aside', { class: 'panel', tabindex: 0, 'aria-label': t('Details') }, ...frames);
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
  const bar = createDetailsBar(panel, tabs.element, back);
  const values = { run: element('div'), selection: element('div') };
  const showOutput = (): void => {
    bar.open();
    turnTo('run');
    panel.focus({ preventScroll: true });
    values.run.scrollIntoView({ block: 'nearest' });
  };
  store.subscribe((now, before) => {
    if (summarized.some((key) => now[key] !== before[key])) bar.showSummary(detailsSummary(now, links, showOutput));
    if (hasAskedForDetails(now, before)) bar.open();
  });
  function turnTo(name: PageName): void {
    const focused = back.matches(':focus') ? back : panel.querySelector<HTMLElement>(':focus');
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
    bar,
    pages,
    values,
    lendTimePage: (page) => (page ?? time).append(...pages.time.parentElement!.children),
    computed: { run: element('div'), area: element('div'), selection: element('div') },
  };
}

function isOfRun(name: PageName): name is RunPageName {
  return name === 'run' || name === 'time';
}
