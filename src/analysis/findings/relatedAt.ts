// Builds a related location from a row of the source table.

import type { TranslatableText } from '../../model/texts/translatableText.ts';
import type { SourceIndex } from '../../model/trace/indexes.ts';
import { sourceLocation } from '../../model/trace/sourceLocation.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Finding } from './finding.ts';

/** Empty if the source is unknown. */
export function relatedAt(trace: Trace, source: SourceIndex, message: TranslatableText): Finding['related'] {
  const location = sourceLocation(trace, source);
  return location === null ? [] : [{ location, message }];
}
