// A comparison as the worker sends it to the extension host: independent of the worker's tables.

import type { Place, RunName } from '../../analysis/diff/difference.ts';
import type { Bookmark } from '../../protocol/bookmark.ts';
import type { ComparisonReport } from '../../protocol/comparison.ts';
import type { Translations } from '../../text/translate.ts';

/** Paths of `.ctrace` files. */
export type ComparedFiles = Readonly<Record<RunName, string>>;

export interface CompareRequest {
  readonly files: ComparedFiles;
  readonly ignoredRules: readonly string[];
  readonly texts: Translations;
  readonly language: string;
}

export interface ShownPlace extends Omit<Place, 'evidence'> {
  readonly bookmark: Bookmark;
}

export type ShownComparison = ComparisonReport<ShownPlace>;

export type CompareProgress = { readonly kind: 'reading'; readonly run: RunName } | { readonly kind: 'aligning' };

export type CompareMessage = CompareProgress | { readonly kind: 'done'; readonly comparison: ShownComparison };
