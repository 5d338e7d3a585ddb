// What the sections of a story can do in their view.

import type { RowSubject } from '../../../src/layout/rows/rowLayout.ts';
import type { NumberedFinding } from '../../../src/protocol/runStory.ts';
import type { TimelineSource } from '../../../src/protocol/timelineSource.ts';
import type { ViewHost } from '../../host/host.ts';
import type { RowControl } from '../../state/rowControl.ts';
import type { StoredStory } from '../../state/storedStory.ts';
import type { Store, ViewState } from '../../state/viewState.ts';
import type { LinkActions } from '../phrases.ts';
import type { LeftActions } from './leftList.ts';

export interface StoryActions extends LeftActions {
  followPointer(isOn: boolean): void;
  readonly findHolders: ViewHost['findHolders'];
  readonly editor: ViewHost['editor'];
  readonly copy: (text: string) => void;
  /** Offers to run the program again with these options. Absent in an exported page. */
  readonly recordValues?: ((options: string) => void) | undefined;
  /** Selects a row of its evidence, by default the first. For a race, a deadlock or a failure, the lanes become those of its calls. */
  showFinding(finding: NumberedFinding, position?: number): void;
  /** Replaces the lanes with those of some calls, and then calls `onShown`. */
  showCalls(subject: RowSubject, onShown?: () => void): void;
  /** Emphasizes the steps of an action on the critical path; null for none. */
  highlight(action: string | null): void;
}

interface Dependencies {
  readonly store: Store<ViewState>;
  readonly links: LinkActions;
  readonly source: TimelineSource;
  readonly host: ViewHost;
  readonly rowControl: RowControl;
  readonly storedStory: StoredStory;
  readonly copy: (text: string) => void;
  readonly onError: (error: unknown) => void;
}

export function createStoryActions({ store, links, source, host, rowControl, storedStory, copy, onError }: Dependencies): StoryActions {
  return {
    ...links,
    histories: (file, line) => source.histories(file, line),
    findHolders: host.findHolders,
    editor: host.editor,
    copy,
    recordValues: host.editor?.recordValues,
    followPointer: (isOn) => store.update({ pointed: isOn ? { atNs: 0, list: null } : null }),
    showFinding({ id, evidence, subject }, position = 0) {
      store.update({ visitedFinding: id });
      const select = (): void => links.select(evidence[position]);
      if (subject === undefined) return select();
      storedStory.withRows(() => void rowControl.setSubject(subject).then(select, onError));
    },
    showCalls: (subject, onShown) => storedStory.withRows(() => void rowControl.setSubject(subject).then(onShown, onError)),
    highlight: (highlightedAction) => store.update({ highlightedAction }),
  };
}
