// What all parts of a view share: its state, the controls that change it, and messages to the user.

import type { TimelineSource } from '../../src/protocol/timelineSource.ts';
import type { ViewHost } from '../host/host.ts';
import type { Asking } from '../state/asking.ts';
import type { FrameScheduler } from '../state/frameScheduler.ts';
import type { Navigation } from '../state/navigation.ts';
import type { OwnLanes } from '../state/ownLanes.ts';
import type { RowControl } from '../state/rowControl.ts';
import type { SelectControl } from '../state/selecting.ts';
import type { ShowTargets } from '../state/showTargets.ts';
import type { StoredStory } from '../state/storedStory.ts';
import type { Store, ViewState } from '../state/viewState.ts';
import type { Announcer } from './announcer.ts';
import type { LinkActions } from './phrases.ts';

export interface ViewContext {
  readonly source: TimelineSource;
  readonly host: ViewHost;
  readonly store: Store<ViewState>;
  readonly frames: FrameScheduler;
  readonly navigation: Navigation;
  readonly rowControl: RowControl;
  readonly selecting: SelectControl;
  readonly asking: Asking;
  readonly ownLanes: OwnLanes;
  readonly showTargets: ShowTargets;
  /** Call it after each change of the trace. `live`: more changes may follow. `replacedThreads`: as in the overview. */
  readonly loadStory: (live: boolean, replacedThreads?: number) => void;
  readonly storedStory: StoredStory;
  readonly announcer: Announcer;
  /** For links to items and source locations. */
  readonly links: LinkActions;
  readonly copy: (text: string) => void;
  /** Shows an error to the user. */
  readonly onError: (error: unknown) => void;
}
