// The types of row indexes. The compiler rejects an index of one table where that of another is expected.

/** Accepts a plain number, so that loops and arithmetic need no casts. */
export type IndexOf<Table extends string> = number & { readonly __table?: Table };

export type TaskIndex = IndexOf<'tasks'>;
export type SliceIndex = IndexOf<'slices'>;
export type WaitIndex = IndexOf<'waits'>;
export type EventIndex = IndexOf<'events'>;
export type MessageIndex = IndexOf<'messages'>;
export type SpanIndex = IndexOf<'spans'>;
export type PendingPromiseIndex = IndexOf<'pendingPromises'>;
export type LaneIndex = IndexOf<'lanes'>;
export type ThreadIndex = IndexOf<'threads'>;
export type SourceIndex = IndexOf<'sources'>;
export type StringIndex = IndexOf<'strings'>;

/** A typed array that only the indexes of its own table can read. */
export type Column<Row extends number, Value extends number = number> = Record<Row, Value> & Iterable<Value>;
