// The timeline area: the lanes with their tiles, the hover card and the pointer gestures.

import { createFlags, type Flags } from '../../panels/run/flags.ts';
import { createStoryActions } from '../../panels/run/storyActions.ts';
import { createTileStore, type TileStore } from '../../state/tileStore.ts';
import type { ViewContext } from '../viewContext.ts';
import { connectPointer } from './connectPointer.ts';
import { createDoubleClick } from './doubleClick.ts';
import { createHoverCard } from './hoverCard.ts';
import { createHovering, type Hovering } from './hovering.ts';
import { createLanesView, type LanesView } from './lanesView.ts';

export interface TimelineArea {
  readonly lanes: LanesView;
  readonly tiles: TileStore;
  readonly flags: Flags;
  readonly hovering: Hovering;
}

export type TimelineContext = ViewContext & Pick<TimelineArea, 'lanes' | 'tiles'>;

/** @param onChange - called when a new tile has arrived or the lanes have to be repainted for another reason */
export function createTimelineArea(context: ViewContext, onChange: () => void): TimelineArea {
  const { source, store, navigation, rowControl, selecting, onError } = context;
  const lanes = createLanesView(store, {
    toggleCollapsed: (key) => void rowControl.toggleCollapsed(key).catch(onError),
    togglePinned: (key) => void rowControl.togglePinned(key).catch(onError),
    expandCalls: (row) => void rowControl.expandCalls(row).catch(onError),
    select: (selection, row) => void selecting.select(selection, { reveal: 'no', row }).catch(onError),
    scrollToRow: (row) => navigation.scrollToRow(row),
  });
  const tiles = createTileStore((request) => source.tile(request), onChange, onError);
  const card = createHoverCard();
  const hovering = createHovering(source, card);
  const flags = createFlags(createStoryActions(context).showFinding);
  lanes.timeline.append(flags.element, card.element);
  connectPointer({ store, navigation, selecting, lanes, tiles, hovering, onError, doubleClick: createDoubleClick(context) });
  return { lanes, flags, tiles, hovering };
}
