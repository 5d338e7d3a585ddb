// The tools of an open view: measuring, notes, sharing, comparing and Look Closer.

import { defaultLookNs } from '../../src/model/contract/levels.ts';
import { formatDuration } from '../../src/text/format.ts';
import { t } from '../../src/text/translate.ts';
import { Measuring } from '../measure/measuring.ts';
import { ViewSwitch } from '../messages/switchViews.ts';
import { connectNotes } from '../notes/connectNotes.ts';
import type { Notebook } from '../notes/notebook.ts';
import { createCompareDialog } from '../share/compareDialog.ts';
import { showShareDialog } from '../share/shareDialog.ts';
import { captureSharedView, showSharedView } from '../share/sharedView.ts';
import type { ViewTools } from './commands/runCommand.ts';
import type { ViewParts } from './showTrace.ts';

export function addViewTools(parts: ViewParts): ViewTools & { readonly notebook: Notebook; paintMessages(): void } {
  const { context, area } = parts;
  const { host, onError } = context;
  const measuring = new Measuring(context, area);
  const { notebook, add, undoDelete } = connectNotes(parts);
  host.sharing.onView((view) => void showSharedView(parts, notebook, view).catch(onError));
  const views = new ViewSwitch(parts);
  return {
    notebook,
    toggleMessages: () => views.toggle(),
    paintMessages: () => views.shown?.paint(),
    showKeysOfMessages() {
      views.shown?.showKeys();
      return views.shown !== null;
    },
    measure: () => void measuring.setPoint().catch(onError),
    clearRuler: () => measuring.clear(),
    addNote: () => void add().catch(onError),
    restoreNote: undoDelete,
    share: () => void captureSharedView(parts, notebook).then((view) => showShareDialog(context, view), onError),
    compare: host.compare ?? createCompareDialog(parts),
    lookCloser() {
      if (!canLookCloser(parts)) return;
      host.lookCloser?.();
      context.announcer.showToast(t('Recording in full detail for {0}', formatDuration(defaultLookNs)));
    },
  };
}

export function canLookCloser({ context, live, trace }: ViewParts): boolean {
  return context.host.lookCloser !== null && live.shownState?.live === true && trace.overview.level !== 'full';
}
