// Records the events of one thread into its segment files. Long because every part of the tracer writes through this one class.

import type { LaunchContract, RecordingLimits } from '../../model/contract/launch.ts';
import type { LookReason } from '../../model/contract/levels.ts';
import { unitsOf } from '../../model/facts/fields.ts';
import type { FieldsOf, ObservationKind } from '../../model/facts/observations.ts';
import { observationTypes } from '../../model/facts/observations.ts';
import type { Site } from '../../model/facts/sites.ts';
import { siteFields } from '../../model/facts/sites.ts';
import type { PlannedSpot } from '../../model/facts/spots.ts';
import { maskSecrets, maskStart } from '../../model/texts/secrets.ts';
import { isInPackage } from '../../model/userCode.ts';
import { type ActivityOutcome, activityOutcomes, codeOf, markKinds, type SpanKind, spanKinds } from '../../model/vocabulary.ts';
import type { RecordWriter } from '../../model/wire/recordWriter.ts';
import type { Clock } from '../base/clock.ts';
import { requireStack } from '../base/stackOverflow.ts';
import type { Activity, ActivityResult } from './activity.ts';
import type { Mapping } from './mapping.ts';
import { type SegmentLocation, SegmentWriter } from './segmentWriter.ts';
import { TaskRecorder } from './taskRecorder.ts';
import { Triggers } from './triggers.ts';
import type { WorkerSegment } from './workerSegment.ts';

/** Maximum age of a buffered record while the event loop is running. */
const maxBufferedNs = 20e6;

/** Maximum length of a text in UTF-16 units. Longer texts are truncated, so that every record fits into the buffer. */
const maxTextUnits = 16384;

/** To write a record with a text, pass the length of the text to {@link begin}, or use one of the methods below. Methods throw only if the stack overflows. */
export class Recorder extends TaskRecorder {
  /** Id of the site whose call creates the next promise or async resource; 0 if unknown. */
  creationSite = 0;
  /** Whether the thread has sent a command to a service. */
  hasCommands = false;
  /** The last of these sites that a promise or resource has taken. */
  lastCreationSite = 0;
  /** Schedules a call of {@link flush}. Set by flushTimer.ts. */
  requestFlush: (isUrgent?: boolean) => void = () => {};
  /** Records the stall of the last turn of the event loop, which no further turn ends. */
  endLastTurn: () => void = () => {};
  /** Called before records are buffered again, so that the file shows when that was. */
  beforeBuffering: () => void = () => {};
  /** Whether the thread expects to be killed at any moment. {@link resumeBuffering} then does nothing. */
  expectsKill = false;
  /** Called before the last record. */
  beforeEnd: (exitCode: number) => void = () => {};
  /** Called before the record that ends an activity which has not succeeded. Set by errors/errorRecorder.ts. */
  beforeFailure: (activity: Activity, outcome: ActivityOutcome) => void = () => {};
  /**
   * Called after the last record. A promise may still settle while Node.js cleans up the thread, for example that of the flush timer. If a
   * hook is called then, V8 throws, which aborts the process under `--abort-on-uncaught-exception`.
   */
  removePromiseHooks: () => void = () => {};
  /** Called after that, for work of the tracer that can wait until the program is done. */
  afterEnd: () => void = () => {};
  /** Called before each reaction, and after the record of each callback's start. Set by loops/loopProbes.ts while a loop waits. */
  beforeCode: ((isCallback: boolean) => void) | undefined;
  /** Requests a closer look. Set by watch/installLevels.ts. */
  lookCloser: (reason: LookReason) => void = () => {};
  /** Whether a test has started in this thread. */
  runsTests = false;
  /** A request takes its id when it arrives, although it may get its records later, or never. */
  lastActivity = 0;
  /** Counts the records `handoffSent`. */
  lastSend = 0;
  copy: LaunchContract['copy'];
  readonly triggers: Triggers;
  /** When the thread has started to record. */
  readonly startNs: number;

  readonly #segments: SegmentWriter;
  readonly #strings = new Map<string, number>();
  #sites = 0;
  /** With `--deep`: the calls of `setTimeout` and the like in packages. Only a stack has the user's line for them. */
  readonly packageCalls: Set<number> = new Set();
  #flushedAt: number;
  #hasEnded = false;
  #isMakingRoom = false;

  /** `mapping` and `shared`: see {@link SegmentWriter}. */
  constructor(location: SegmentLocation, clock: Clock, limits: RecordingLimits, mapping?: Mapping, shared?: WorkerSegment) {
    const segments = new SegmentWriter(location, limits, mapping, shared);
    super(clock, segments.writer);
    this.#segments = segments;
    this.startNs = location.startNs;
    this.triggers = new Triggers(location.folder, clock, limits);
    this.#flushedAt = clock.time;
  }

