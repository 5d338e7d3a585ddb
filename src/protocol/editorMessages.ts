// Messages between a timeline in a webview and the extension, in addition to the requests and responses of the channel.

import { type Check, integer, isIndex, isRecord, listOf, nullOr, oneOf, optional, shape, text } from '../model/checks.ts';
import { type NodeAction, nodeActions } from '../model/contract/cluster.ts';
import type { StepState } from '../model/schedule/steps.ts';
import type { SourceLocation } from '../model/trace/sourceLocation.ts';
import type { Bookmark } from './bookmark.ts';
import { type BreakpointOffer, type DebugState, isBreakpointOffer, type StepAction, stepActions } from './debugMessages.ts';
import { isLocation } from './location.ts';
import { isNoteChange, type NoteChange, type RunNotes } from './notes.ts';
import type { PassingOrder } from './passingOrder.ts';
import { isRecordingStart, type RecordingStart } from './recordingStart.ts';
import { isStepRequest, isVariation, type StepRequest, type Variation } from './simulatedRuns.ts';
import type { RecordingCursor } from './steppingSource.ts';
import type { SourceRange } from './timelineSource.ts';
import { type CallValues, type FurtherValues, isCallValues, isFurtherValues, type WhyQuestion } from './values.ts';

const suggestions = ['variables', 'deep', 'instances', 'profile'] as const;
/** What the menu of Record More… selects when it opens. */
export type Suggestion = (typeof suggestions)[number];
export const isSuggestion: Check<Suggestion> = oneOf(suggestions);

/** From the webview. */
export type ViewMessage =
  /** The script is ready to receive messages. Always the first message, also after the webview reloads. */
  | { readonly kind: 'ready'; readonly heightPx: number; readonly windowHeightPx: number }
  /** Follows if the page had no size of its own when it was ready, so that its height was 0. */
  | { readonly kind: 'sized'; readonly heightPx: number; readonly windowHeightPx: number }
  /** Opens a source location in an editor. */
  | { readonly kind: 'reveal'; readonly location: SourceLocation }
  | { readonly kind: 'markLine'; readonly location: SourceLocation | null }
  | { readonly kind: 'copy'; readonly text: string }
  /**
   * The result of the `show` message with this id: the position of the selected item, from 1, and the number of items.
   * Both are 0 if nothing was found.
   */
  | { readonly kind: 'shown'; readonly id: number; readonly at: number; readonly total: number }
  /** What the next page of this trace, or that of the next run, takes over. It is JSON, and is not stored. */
  | { readonly kind: 'handOver'; readonly view: string }
  | { readonly kind: 'saveNote'; readonly change: NoteChange }
  /** Exports an HTML file that opens with this view, which is JSON. */
  | { readonly kind: 'share'; readonly view: string }
  | { readonly kind: 'saveSvg'; readonly text: string }
  | { readonly kind: 'savePng'; readonly base64: string }
  /** Opens the text of a `.cpuprofile` file. */
  | { readonly kind: 'openCpuProfile'; readonly text: string }
  /** `start`: the position of a command in the cluster that the trace records. */
  | { readonly kind: 'actOnNode'; readonly action: NodeAction; readonly start: number }
  /** Repeats a simulated run with one more fault. */
  | { readonly kind: 'vary'; readonly variation: Variation }
  | { readonly kind: 'takeStep'; readonly request: StepRequest }
  | { readonly kind: 'compare' }
  /** Compares the run with the one before it. */
  | { readonly kind: 'compareWithLast' }
  | { readonly kind: 'lookCloser' }
  | ({ readonly kind: 'debugRecording' } & RecordingStart)
  /** Asks these processes of the run for a heap snapshot. */
  | { readonly kind: 'findHolders'; readonly pids: readonly number[] }
  | { readonly kind: 'stop' }
  | { readonly kind: 'runAgain' }
  | { readonly kind: 'restart' }
  | { readonly kind: 'recordMore'; readonly suggestion?: Suggestion | undefined; readonly options?: string | undefined }
  | { readonly kind: 'findFailure' }
  | { readonly kind: 'runWithVariables'; readonly further: FurtherValues }
  /** Shows these values beside their source lines; null removes them. */
  | { readonly kind: 'showValues'; readonly values: CallValues | null }
  /** Lets the user export the trace in the format of another tool. */
  | { readonly kind: 'exportFormats' }
  /** Gives the timeline the whole window, or returns it. */
  | { readonly kind: 'maximize' }
  /** The user chose to try again on the error page. */
  | { readonly kind: 'reopen' }
  /** A request on a channel. The server validates it. Each channel has its own timeline source. */
  | { readonly kind: 'request'; readonly channel: number; readonly message: unknown }
  /** The channel's timeline source is no longer needed. */
  | { readonly kind: 'close'; readonly channel: number }
  | DebugRequest;

export type DebugRequest =
  | { readonly kind: 'step'; readonly sessionId: string; readonly action: StepAction }
  /** Lets the user pick one of these breakpoints. */
  | { readonly kind: 'addBreakpoint'; readonly offers: readonly BreakpointOffer[] };

