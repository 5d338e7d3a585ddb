// Reports the findings that only one of two runs has.

import { translatableText } from '../../model/texts/translatableText.ts';
import { type SourceLocation, sourceLocation } from '../../model/trace/sourceLocation.ts';
import { collectFindings, compareRank } from '../findings/collectFindings.ts';
import type { Finding } from '../findings/finding.ts';
import type { Difference } from './difference.ts';
import type { Identities } from './identities.ts';
import type { Run } from './step.ts';

type FindingDifference = Difference & Pick<Finding, 'severity' | 'rule'>;

/** The most important first. */
export function compareFindings(a: Run, b: Run, identities: Identities): readonly FindingDifference[] {
  const [inA, inB] = [a, b].map((run) => findingsByKey(run, identities));
  const onlyIn = (run: Run, own: typeof inA, other: typeof inA): readonly FindingDifference[] =>
    [...own].flatMap(([key, alike]) => (other.has(key) ? [] : alike.map((finding) => describeFinding(run, finding))));
  return [...onlyIn(b, inB, inA), ...onlyIn(a, inA, inB)].sort(compareRank);
}

/** The id of a finding is no key here, because it changes when its line moves. */
function findingsByKey({ trace, sites }: Run, identities: Identities): ReadonlyMap<string, readonly Finding[]> {
  const textOf = (location: SourceLocation | null): string => `${location?.file}:${location?.line}:${location?.column}`;
  const siteAt = new Map(Array.from(sites, (site, source) => [textOf(sourceLocation(trace, source)), site]));
  return Map.groupBy(
    collectFindings(trace),
    ({ rule, location, name }) => `${rule} ${siteAt.get(textOf(location))} ${identities.stableText(name)}`,
  );
}

function describeFinding({ name: run }: Run, { severity, rule, message, count, location, evidence }: Finding): FindingDifference {
  return {
    kind: 'finding',
    severity,
    rule,
    message: translatableText('Only in {0}: {1}', run, message),
    count,
    places: [{ run, message, location, evidence: evidence[0] }],
  };
}
