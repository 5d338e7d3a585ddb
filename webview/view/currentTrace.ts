// The overview of the trace that the page shows.

import type { Minimap, Overview } from '../../src/protocol/timelineSource.ts';
import { emptyView } from './openedView.ts';

export class CurrentTrace {
  /** False until the trace has been opened. */
  isOpen = false;
  overview: Overview = emptyView.overview;
  minimap: Minimap = emptyView.minimap;
  readonly #onShow: (overview: Overview) => void;

  constructor(onShow: (overview: Overview) => void) {
    this.#onShow = onShow;
  }

  show(overview: Overview, minimap: Minimap): void {
    this.isOpen = true;
    this.overview = overview;
    this.minimap = minimap;
    this.#onShow(overview);
  }
}
