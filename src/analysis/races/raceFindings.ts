// Turns races into findings, whatever their calls share: a variable, a row or a key.

import { entryOf } from '../../model/entryOf.ts';
import { type TranslatableText, translatableText } from '../../model/texts/translatableText.ts';
import type { TaskIndex } from '../../model/trace/indexes.ts';
import type { SourceLocation } from '../../model/trace/sourceLocation.ts';
import { type Access, type Finding, findingId } from '../findings/finding.ts';
import type { Found } from '../findings/rule.ts';

/** A call has relied on `read` for `write`, although `otherWrite` had made it stale. */
export interface Race extends Pick<Found, 'severity' | 'message' | 'suggestion' | 'location' | 'name' | 'isUnproven'> {
  /** The name of what is shared. */
  readonly subject: string;
  readonly read: Access;
  readonly write: Access;
  readonly otherWrite: Access;
  /** For the related locations, if these two are not a read and a write. */
  readonly labels?: Readonly<Record<'read' | 'otherWrite', TranslatableText>>;
  /** The calls that race, if helpers have made their writes. */
  readonly calls?: readonly TaskIndex[];
  /** What else the picture needs, such as the read of the other call. */
  readonly context: readonly Access[];
}

/** The first race at a location describes all of them. */
export function raceFindings(races: Iterable<Race>): readonly Found[] {
  const byId = new Map<string, Found & { count: number }>();
  for (const race of races) {
    const id = findingId('readAwaitWrite', race.location, race.subject);
    entryOf(byId, id, () => describe(id, race)).count++;
  }
  return [...byId.values()];
}

const defaultLabels = { read: translatableText('It is read here.'), otherWrite: translatableText('The other write is here.') };

function describe(id: string, race: Race): Found & { count: number } {
  const { subject: _, read, write, otherWrite, context, calls, labels = defaultLabels, ...finding } = race;
  const accesses = [write, otherWrite, read, ...context];
  const tasks = new Set(calls ?? [write.task, otherWrite.task]);
  const relate = ({ location }: Access, message: TranslatableText): Finding['related'] =>
    location === null || isSameLine(location, finding.location) ? [] : [{ location, message }];
  return {
    ...finding,
    id,
    count: 0,
    evidence: Array.from(tasks, (index) => ({ kind: 'task', index })),
    accesses,
    related: [...relate(read, labels.read), ...relate(otherWrite, labels.otherWrite)],
  };
}

export function isSameLine(a: SourceLocation, b: SourceLocation | null): boolean {
  return a.line === b?.line && a.file === b.file;
}
