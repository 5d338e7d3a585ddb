// What clients can do with the data: transactions like those of etcd, and their results.
//
// Keys and values are bytes. Each character of these strings stands for one byte ('latin1'), so that strings sort like the bytes.

export interface Transaction {
  readonly compare?: readonly Comparison[];
  /** What is done if all comparisons are true, or there are none. */
  readonly success?: readonly Operation[];
  /** What is done otherwise. */
  readonly failure?: readonly Operation[];
}

/** Must be true for each key in its range. If there is none, the version and the revisions are 0, and a comparison of the value is false. */
export type Comparison = KeyRange & Operand & { readonly result: 'equal' | 'notEqual' | 'greater' | 'less' };

type Operand =
  | { readonly target: 'value'; readonly operand: string }
  | { readonly target: 'version' | 'createRevision' | 'modRevision'; readonly operand: number };

/** One key, or those from `key` to before `rangeEnd`. The range end '\0' means all keys from `key` on. */
export interface KeyRange {
  readonly key: string;
  readonly rangeEnd?: string;
}

export type Range = KeyRange & { readonly limit?: number };

export type Operation =
  | { readonly kind: 'put'; readonly key: string; readonly value: string }
  | ({ readonly kind: 'range' } & Range)
  | ({ readonly kind: 'delete' } & KeyRange);

export interface KeyValue {
  readonly key: string;
  readonly value: string;
  /** The revision of the store that created the key. */
  readonly createRevision: number;
  /** The revision that changed it last. */
  readonly modRevision: number;
  /** How often it was written since then. */
  readonly version: number;
}

export type OperationResult =
  | { readonly kind: 'put' }
  | { readonly kind: 'range'; readonly keyValues: readonly KeyValue[]; readonly count: number }
  | { readonly kind: 'delete'; readonly deleted: number };

export interface TransactionResult {
  readonly kind: 'transaction';
  /** Every transaction that changes something increases the revision of the store by one. */
  readonly revision: number;
  readonly succeeded: boolean;
  readonly results: readonly OperationResult[];
}
