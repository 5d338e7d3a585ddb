// Hides the instrumentation from the user of a debugger: its variables, its stack frames and the columns that it has shifted.
//
// VS Code passes each message to trackers before it forwards it, so they can change it in place. That is not documented. If it ends,
// debugging still works, but shows the instrumentation.

import { runtimeGlobal } from '../../model/contract/launch.ts';
import { type ColumnEdits, editedColumn, originalColumn } from '../../model/source/columnEdits.ts';
import type { AdapterMessage, Arguments, Body, Range, StackFrame } from './adapterMessages.ts';

/** How many more frames to request, to make up for the hidden ones. */
const frameFactor = 3;

export class ProbeFilter {
  /** The frames that VS Code has received since the last stop, by id. */
  readonly frames: Map<number, StackFrame> = new Map();
  /** The original arguments of the pending requests. */
  readonly #pending = new Map<number, Arguments>();
  readonly #editsOf: (path: string) => ColumnEdits;
  readonly #isTracer: (path: string) => boolean;

  constructor(editsOf: (path: string) => ColumnEdits, isTracer: (path: string) => boolean) {
    this.#editsOf = editsOf;
    this.#isTracer = isTracer;
  }

  toAdapter(message: AdapterMessage): void {
    if (message.type !== 'request' || message.arguments === undefined) return;
    const args = message.arguments;
    this.#pending.set(message.seq, { ...args });
    for (const range of [args, ...(args.breakpoints ?? [])]) this.#mapColumns(range, args.source, editedColumn);
    // VS Code loads a stack in pages, and counts only the visible frames.
    if (message.command !== 'stackTrace') return;
    if (args.levels) args.levels = ((args.startFrame ?? 0) + args.levels) * frameFactor;
    args.startFrame = 0;
  }

  fromAdapter(message: AdapterMessage): void {
    if (message.type === 'event') {
      if (message.event === 'stopped') this.frames.clear();
      this.#restoreColumns(message.body ?? {}, {});
    } else if (message.type === 'response') {
      const { body = {}, command, request_seq } = message;
      const args = this.#pending.get(request_seq) ?? {};
      this.#pending.delete(request_seq);
      this.#hideFrames(body, args);
      hideNames(body);
      this.#restoreColumns(body, args);
      if (command === 'breakpointLocations') body.breakpoints = withoutDuplicates(body.breakpoints ?? []);
    }
  }

  #hideFrames(body: Body, { startFrame = 0, levels }: Arguments): void {
    if (body.stackFrames === undefined) return;
    const visible = body.stackFrames.filter(({ source }, depth) => depth === 0 || !this.#isTracer(source?.path ?? ''));
    if (body.totalFrames !== undefined) body.totalFrames -= body.stackFrames.length - visible.length;
    body.stackFrames = visible.slice(startFrame, levels ? startFrame + levels : undefined);
    // Copied, because VS Code replaces the path by a URI.
    for (const frame of body.stackFrames) this.frames.set(frame.id, structuredClone(frame));
  }

  #restoreColumns({ breakpoint, breakpoints, scopes, stackFrames, targets }: Body, args: Arguments): void {
    const requested = args.source ?? this.frames.get(args.frameId ?? -1)?.source;
    for (const range of [breakpoint, breakpoints, scopes, stackFrames, targets].flat())
      if (range !== undefined) this.#mapColumns(range, range.source ?? requested, originalColumn);
  }

  #mapColumns(range: Range, source: Range['source'], map: typeof originalColumn): void {
    const { line, column, endLine, endColumn } = range;
    if (source?.path === undefined || line === undefined || column === undefined) return;
    const edits = this.#editsOf(source.path);
    range.column = map(edits, line, column);
    if (endColumn !== undefined) range.endColumn = map(edits, endLine ?? line, endColumn);
  }
}

function hideNames(body: Body): void {
  const { variables, targets, result } = body;
  if (variables !== undefined)
    body.variables = variables
      .filter(({ name }) => !name.includes(runtimeGlobal))
      .map((variable) => ({ ...variable, value: withoutProbes(variable.value) }));
  if (targets !== undefined) body.targets = targets.filter(({ label }) => !label.startsWith(runtimeGlobal));
  if (result !== undefined) body.result = withoutProbes(result);
}

/** Shortens the preview of an instrumented function or class to its signature, as js-debug does for a long one. */
function withoutProbes(preview: string): string {
  const probe = preview.indexOf(runtimeGlobal);
  if (probe < 0 || /^['"`]/.test(preview)) return preview;
  const signature = /^(?:class [^{]*|.*?(?:\)(?=\s*\{)|=>))/s.exec(preview.slice(0, probe))?.[0];
  return signature === undefined ? preview : `${signature.replace(/\s+/g, ' ').replace(/ (?=[,)]|$)/g, '')} {…}`;
}

/** A probe and the code after it have the same original column. */
function withoutDuplicates(locations: readonly Range[]): readonly Range[] {
  return [...new Map(locations.map((location) => [`${location.line}:${location.column}`, location])).values()];
}
