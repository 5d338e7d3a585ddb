// The kinds of spans, and what differs between them.
// The position of a row is its code in tables and files, so only append.

export type SpanShape = 'bracket' | 'bar' | 'frame' | 'hatching';

interface SpanKindTraits {
  /** The name that users see, in English. It is the key of the translations. */
  readonly label: string;
  /** How the timeline draws it. Only a bracket has the span's name on it. */
  readonly shape: SpanShape;
}

const rows = {
  'performance.measure': { label: 'performance.measure', shape: 'bracket' },
  gc: { label: 'garbage collection', shape: 'bar' },
  stall: { label: 'event loop stall', shape: 'frame' },
  /** The thread has no records for this time. */
  gap: { label: 'gap in the recording', shape: 'hatching' },
  /** A debugger holds the thread. */
  paused: { label: 'paused in the debugger', shape: 'hatching' },
} as const;

export const spanTraits: Readonly<Record<keyof typeof rows, SpanKindTraits>> = rows;
