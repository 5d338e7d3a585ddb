// A comparison as the worker sends it to the extension host: independent of the worker's tables.

import type { Comparison, Difference, Place, RunName } from '../../analysis/diff/difference.ts';
import type { Bookmark } from '../../protocol/bookmark.ts';

/** Paths of `.ctrace` files. */
export type ComparedFiles = Readonly<Record<RunName, string>>;

export interface CompareRequest {
  readonly files: ComparedFiles;
  readonly ignoredRules: readonly string[];
}

export interface ShownPlace extends Omit<Place, 'evidence'> {
  readonly bookmark: Bookmark;
}

export interface ShownDifference extends Omit<Difference, 'places'> {
  readonly places: readonly ShownPlace[];
}

export interface ShownComparison extends Omit<Comparison, 'differences'> {
  readonly differences: readonly ShownDifference[];
}

export type CompareMessage =
  | { readonly kind: 'reading'; readonly run: RunName }
  | { readonly kind: 'aligning' }
  | { readonly kind: 'done'; readonly comparison: ShownComparison };