/** Tells apart programs of the same name. */
export interface RunOrigin {
  /** The name to show; empty if the project is unknown, or is the whole workspace. */
  readonly project: string;
  /** The folder of the program. */
  readonly folder: string;
}

/** To the webview. */
export type EditorMessage =
  /** The trace is open and ready for requests. `live`: its program still runs. `canStop`: this window controls that run. */
  | {
      readonly kind: 'opened';
      readonly live: boolean;
      readonly canStop: boolean;
      readonly notes: readonly RunNotes[];
      readonly origin: RunOrigin | null;
      /** The last `handOver` of this trace, or else of any other. */
      readonly handedOver: { readonly view: string; readonly isSameTrace: boolean } | null;
    }
  /** The program of the trace has not started yet. `opened` or `error` follows. */
  | { readonly kind: 'starting' }
  /** The trace can't be shown: the error and what to do about it. `retryLabel`: the label of the retry button. */
  | { readonly kind: 'error'; readonly title: string; readonly message: string; readonly advice: string; readonly retryLabel: string }
  /** Selects the target in the timeline. If it is shown again, moves to the next or previous match, depending on `step`. */
  | { readonly kind: 'show'; readonly id: number; readonly target: ShowTarget; readonly step: 1 | -1 }
  /** Which findings and times have changed since the last run of the program; null if there is nothing to say. */
  | { readonly kind: 'sinceLastRun'; readonly text: string | null }
  /** Switches between the timeline and the Messages view. */
  | { readonly kind: 'switchView' }
  /** Opens the dialog that exports the view. */
  | { readonly kind: 'export' }
  /** The state of the debugger; null if the trace is not being debugged. */
  | { readonly kind: 'debug'; readonly state: DebugState | null }
  /** Asks for a `debugRecording` message with the selection. */
  | { readonly kind: 'debugSelection' }
  /** The position of a debug session on the recording; null when it has ended. */
  | { readonly kind: 'cursor'; readonly cursor: RecordingCursor | null }
  /** The state of a run that the user takes step by step; null when it has ended. */
  | { readonly kind: 'steps'; readonly state: StepState | null }
  /** Selects the fault or the failure of a simulated run that is nearest to this time, in the Messages view. */
  | { readonly kind: 'showFault'; readonly atNs: number; readonly isFailure: boolean }
  /** A response on a channel. */
  | { readonly kind: 'response'; readonly channel: number; readonly message: unknown };

export type ShowTarget =
  | { readonly kind: 'finding'; readonly id: string }
  | { readonly kind: 'source'; readonly range: SourceRange }
  | { readonly kind: 'bookmark'; readonly bookmark: Bookmark }
  | { readonly kind: 'why'; readonly question: WhyQuestion }
  /** The two events whose order decides a search. */
  | { readonly kind: 'order'; readonly passing: PassingOrder | null };

const isOrdinal = integer(1);

const viewMessageChecks: { readonly [Message in ViewMessage as Message['kind']]: Check<Omit<Message, 'kind'>> } = {
  ready: shape({ heightPx: isIndex, windowHeightPx: isIndex }),
  sized: shape({ heightPx: isIndex, windowHeightPx: isIndex }),
  markLine: shape({ location: nullOr(isLocation) }),
  reveal: shape({ location: isLocation }),
  copy: shape({ text: text(10_000_000) }),
  shown: shape({ id: isIndex, at: isIndex, total: isIndex }),
  handOver: shape({ view: text(10_000_000) }),
  saveNote: shape({ change: isNoteChange }),
  share: shape({ view: text(10_000_000) }),
  saveSvg: shape({ text: text(10_000_000) }),
  savePng: shape({ base64: text(100_000_000) }),
  openCpuProfile: shape({ text: text(200_000_000) }),
  actOnNode: shape({ action: oneOf(nodeActions), start: isIndex }),
  vary: shape({ variation: isVariation }),
  takeStep: shape({ request: isStepRequest }),
  restart: isRecord,
  recordMore: shape({ suggestion: optional(isSuggestion), options: optional(text(2000)) }),
  findFailure: isRecord,
  compareWithLast: isRecord,
  compare: isRecord,
  lookCloser: isRecord,
  debugRecording: isRecordingStart,
  findHolders: shape({ pids: listOf(isIndex) }),
  stop: isRecord,
  runAgain: isRecord,
  runWithVariables: shape({ further: isFurtherValues }),
  showValues: shape({ values: nullOr(isCallValues) }),
  exportFormats: isRecord,
  maximize: isRecord,
  reopen: isRecord,
  step: shape({ sessionId: text(), action: oneOf(stepActions) }),
  addBreakpoint: shape({ offers: listOf(isBreakpointOffer) }),
  request: shape({ channel: isOrdinal, message: shape({ id: isIndex }) }),
  close: shape({ channel: isOrdinal }),
};

export function isViewMessage(message: unknown): message is ViewMessage {
  return isRecord(message) && Object.entries(viewMessageChecks).some(([kind, check]) => message.kind === kind && check(message));
}
