// Builds one finding for all occurrences of a problem at one access.

import { entryOf } from '../../model/entryOf.ts';
import type { TranslatableText } from '../../model/texts/translatableText.ts';
import type { SourceIndex, TaskIndex } from '../../model/trace/indexes.ts';
import { nameOfSource, sourceLocation } from '../../model/trace/sourceLocation.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { findingId, type Severity } from '../findings/finding.ts';
import type { Found } from '../findings/rule.ts';
import { isOfLaterRestart } from './lastRestart.ts';

export interface Occurrence extends Pick<Found, 'message' | 'suggestion'> {
  readonly source: SourceIndex;
  readonly severity: Severity;
  /** The task of the access comes first. */
  readonly tasks: readonly TaskIndex[];
  readonly related: readonly (readonly [SourceIndex, TranslatableText])[];
}

type Counted = Found & { count: number };

/** The first occurrence at a location, in the last restart that has one, describes all of them. */
export function accessFindings(trace: Trace, kind: string, ...lists: readonly Iterable<Occurrence>[]): readonly Found[] {
  const byId = new Map<string, Counted>();
  const bySource = new Map<SourceIndex, Counted>();
  const findingFor = (occurrence: Occurrence): Counted => {
    const id = findingId(kind, sourceLocation(trace, occurrence.source), nameOfSource(trace, occurrence.source));
    return entryOf(byId, id, () => describe(trace, id, occurrence));
  };
  for (const list of lists) {
    for (const occurrence of list) {
      const finding = entryOf(bySource, occurrence.source, () => findingFor(occurrence));
      if (isOfLaterRestart(trace, occurrence.tasks[0], finding))
        Object.assign(finding, describe(trace, finding.id, occurrence), { count: finding.count });
      finding.count++;
    }
  }
  return [...byId.values()];
}

function describe(trace: Trace, id: string, { source, tasks, related, ...texts }: Occurrence): Counted {
  return {
    ...texts,
    id,
    location: sourceLocation(trace, source),
    name: trace.strings[trace.tasks.name[tasks[0]]],
    count: 0,
    isOfLastRestart: true,
    evidence: tasks.map((index) => ({ kind: 'task' as const, index })),
    related: related.flatMap(([at, message]) => (at === 0 || at === source ? [] : [{ location: sourceLocation(trace, at)!, message }])),
  };
}
