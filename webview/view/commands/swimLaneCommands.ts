// The commands that switch between the swim-lanes and the overview, and that change what the swim-lanes show.

import { fitInterval } from '../../../src/layout/timeWindow.ts';
import { t } from '../../../src/text/translate.ts';
import type { ViewContext } from '../../panels/viewContext.ts';
import { pictureOf } from '../../state/viewState.ts';

const playedStepMs = 900;

export function swimLaneCommands(context: ViewContext): Record<'swimLanes' | 'clocks' | 'fold' | 'axis' | 'play', () => void> {
  const { store, rowControl, announcer, onError } = context;
  return {
    swimLanes: () => void switchLanes(context).catch(onError),
    axis: () => void switchAxis(context).catch(onError),
    play: createPlayer(context),
    clocks() {
      const { swimLanes, rowOptions } = store.get();
      if (swimLanes === null) announcer.showToast(t('Switch to Lanes or Messages to see clocks.'));
      else rowControl.setSwimLanes({ showsClocks: !rowOptions.showsClocks }).catch(onError);
    },
    fold() {
      const { swimLanes, unfolded, rowOptions } = store.get();
      if (swimLanes?.picture) rowControl.setAxis({ showsRepetitions: !rowOptions.showsRepetitions }).catch(onError);
      else store.update({ unfolded: unfolded.length > 0 ? [] : (swimLanes?.folds.map(({ fromNs }) => fromNs) ?? []) });
    },
  };
}

/** Only the swim-lanes have logical time, so the overview changes to them. */
async function switchAxis(context: ViewContext): Promise<void> {
  const { store, rowControl, navigation, announcer } = context;
  const wasLogical = pictureOf(store.get()) !== undefined;
  if (store.get().swimLanes === null) await switchLanes(context);
  await rowControl.setAxis({ axis: wasLogical ? 'real' : 'logical' });
  const { subject, swimLaneArea } = store.get().rowOptions;
  if (wasLogical && subject === undefined) navigation.goToSelection(swimLaneArea ?? navigation.bounds);
  if (wasLogical) announcer.announce(t('Time'));
  else if (pictureOf(store.get()) === undefined) announcer.showToast(t('No step of your code is recorded here.'));
  else announcer.announce(t('Steps'));
}

/** Returns the command that starts or stops taking one step after another. Any other selection stops it too. */
function createPlayer({ store, selecting, announcer, onError }: ViewContext): () => void {
  let playing: object | null = null;
  const play = async (own: object): Promise<void> => {
    while (playing === own && pictureOf(store.get()) !== undefined && (await selecting.step('next'))) {
      const { selection } = store.get();
      await new Promise((resolve) => setTimeout(resolve, playedStepMs));
      if (store.get().selection !== selection) break;
    }
    if (playing === own) playing = null;
  };
  return () => {
    if (pictureOf(store.get()) === undefined) return announcer.showToast(t('Switch to Steps to play them.'));
    playing = playing === null ? {} : null;
    if (playing !== null) play(playing).catch(onError);
  };
}

/** With a selected area, the swim-lanes have only its calls. */
async function switchLanes({ store, rowControl, navigation, announcer }: ViewContext): Promise<void> {
  const { swimLanes, range } = store.get();
  const area = swimLanes === null ? (range ?? undefined) : undefined;
  // The rows of an area exist in only one of the two lists.
  store.update({ range: null, scrollTop: 0, chosenView: swimLanes === null ? 'lanes' : 'overview' });
  if (area !== undefined) navigation.goToSelection(fitInterval(area, navigation.bounds));
  await rowControl.setSwimLanes({ swimLanes: swimLanes === null ? 'always' : undefined, swimLaneArea: area });
  announcer.announce(swimLanes === null ? t('Lanes') : t('Overview'));
}
