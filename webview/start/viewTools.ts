// The tools of an open view: measuring, notes, sharing, comparing, and full detail for a while.

import { stepsSvg } from '../../src/interchange/stepsSvg.ts';
import { defaultLookNs } from '../../src/model/contract/levels.ts';
import { formatDuration } from '../../src/text/format.ts';
import { t } from '../../src/text/translate.ts';
import { button } from '../dom/element.ts';
import type { StoredMessages } from '../host/storedDiagram.ts';
import { Measuring } from '../measure/measuring.ts';
import { ViewSwitch } from '../messages/switchViews.ts';
import { connectNotes } from '../notes/connectNotes.ts';
import { createCompareDialog } from '../share/compareDialog.ts';
import { showShareDialog } from '../share/shareDialog.ts';
import { captureSharedView, showSharedView } from '../share/sharedView.ts';
import { pictureOf } from '../state/viewState.ts';
import type { ViewTools } from '../view/commands/runCommand.ts';
import type { ViewParts } from '../view/showTrace.ts';

/** `saveView`: called when the Messages view has changed. */
export function addViewTools(
  parts: ViewParts,
  saved: StoredMessages | null,
  saveView: () => void,
): ViewTools & { readonly views: ViewSwitch } {
  const { context, area } = parts;
  const { host, onError } = context;
  const measuring = new Measuring(context, area);
  const { notebook, add, undoDelete } = connectNotes(parts);
  const views = new ViewSwitch(parts, saved, saveView);
  const shared = { notebook, views, measuring };
  host.sharing.onView((view) => void showSharedView(parts, shared, view).catch(onError));
  return {
    toggleMessages: () => views.toggle(),
    views,
    runInMessages(command) {
      views.shown?.run(command);
      return views.shown !== null;
    },
    measure: () => void measuring.setPoint().catch(onError),
    clearRuler: () => measuring.clear(),
    addNote: () => void add().catch(onError),
    restoreNote: undoDelete,
    share: () =>
      void captureSharedView(parts, shared).then(
        (view) => showShareDialog(context, view, parts.trace.overview, views.shown?.exportButtons() ?? stepExportButtons(parts)),
        onError,
      ),
    compare: host.compare ?? createCompareDialog(parts),
    lookCloser() {
      if (!canLookCloser(parts)) return;
      host.lookCloser?.();
      context.announcer.showToast(t('Recording in full detail for {0}', formatDuration(defaultLookNs)));
    },
  };
}

function stepExportButtons({ context: { store, host }, trace }: ViewParts): readonly HTMLElement[] {
  const picture = pictureOf(store.get());
  if (picture === undefined) return [];
  const save = (): void => host.saveSvg(stepsSvg(trace.overview.title, store.get().rows, picture));
  return [button({ class: 'outlined', title: t('Save the steps as SVG') }, save, 'SVG')];
}

function canLookCloser({ context, live, trace }: ViewParts): boolean {
  return context.host.lookCloser !== null && live.shownState?.live === true && trace.overview.level !== 'full';
}
