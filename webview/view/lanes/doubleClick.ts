// The action of a double click on a timeline item: zoom to it, or open its source location, depending on the host.

import { t } from '../../../src/text/translate.ts';
import type { ViewContext } from '../../panels/viewContext.ts';
import { currentFinding } from '../../state/currentFinding.ts';
import { currentStepOf } from '../../state/currentStep.ts';
import { pictureOf } from '../../state/viewState.ts';

/** The returned function acts on the selection, which the clicks of the double click have made. */
export function doubleClick(context: ViewContext, isAtArrowhead = false): void {
  const { position, detail } = context.store.get();
  const opensSource = context.host.doubleClick === 'source';
  const receiver = isAtArrowhead ? detail?.receiveSource : undefined;
  if (opensSource && receiver !== undefined) context.links.reveal(receiver);
  else if (opensSource) revealSelection(context);
  else if (position !== null) context.navigation.fit(position);
}

/** Opens the source location of the finding that the panel shows, or else of the selection. */
export function revealSelection({ store, links, announcer }: ViewContext): void {
  const step = pictureOf(store.get())?.steps[currentStepOf(store.get())];
  const source = currentFinding(store.get())?.finding.location ?? step?.location ?? store.get().detail?.source ?? null;
  if (source === null) announcer.showToast(store.get().detail?.noLine ?? t('No known source location'));
  else links.reveal(source);
}
