// The kinds of spans, and what differs between them.
// The position of a row is its code in tables and files, so only append.

export type SpanShape = 'bracket' | 'dots' | 'underline' | 'overline' | 'hatching' | 'shade' | 'cover' | 'box';

interface SpanKindTraits {
  /** The name that users see, in English. It is the key of the translations. */
  readonly label: string;
  /** How the timeline draws it. Brackets, dots, covers and boxes have the span's name on them. */
  readonly shape: SpanShape;
  /**
   * Only for activities, which are spans with an outcome and a lane for each name: the name of the lane that groups these lanes.
   */
  readonly group?: string;
  /** Set if it is in no file, because readers create it. */
  readonly isDerived?: true;
}

const rows = {
  'performance.measure': { label: 'performance.measure', shape: 'bracket' },
  gc: { label: 'garbage collection', shape: 'underline' },
  stall: { label: 'event loop stall', shape: 'overline' },
  /** The thread has no records for this time. */
  gap: { label: 'gap in the recording', shape: 'hatching' },
  /** A debugger holds the thread. */
  paused: { label: 'paused in the debugger', shape: 'shade' },
  test: { label: 'test', shape: 'box', group: 'tests' },
  request: { label: 'request', shape: 'box', group: 'requests' },
  /** The thread records at level `watch`. Outside of these spans, it records in full detail. */
  watch: { label: 'level watch', shape: 'dots' },
  /** A closer look. The name of the span is one of `lookReasons`. */
  look: { label: 'closer look', shape: 'bracket' },
  /** Of a service, such as a query. Its lanes are grouped by their service. */
  command: { label: 'command', shape: 'box', group: 'services' },
  /** An HTTP request of a client, until the end of its response. Its task is the one that has started it. */
  outgoing: { label: 'outgoing call', shape: 'box', group: 'outgoing calls' },
  /** From the file of another tool. */
  imported: { label: 'imported span', shape: 'box', group: 'spans' },
  /** A long call of a synchronous function that the user has passed to a package. It is no task, so its outcome is unknown. */
  callback: { label: 'long callback', shape: 'box', group: 'long callbacks' },
  /** Long work of the tracer itself, from the observation `tracerWork`. */
  tracer: { label: 'work of the tracer', shape: 'cover', isDerived: true },
  /** The process was stopped, for example by Ctrl+Z or SIGSTOP. From the observation `processStopped`. */
  stopped: { label: 'process stopped', shape: 'shade', isDerived: true },
  /** One attempt of a job of a queue. */
  job: { label: 'job', shape: 'box', group: 'jobs' },
  /** The handling of a message from a broker. */
  message: { label: 'message handler', shape: 'box', group: 'message handlers' },
  /** The handling of a remote call, such as one of gRPC or a call of an MCP tool. */
  rpc: { label: 'remote call', shape: 'box', group: 'remote calls' },
  /** The handling of an event of a socket. */
  event: { label: 'socket event', shape: 'box', group: 'socket events' },
  /** A task of a pool of workers. */
  poolTask: { label: 'pool task', shape: 'box', group: 'pool tasks' },
  /** A span of the program's own OpenTelemetry. */
  otelSpan: { label: 'OpenTelemetry span', shape: 'box', group: 'OpenTelemetry spans' },
  /** An operation of GraphQL, a procedure of tRPC, or the call of a tool. Most are a part of a request. */
  operation: { label: 'operation', shape: 'box', group: 'operations' },
} as const;

export const spanTraits: Readonly<Record<keyof typeof rows, SpanKindTraits>> = rows;
