// Shows the details of the selection in the side panel, and announces them to screen readers.

import type { SourceLocation } from '../../src/model/trace/sourceLocation.ts';
import { t } from '../../src/text/translate.ts';
import { afterPress } from '../dom/afterPress.ts';
import { updatePage } from '../dom/disclosure.ts';
import { type Child, element } from '../dom/element.ts';
import { keyLabel } from '../input/commands.ts';
import { debugButton } from '../panels/selection/debugRecording.ts';
import { selectionPage } from '../panels/selection/selectionPage.ts';
import { screenReaderText } from '../panels/selection/selectionText.ts';
import { stepSection, stepText } from '../panels/selection/stepSection.ts';
import type { ViewContext } from '../panels/viewContext.ts';
import { currentFinding, hasFindingArrived, withoutShownFinding } from '../state/currentFinding.ts';
import { currentStepOf } from '../state/currentStep.ts';
import { pictureOf, type ViewState } from '../state/viewState.ts';
import type { CurrentTrace } from './currentTrace.ts';
import type { LiveMode } from './live/liveMode.ts';
import type { ViewPanels } from './viewPanels.ts';

/** Keeps the page up to date. Returns the element that describes the timeline to screen readers. */
export function showSelectionDetails(
  context: ViewContext,
  { side, commands, runCommand }: ViewPanels,
  live: LiveMode,
  trace: CurrentTrace,
): HTMLElement {
  const { store, links, selecting, announcer, onError, source } = context;
  const description = element('p', { class: 'visually-hidden', id: 'selection-text' });
  const actions: Parameters<typeof selectionPage>[2] = {
    ...links,
    histories: (file, line) => source.histories(file, line),
    leftAt: (atNs) => source.leftAt(atNs),
    move: (move) => void selecting.select(move.step.select, { reveal: 'pan', move, reference: null }).catch(onError),
    run: runCommand,
    debugButton: () => debugButton(context, trace.overview),
    keyOf: (command) => keyLabel(commands.find(({ id }) => id === command)?.keys[0] ?? ''),
  };
  const markLine = createLineMarker(context);
  store.subscribe((now, before) => {
    const { detail, causes, pair, reference } = now;
    const isSameAxis = detail === null || (pictureOf(now) === undefined) === (pictureOf(before) === undefined);
    const isSame = isSameAxis && detail === before.detail && causes === before.causes && reference === before.reference;
    if (isSame && !hasFindingArrived(now, before)) return;
    const step = pair === null ? currentStepOf(now) : -1;
    const picture = step < 0 ? undefined : pictureOf(now);
    // A debugger selects steps too, and marks its own line.
    markLine(document.hasFocus() ? lineToMark(now, picture?.steps[step].location) : null);
    afterPress(side.pages.selection, () =>
      replacePage(
        side,
        detail === null
          ? []
          : [
              picture ? stepSection(picture, step, actions) : null,
              ...selectionPage(withoutShownFinding(detail, now), now, actions, side.computed.selection, side.values.selection),
            ],
      ),
    );
    const ofItem = detail === null ? t('Nothing selected') : screenReaderText(detail, causes, pair);
    const announcement = picture ? `${stepText(picture, step)}. ${ofItem}` : ofItem;
    description.textContent = announcement;
    // Live updates change the details repeatedly, and the tree of events reads its items itself.
    if (!live.updates?.isUpdating && (pair !== null || !document.activeElement?.closest('.outline'))) announcer.announce(announcement);
  });
  return description;
}

/** The first evidence of a finding stands for the finding. Its other evidence has lines of its own in the picture of steps. */
function lineToMark(state: ViewState, ofStep: SourceLocation | null | undefined): SourceLocation | null {
  const current = currentFinding(state);
  const ofFinding = current?.finding.location ?? null;
  const isVisited = current?.position === 0 && current.finding.id === state.visitedFinding;
  return (isVisited ? (ofFinding ?? ofStep) : (ofStep ?? ofFinding)) ?? null;
}

/** Live updates repeat a line, which must not scroll the editor. Once the user has been elsewhere, the same line is revealed again. */
function createLineMarker({ host }: ViewContext): (location: SourceLocation | null) => void {
  let marked = 'null';
  addEventListener('blur', () => {
    if (marked !== 'null') marked = '';
  });
  return (location) => {
    const wanted = JSON.stringify(location);
    if (wanted !== marked) host.editor?.markLine(location);
    marked = wanted;
  };
}

/** Keeps the focus in the panel, and the same parts expanded. */
function replacePage({ element: panel, pages: { selection: page } }: ViewPanels['side'], content: readonly Child[]): void {
  const hadFocus = page.contains(document.activeElement);
  updatePage(page, ...content);
  if (hadFocus && !page.contains(document.activeElement)) panel.focus({ preventScroll: true });
}
