// One thread of a recorded program in the debugger: follows the messages of its session, and finds out where it has stopped.

import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, isAbsolute, join } from 'node:path';
import * as vscode from 'vscode';
import { valueOrNull } from '../../host/valueOrNull.ts';
import { columnEditsExpression, type DebugPosition, positionExpression } from '../../model/contract/debugging.ts';
import { type ColumnEdits, columnEditsOf } from '../../model/source/columnEdits.ts';
import type { SourceLocation } from '../../model/trace/sourceLocation.ts';
import type { DebugFocus, DebugStop, StepAction } from '../../protocol/debugMessages.ts';
import type * as Transformer from '../../transform/transform.ts';
import { activeTrace } from '../editor/timelineEditor.ts';
import { isPackageFile } from '../settings.ts';
import { realPath } from '../workspacePath.ts';
import type { AdapterMessage, Body, StackFrame } from './adapterMessages.ts';
import { ProbeFilter } from './probeFilter.ts';

const stepCommands: ReadonlySet<string> = new Set(['next', 'stepIn', 'stepOut']);

export class DebuggedThread implements vscode.DebugAdapterTracker {
  readonly #session: vscode.DebugSession;
  readonly #edits: FileEdits;
  readonly #filter: ProbeFilter;
  readonly #onChange: (focus: DebugFocus | null) => void;
  /** The event of the current stop. Results that were requested for an earlier one are dropped. */
  #stopped: Body | null = null;
  /** Null while the thread runs, and if it is not recorded. */
  stop: DebugStop | null = null;
  /** The run in which the user has stepped this thread; null once it is continued. */
  steppedRunId: string | null = null;
  #topFrameId = -1;

