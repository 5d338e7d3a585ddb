// The parts of the Debug Adapter Protocol that the extension reads or changes. Lines and columns count from 1.

export interface Range {
  readonly source?: { readonly path?: string };
  readonly line?: number;
  column?: number;
  readonly endLine?: number;
  endColumn?: number;
}

export interface StackFrame extends Range {
  readonly id: number;
  readonly name: string;
}

/** The arguments of all requests. */
export interface Arguments extends Range {
  readonly breakpoints?: readonly Range[];
  readonly frameId?: number;
  startFrame?: number;
  levels?: number;
}

/** The bodies of all responses and events. */
export interface Body extends Range {
  readonly reason?: string;
  readonly threadId?: number;
  readonly breakpoint?: Range;
  breakpoints?: readonly Range[];
  readonly scopes?: readonly Range[];
  stackFrames?: readonly StackFrame[];
  totalFrames?: number;
  variables?: readonly { readonly name: string; readonly value: string }[];
  /** Completions, or the calls to step into. */
  targets?: readonly (Range & { readonly label: string })[];
  result?: string;
}

export type AdapterMessage =
  | { readonly type: 'request'; readonly seq: number; readonly command: string; readonly arguments?: Arguments }
  | { readonly type: 'response'; readonly request_seq: number; readonly command: string; readonly body?: Body }
  | { readonly type: 'event'; readonly event: string; readonly body?: Body };
