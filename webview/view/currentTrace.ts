// The overview of the trace that the page shows.

import type { Minimap, Overview } from '../../src/protocol/timelineSource.ts';
import { emptyView } from './openedView.ts';

export interface CurrentTrace {
  /** False until the trace has been opened. */
  readonly isOpen: boolean;
  readonly overview: Overview;
  readonly minimap: Minimap;
  show(overview: Overview, minimap: Minimap): void;
}

export function createCurrentTrace(onShow: (overview: Overview) => void): CurrentTrace {
  let isOpen = false;
  let { overview, minimap } = emptyView;
  return {
    get isOpen() {
      return isOpen;
    },
    get overview() {
      return overview;
    },
    get minimap() {
      return minimap;
    },
    show(newOverview, newMinimap) {
      isOpen = true;
      overview = newOverview;
      minimap = newMinimap;
      onShow(overview);
    },
  };
}