  /** @param onChange - called with the frame to show, or with null if only {@link stop} has changed */
  constructor(session: vscode.DebugSession, dist: string, onChange: (focus: DebugFocus | null) => void) {
    this.#session = session;
    this.#onChange = onChange;
    this.#edits = new FileEdits(dist);
    this.#filter = new ProbeFilter(
      (path) => this.#edits.get(path),
      (path) => dirname(path) === dist,
    );
  }

  onWillReceiveMessage(message: AdapterMessage): void {
    this.#filter.toAdapter(message);
    if (message.type !== 'request') return;
    if (message.command === 'continue') this.steppedRunId = null;
    else if (stepCommands.has(message.command)) this.steppedRunId = this.stop?.position.runId ?? this.steppedRunId;
  }

  onDidSendMessage(message: AdapterMessage): void {
    this.#filter.fromAdapter(message);
    if (message.type !== 'event' || message.body === undefined) return;
    if (message.event === 'loadedSource') this.#edits.addLoaded(message.body.source?.path ?? '');
    else if (message.event === 'stopped') void this.#locateStop(message.body);
    else if (message.event === 'continued') {
      this.#stopped = null;
      this.stop = null;
      this.#onChange(null);
    }
  }

  async focusFrame(frameId: number): Promise<void> {
    const stop = this.stop;
    const frame = this.#filter.frames.get(frameId);
    if (stop === null || frame === undefined) return;
    const position = frameId === this.#topFrameId ? stop.position : await this.#evaluate<DebugPosition>(positionExpression, frameId);
    if (this.stop !== stop) return;
    const location = locationOf(frame);
    if (position !== null) this.#onChange({ position, asyncFrame: null });
    else if (location !== null) this.#onChange({ position: stop.position, asyncFrame: { name: frame.name, location } });
  }

  /** Passes the same arguments as the Call Stack view, so that the thread does not need the focus. */
  async step(action: StepAction): Promise<void> {
    if (this.#stopped === null) return;
    const sessionId = this.#session.id;
    const threadId = `thread:${sessionId}:${this.#stopped.threadId}`;
    await vscode.commands.executeCommand(`workbench.action.debug.${action}`, undefined, { sessionId, threadId });
  }

  async #locateStop(stopped: Body): Promise<void> {
    this.#stopped = stopped;
    // VS Code opens the source in the active editor group, where it would cover the timeline.
    if (activeTrace() !== null) void vscode.commands.executeCommand('workbench.action.focusPreviousGroup');
    await this.#edits.load((expression) => this.#evaluate(expression));
    const frame = (await this.#request('stackTrace', { threadId: stopped.threadId, levels: 1 })).stackFrames?.[0];
    if (frame === undefined) return;
    const reported = await this.#evaluate<DebugPosition>(positionExpression, frame.id);
    if (reported === null || this.#stopped !== stopped) return;
    // A callback sees the task id of the async function around it. Without an id, the record of the stop names the task.
    const position = { ...reported, taskId: 0 };
    this.#topFrameId = frame.id;
    const location = locationOf({ ...this.#filter.frames.get(frame.id), column: frame.column ?? 1 });
    this.stop = { sessionId: this.#session.id, position, location };
    // VS Code stays with a stopped thread when another one hits a breakpoint.
    const hasFocus = stopped.reason === 'step' || vscode.debug.activeStackItem?.session.id === this.#session.id;
    this.#onChange(hasFocus ? { position, asyncFrame: null } : null);
  }

  /** Evaluates an expression that results in JSON. In the context `copy`, js-debug neither quotes nor shortens it. */
  async #evaluate<Result>(expression: string, frameId?: number): Promise<Result | null> {
    const { result = 'null' } = await this.#request('evaluate', { expression, frameId, context: 'copy' });
    return JSON.parse(result) as Result | null;
  }

  /** The body is empty if the request fails: the thread has continued, or the frame is beyond an `await`. */
  #request(command: string, args: object): Thenable<Body> {
    return this.#session.customRequest(command, args).then(undefined, () => ({}));
  }
}

function locationOf({ source, line = 1, column = 1 }: Partial<StackFrame>): SourceLocation | null {
  return source?.path !== undefined && isAbsolute(source.path) ? { file: realPath(source.path), line, column } : null;
}

/** The column edits of the files of one debugged thread. Trackers can't delay a message, so lookups have to be synchronous. */
class FileEdits {
  readonly #dist: string;
  readonly #byPath = new Map<string, ColumnEdits>();
  /** The files that the thread has loaded since the last {@link load}. */
  readonly #loaded: string[] = [];

  constructor(dist: string) {
    this.#dist = dist;
  }

  addLoaded(path: string): void {
    if (this.#isUserCode(path)) this.#loaded.push(path);
  }

  /** Asks the stopped thread for the edits that it has applied. */
  async load(evaluate: (expression: string) => Promise<readonly (ColumnEdits | null)[] | null>): Promise<void> {
    const paths = this.#loaded.splice(0);
    if (paths.length === 0) return;
    const edits = await evaluate(`'[' + [${paths.map((path) => columnEditsExpression(realPath(path))).join()}] + ']'`);
    if (edits === null) this.#loaded.push(...paths);
    else for (const [index, path] of paths.entries()) this.#byPath.set(path, edits[index] ?? {});
  }

  get(path: string): ColumnEdits {
    if (!this.#isUserCode(path)) return {};
    const edits = this.#byPath.get(path) ?? valueOrNull(() => this.#predict(path)) ?? {};
    this.#byPath.set(path, edits);
    return edits;
  }

  #isUserCode(path: string): boolean {
    return isAbsolute(path) && !isPackageFile(vscode.Uri.file(path)) && !path.startsWith(this.#dist);
  }

  /** Breakpoints are set before their file is loaded. The real site ids may be longer, but V8 moves a breakpoint forward. */
  #predict(fileName: string): ColumnEdits {
    const bundle = join(this.#dist, 'transform.cjs');
    const { transform } = createRequire(bundle)(bundle) as typeof Transformer;
    const source = readFileSync(fileName, 'utf8');
    const transformed = transform({ source, fileName, format: 'unambiguous', typescript: /\.[cm]?ts$/.test(fileName), isDebugged: true });
    return columnEditsOf(source, transformed?.edits ?? [], 1);
  }
}
