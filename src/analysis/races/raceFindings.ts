// Turns races into findings, whatever their calls share: a variable, a row or a key.

import { entryOf } from '../../model/entryOf.ts';
import { type TranslatableText, translatableText } from '../../model/texts/translatableText.ts';
import type { TaskIndex } from '../../model/trace/indexes.ts';
import type { SourceLocation } from '../../model/trace/sourceLocation.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { type Access, type Finding, findingId, type Severity } from '../findings/finding.ts';
import type { Found } from '../findings/rule.ts';
import { isOfLaterRestart } from './lastRestart.ts';

/** A call has relied on `read` for `write`, although `otherWrite` had made it stale. */
export interface Race extends Pick<Found, 'severity' | 'message' | 'suggestion' | 'location' | 'name' | 'isUnproven' | 'foldersToInclude'> {
  /** The name of what is shared. */
  readonly subject: string;
  readonly read: Access;
  readonly write: Access;
  readonly otherWrite: Access;
  /** For the related locations, if these two are not a read and a write. */
  readonly labels?: Readonly<Record<'read' | 'otherWrite', TranslatableText>>;
  /** The calls that race, if helpers have made their writes. */
  readonly calls?: readonly TaskIndex[];
  /** The further lines on the way from its location to its write. */
  readonly inHelpers?: readonly SourceLocation[];
  /** What else the picture needs, such as the read of the other call. */
  readonly context: readonly Access[];
  /** Set if the steps of its calls have these accesses anyway, with their values if those are known. */
  readonly isInSteps?: true;
}

type Counted = Found & { count: number; severity: Severity };

/**
 * The first race at a location, in the last restart that has one, describes all of them. Each list is that of one detector. A race that an earlier detector has found at
 * one of its lines is left out, so that more recording leaves a finding as it is, unless it proves harm.
 */
export function raceFindings(trace: Trace, ...lists: readonly Iterable<Race>[]): readonly Found[] {
  const byId = new Map<string, Counted>();
  for (const races of lists) {
    const earlier = [...byId.values()];
    const findingFor = (race: Race): Counted | null => {
      const covering = earlier.find((found) => covers(found, race));
      const id = findingId('readAwaitWrite', race.location, race.subject);
      const finding = covering ?? entryOf(byId, id, () => describe(id, race));
      if (isOfLaterRestart(trace, race.write.task, finding) && covering === undefined)
        Object.assign(finding, describe(id, race), { count: finding.count });
      if (race.severity === 'error' && finding.severity === 'warning') finding.severity = 'error';
      return covering === undefined ? finding : null;
    };
    const byRace = new Map<Race, Counted | null>();
    for (const race of races) {
      const finding = entryOf(byRace, race, () => findingFor(race));
      if (finding !== null) finding.count++;
    }
  }
  return [...byId.values()];
}

/** Calls that have only overlapped in a database can still have a race in a variable at the same line. */
function covers({ location, isUnproven }: Found, race: Race): boolean {
  if (location === null || (isUnproven && race.severity !== 'information')) return false;
  return [race.location, ...(race.inHelpers ?? [])].some((each) => isSameLine(location, each));
}

const defaultLabels = { read: translatableText('It is read here.'), otherWrite: translatableText('The other write is here.') };

function describe(id: string, race: Race): Counted {
  const { subject: _, inHelpers: __, read, write, otherWrite, context, calls, labels = defaultLabels, isInSteps, ...finding } = race;
  const accesses = [write, otherWrite, read, ...context];
  const tasks = new Set(calls ?? [write.task, otherWrite.task]);
  const relate = ({ location }: Access, message: TranslatableText): Finding['related'] =>
    location === null || isSameLine(location, finding.location) ? [] : [{ location, message }];
  return {
    ...finding,
    id,
    count: 0,
    isOfLastRestart: true,
    evidence: Array.from(tasks, (index) => ({ kind: 'task', index })),
    ...(!isInSteps && { accesses }),
    related: [...relate(read, labels.read), ...relate(otherWrite, labels.otherWrite)],
  };
}

export function isSameLine(a: SourceLocation, b: SourceLocation | null): boolean {
  return a.line === b?.line && a.file === b.file;
}
