// The commands that switch between the swim-lanes and the overview, and that change what the swim-lanes show.

import { fitInterval } from '../../../src/layout/timeWindow.ts';
import { t } from '../../../src/text/translate.ts';
import type { ViewContext } from '../../panels/viewContext.ts';

export function swimLaneCommands(context: ViewContext): Record<'swimLanes' | 'clocks' | 'fold', () => void> {
  const { store, rowControl, announcer, onError } = context;
  return {
    swimLanes: () => void switchLanes(context).catch(onError),
    clocks() {
      const { swimLanes, rowOptions } = store.get();
      if (swimLanes === null) announcer.showToast(t('The swim-lanes and the Messages view show clocks.'));
      else rowControl.setSwimLanes({ showsClocks: !rowOptions.showsClocks }).catch(onError);
    },
    fold() {
      const { swimLanes, unfolded } = store.get();
      store.update({ unfolded: unfolded.length > 0 ? [] : (swimLanes?.folds.map(({ fromNs }) => fromNs) ?? []) });
    },
  };
}

/** With a selected area, the swim-lanes have only its calls. */
async function switchLanes({ store, rowControl, navigation, announcer }: ViewContext): Promise<void> {
  const { swimLanes, range } = store.get();
  const area = swimLanes === null ? (range ?? undefined) : undefined;
  // The rows of an area exist in only one of the two lists.
  store.update({ range: null, scrollTop: 0 });
  if (area !== undefined) navigation.goToSelection(fitInterval(area, navigation.bounds));
  await rowControl.setSwimLanes({ swimLanes: swimLanes === null ? 'always' : undefined, swimLaneArea: area, filter: '' });
  announcer.announce(swimLanes === null ? t('Swim-lanes') : t('Overview'));
}
