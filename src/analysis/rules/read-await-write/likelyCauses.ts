// Names a race in a database as the likely cause of a failure: of one of its two units, or of the test that has started them.

import { translatableText } from '../../../model/texts/translatableText.ts';
import { threadOfEvent } from '../../../model/trace/threadEvents.ts';
import type { Trace } from '../../../model/trace/trace.ts';
import { hasStartedBoth, isOfTest, isWithinUnit } from '../../databases/races/failedUnits.ts';
import type { RowRace } from '../../databases/races/rowRace.ts';
import { isAssertion } from '../../failures/assertions.ts';
import type { Finding } from '../../findings/finding.ts';
import { isSameLine } from '../../races/raceFindings.ts';
import { judgedRacesOf } from '../../trials/trialRaces.ts';
import { describeKind } from './databaseTexts.ts';
import { describeRowRace } from './inDatabases.ts';

/** Each failure is compared with so many races. They are in the order of their evidence. */
const maxRaces = 1000;

/** A race that a comment has silenced is no cause. One that is a cause is no longer without a sign of harm. */
export function withLikelyCauses(trace: Trace, findings: readonly Finding[]): readonly Finding[] {
  const reported = findings.filter(({ rule, location }) => rule === 'read-await-write' && location !== null);
  if (trace.commands === undefined || reported.length === 0) return findings;
  const races = judgedRacesOf(trace).slice(0, maxRaces);
  const causes = new Set<Finding>();
  const explained = findings.map((finding) => {
    for (const race of finding.severity === 'information' ? [] : races) {
      if (!hasLedTo(trace, race, finding)) continue;
      const { location } = describeRowRace(trace, race);
      const cause = reported.find((each) => isSameLine(each.location!, location));
      if (cause === undefined) continue;
      causes.add(cause);
      return {
        ...finding,
        related: [{ location: location!, message: translatableText('Likely cause: {0}', describeKind(trace, race)) }, ...finding.related],
      };
    }
    return finding;
  });
  return explained.map((finding) => (causes.has(finding) ? withoutDoubt(finding) : finding));
}

function withoutDoubt({ isUnproven: _, ...finding }: Finding): Finding {
  return finding;
}

/** Code that has started both units has any number of reasons to fail. Only its assertion says that their result is wrong. */
function hasLedTo(trace: Trace, race: RowRace, { rule, evidence }: Finding): boolean {
  if (rule === 'test-failed') return evidence.some(({ kind, index }) => kind === 'span' && isOfTest(trace, race, index));
  if (rule !== 'unhandled-rejection' && rule !== 'uncaught-exception') return false;

  const task = evidence.find(({ kind }) => kind === 'task')?.index ?? -1;
  const event = evidence.find(({ kind }) => kind === 'event')?.index;
  if (event === undefined || trace.events.timeNs.at(event) < race.write.sentNs) return false;
  const error = trace.strings[trace.events.name[event]];
  return isWithinUnit(trace, race, task) || (isAssertion(error) && hasStartedBoth(trace, race, task, threadOfEvent(trace, event)));
}
