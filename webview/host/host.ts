// The interface between a view and the page or editor that embeds it.

import type { NodeAction } from '../../src/model/contract/cluster.ts';
import type { SourceLocation } from '../../src/model/trace/sourceLocation.ts';
import type { RunOrigin, Suggestion } from '../../src/protocol/editorMessages.ts';
import type { LiveSource } from '../../src/protocol/liveSource.ts';
import type { NoteChange, RunNotes } from '../../src/protocol/notes.ts';
import type { RecordingStart } from '../../src/protocol/recordingStart.ts';
import type { CallValues, FurtherValues } from '../../src/protocol/values.ts';
import type { KeyBindings } from '../input/commands.ts';
import type { Arrangement, SavedView } from './savedView.ts';
import type { SimulationHost } from './simulationHost.ts';

/** Each `view` is a `SharedView` as JSON. */
export interface Sharing {
  /** Null if the page has no address. */
  linkTo(view: string): string | null;
  saveFile(view: string): void;
  /** Calls `show` with the view that the page was opened with, and with that of each link that is opened later. They are untrusted. */
  onView(show: (view: string) => void): void;
}

/** The commands that only an editor has. */
export type HostCommand = 'stop' | 'restart' | 'runAgain' | 'recordMore' | 'findFailure' | 'maximize';

/** Those that apply now. */
export function hostCommandsOf({ editor }: ViewHost, isRunning: boolean): readonly HostCommand[] {
  if (editor === null) return [];
  if (!isRunning) return ['runAgain', 'recordMore', 'findFailure', 'maximize'];
  return editor.canStop ? ['stop', 'restart', 'recordMore', 'maximize'] : ['recordMore', 'maximize'];
}

export interface ViewHost {
  /** Opens a source location, or copies it if there is no editor. Returns a message for the user, or null. */
  revealSource(location: SourceLocation): Promise<string | null>;
  copy(text: string): Promise<void>;
  readonly keys: KeyBindings;
  /** What a double click on an item does: zoom to it, or open its source location. */
  readonly doubleClick: 'zoom' | 'source';
  /** The view's state before its tab was hidden or the window reloaded; null for a new view. */
  readonly savedView: SavedView | null;
  /** What the user has arranged in the last view of this session; absent if there was none. */
  readonly arrangement?: Arrangement | undefined;
  saveView(savedView: SavedView, arrangement: Arrangement): void;
  readonly savedNotes: readonly RunNotes[];
  saveNote(change: NoteChange): Promise<void>;
  readonly sharing: Sharing;
  saveSvg(text: string): void;
  savePng(base64: string): void;
  /** Opens the text of a `.cpuprofile` file in the editor's viewer, or downloads it. */
  openCpuProfile(text: string): void;
  /** Lets the user compare the run with another one. Null if the view has to do this itself. */
  readonly compare: (() => void) | null;
  /** Makes the running program record in full detail for a while. Null if the host can't reach it. */
  readonly lookCloser: (() => void) | null;
  /** Makes running processes say who holds their waits. Null if the host can't reach them. */
  readonly findHolders: ((pids: readonly number[]) => void) | null;
  /** Null in an exported page. `canStop`: whether the editor's window controls the run. */
  readonly editor: {
    readonly canStop: boolean;
    readonly origin: RunOrigin | null;
    run(command: HostCommand): void;
    /** Opens the menu of Record More… with this selected. */
    recordMore(suggestion: Suggestion): void;
    /** Opens the same menu with these options selected, as `--node-state role,term`. */
    recordValues?(options: string): void;
    runWithVariables(further: FurtherValues): void;
    /** Says which findings and times have changed since the last run. */
    readonly sinceLastRun: HTMLElement;
    /** Shows values beside their source lines; null removes them. */
    showValues(values: CallValues | null): void;
    /** Lets the user export the trace in the format of another tool. */
    exportFormats(): void;
    actOnNode(action: NodeAction, start: number): void;
    debugRecording(start: RecordingStart): void;
    /** Highlights the line of a step, and leaves the focus in the view. Null removes the highlight. */
    markLine(location: SourceLocation | null): void;
  } | null;
  /** Absent if the host can't run anything. */
  readonly simulation?: SimulationHost;
  /** The source of a live trace; null if the trace is complete, as it always is in an exported page. */
  readonly live: LiveSource | null;
}
