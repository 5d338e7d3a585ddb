// Builds one finding for all occurrences of a problem at one access.

import type { TranslatableText } from '../../model/texts/translatableText.ts';
import type { SourceIndex, TaskIndex } from '../../model/trace/indexes.ts';
import { nameOfSource, sourceLocation } from '../../model/trace/sourceLocation.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { findingId, type Severity } from '../findings/finding.ts';
import type { Found } from '../findings/rule.ts';

export interface Occurrence extends Pick<Found, 'message' | 'suggestion'> {
  readonly source: SourceIndex;
  readonly severity: Severity;
  /** The task of the access comes first. */
  readonly tasks: readonly TaskIndex[];
  readonly related: readonly (readonly [SourceIndex, TranslatableText])[];
}

/** The first occurrence at a location describes all of them. */
export function accessFindings(trace: Trace, kind: string, occurrences: readonly Occurrence[]): readonly Found[] {
  const byId = new Map<string, Found & { count: number }>();
  for (const { source, tasks, related, ...texts } of occurrences) {
    const location = sourceLocation(trace, source);
    const id = findingId(kind, location, nameOfSource(trace, source));
    const found = byId.get(id) ?? {
      ...texts,
      id,
      location,
      name: trace.strings[trace.tasks.name[tasks[0]]],
      count: 0,
      evidence: tasks.map((index) => ({ kind: 'task' as const, index })),
      related: related.flatMap(([at, message]) => (at === 0 || at === source ? [] : [{ location: sourceLocation(trace, at)!, message }])),
    };
    found.count++;
    byId.set(id, found);
  }
  return [...byId.values()];
}