  /** Maximum bytes of records that are lost if the process is killed. */
  get bufferBytes(): number {
    return this.#segments.bufferBytes;
  }

  /** Number of records so far, written or not. */
  get records(): number {
    return this.writer.output.total;
  }

  /** Has {@link records} as a field, for instrumented code. */
  get counter(): { readonly total: number } {
    return this.writer.output;
  }

  /** Changes after each gap and with each new file, because a reader may lack the records before. */
  get checkpoints(): number {
    return this.#segments.checkpoints;
  }

  /** Whether the tracer is at work. Code of the program can run meanwhile, if it has replaced a built-in. */
  get isBusy(): boolean {
    return this.#isMakingRoom || this.isSuppressed || this.writer.output.isRecordOpen;
  }

  get hasEnded(): boolean {
    return this.#hasEnded;
  }

  /** Writes the thread's header, the first of its records. */
  start(header: string): void {
    this.#segments.writeHeader(this.clock.time, header);
    this.#segments.applyPolicy(this.clock.time);
  }

  /** As {@link begin}, for a record that creates a promise or an async resource. Writes its creation site first, if known. */
  beginCreation(): RecordWriter {
    const writer = this.begin();
    if (this.creationSite === 0) return writer;
    writer.createdAt(this.creationSite);
    this.lastCreationSite = this.creationSite;
    this.creationSite = 0;
    return this.begin();
  }

  /** Reads the clock. */
  now(): number {
    return this.clock.read();
  }

  /** Sets {@link isSuppressed}. @returns a function that restores the previous value */
  suppressRecording(): () => void {
    const wasQuiet = this.isSuppressed;
    this.isSuppressed = true;
    return () => {
      this.isSuppressed = wasQuiet;
    };
  }

  /** Runs synchronous work of the tracer with {@link isSuppressed} set. */
  withoutRecording<T>(body: () => T): T {
    const wasQuiet = this.isSuppressed;
    this.isSuppressed = true;
    try {
      return body();
    } finally {
      this.isSuppressed = wasQuiet;
    }
  }

  /** @returns the id of a string in this thread's records; writes its definition at the first use */
  intern(text: string): number {
    const known = this.#strings.get(text);
    if (known !== undefined) return known;
    this.begin(text.length).string(text);
    this.#strings.set(text, this.#strings.size + 1);
    return this.#strings.size;
  }

  /** The path or URL under which a source file appears in the trace. */
  recordedPath(path: string): string {
    return maskSecrets(this.copy === undefined ? path : path.replace(this.copy.folder, () => this.copy!.original), 'code');
  }

  /** @returns the id of the file's first site; the other sites have the ids after it */
  sourceFile(path: string, sites: readonly Site[]): number {
    const name = this.recordedPath(path);
    let units = name.length;
    // The other fields of a site take at most 24 bytes: 8 units of 3 bytes.
    for (let index = 0; index < sites.length; index++)
      units += sites[index]!.name.length + 8 + unitsOf(siteFields.encodeSparse(sites[index]!));
    this.begin(units).sourceFile(name, sites);
    const first = this.#sites + 1;
    this.#sites += sites.length;
    if (isInPackage(path)) sites.forEach(({ builtin }, at) => void (builtin && this.packageCalls.add(first + at)));
    return first;
  }

  /** Defines one end of a channel. @returns its id in this thread's records */
  endpoint(transport: number, key: string): number {
    const text = truncate(key);
    const writer = this.begin(text.length);
    writer.endpoint(transport, text);
    return writer.endpoints;
  }

  /** `site`: where the mark was made, or its error was created; 0 if unknown. */
  mark(kind: number, text: string, site = 0): void {
    const short = truncate(text);
    if (site !== 0) this.begin().createdAt(site);
    this.begin(short.length).mark(this.clock.read(), kind, short);
    this.requestFlush();
  }

  /** Records a sentence about something that is missing from the trace. */
  note(text: string): void {
    this.mark(codeOf(markKinds, 'note'), text);
  }

  /** As {@link note}, if findings can be missing because of it. The trace is then incomplete. */
  noteLoss(text: string): void {
    this.note(text);
    this.observe('detailLost', 0, {}, true);
  }

  /** `isAtLastReading`: whether the program has not run since the clock was read. */
  observe<Kind extends ObservationKind>(kind: Kind, site: number, fields: FieldsOf<Kind>, isAtLastReading = false): void {
    const type = observationTypes[kind];
    const values = type.fields.encode(fields);
    this.begin(unitsOf(values)).observation(isAtLastReading ? this.clock.time : this.clock.read(), type.code, site, values);
  }

