// A difference between two runs, which are called A and B.

import type { TranslatableText } from '../../model/texts/translatableText.ts';
import type { SourceLocation } from '../../model/trace/sourceLocation.ts';
import type { Evidence } from '../findings/finding.ts';

export type RunName = 'A' | 'B';

export interface Difference {
  readonly kind: 'output' | 'order' | 'race' | 'outcome' | 'count' | 'finding';
  /** One or two sentences, which include the source lines. */
  readonly message: TranslatableText;
  /** Number of occurrences. The places describe one of them, and so does the message of most kinds. */
  readonly count: number;
  /** At least one. */
  readonly places: readonly Place[];
  /** Of the kind `output`: the line of each run, or null. */
  readonly lines?: Readonly<Record<RunName, string | null>>;
}

/** Where one of the runs shows a difference. */
export interface Place {
  readonly run: RunName;
  readonly message: TranslatableText;
  readonly location: SourceLocation | null;
  readonly evidence: Evidence;
}