  /** As {@link observe} for each spot of a function, but faster. */
  defineSpots(site: number, spots: readonly PlannedSpot[]): void {
    const { code, fields } = observationTypes.spot;
    this.#segments.countSpots(spots.length);
    for (let at = 0; at < spots.length; at++) {
      const values = fields.encodeSparse(spots[at]!);
      this.begin(unitsOf(values)).observation(this.clock.time, code, site, values);
    }
  }

  /** As {@link observe} for a name alone, but faster. To be called after the record of a send or write. */
  nameMessage(name: string, end: number): void {
    const id = this.intern(name);
    this.begin(6).observation(this.clock.time, observationTypes.messageName.code, 0, end === 0 ? [id] : [id, end]);
  }

  /** Reads the clock, because this may be the only record of the send. */
  announceMessage(endpoint: number, name: string): void {
    const id = name === '' ? 0 : this.intern(name);
    this.begin(15).observation(this.clock.read(), observationTypes.messageAhead.code, 0, [endpoint, id, 0, 0, 1]);
  }

  /** Records a span that has just ended. */
  span(kind: number, startedAgoNs: number, durationNs: number, text: string): void {
    const short = truncate(text);
    this.begin(short.length).span(this.clock.read(), kind, startedAgoNs, durationNs, short);
  }

  /** Starts a named interval, such as a test. `startNs`: if it has started earlier. */
  startActivity(kind: SpanKind, name: string, startNs?: number, id: number = ++this.lastActivity): Activity {
    this.runsTests ||= kind === 'test';
    const code = codeOf(spanKinds, kind);
    const short = truncate(name);
    const writer = this.begin(short.length);
    const time = this.clock.read();
    if (startNs === undefined) writer.activityStart(time, id, code, short);
    else writer.lateActivityStart(time, id, code, short, time - startNs);
    this.requestFlush();
    return { id, kind: code, name: short };
  }

  /** Whether the activity with this id has a record of its start, and none of its end. */
  isOpen(activity: number): boolean {
    return this.#segments.writer.isOpen(activity);
  }

  /** To be called once for each activity. */
  endActivity(activity: Activity, result: ActivityResult): void {
    if (result.outcome !== 'succeeded') this.beforeFailure(activity, result.outcome);
    const { id, kind, name } = activity;
    const finalName = truncate(result.name ?? name);
    const detail = truncate(result.detail ?? '');
    const outcome = codeOf(activityOutcomes, result.outcome);
    if (result.traceId) this.begin(result.traceId.length).traceId(id, result.traceId);
    this.begin(finalName.length + detail.length).activityEnd(
      this.clock.read(),
      id,
      kind,
      finalName,
      result.site ?? 0,
      outcome,
      detail,
      result.status ?? 0,
    );
    this.requestFlush();
  }

  /** Whether some records exist only in memory. */
  get hasUnwritten(): boolean {
    return this.#segments.hasUnwritten;
  }

  /** Called when the event loop starts a callback. Applies the recording policy and flushes old records. */
  startTurn(time: number): void {
    this.sampler?.write();
    this.recover();
    this.#segments.applyPolicy(time);
    if (time - this.#flushedAt > maxBufferedNs && this.hasUnwritten) this.flush();
  }

  /** Writes the records that exist only in memory. If that fails, keeps them for the next attempt, up to a limit. */
  flush(): void {
    this.sampler?.write();
    this.recover();
    this.#flushedAt = this.clock.time;
    this.#segments.flush();
  }

  /**
   * To be called before the thread waits. Without the addon, a reader can then tell a thread that was killed while it waited, and has
   * lost nothing, from one whose code never returned to the event loop.
   */
  suspendBuffering(): void {
    this.flush();
    this.#segments.suspendBuffering();
  }

  /** To be called when the thread continues to work, after a reading of the clock. */
  resumeBuffering(): void {
    if (!this.#segments.isWritingThrough || this.expectsKill) return;
    this.beforeBuffering();
    this.recover();
    this.#segments.resumeBuffering();
    this.requestFlush();
  }

  /** Writes the last record and closes the file. */
  end(exitCode: number): void {
    if (this.#hasEnded) return;
    this.clock.read();
    this.beforeEnd(exitCode);
    this.begin();
    requireStack();
    this.#hasEnded = true;
    this.#segments.end(this.clock.time, exitCode);
    this.removePromiseHooks();
    this.afterEnd();
  }

  protected override reportOverflow(records: number): void {
    this.#segments.reportOverflow(records, this.clock.time);
  }

  protected override makeRoom(textBytes: number): void {
    this.#flushedAt = this.clock.time;
    this.#isMakingRoom = true;
    try {
      this.#segments.makeRoom(textBytes, this.clock.time);
    } finally {
      this.#isMakingRoom = false;
    }
  }
}

function truncate(text: string): string {
  return text.length > maxTextUnits ? maskStart(text, maxTextUnits) : text;
}
