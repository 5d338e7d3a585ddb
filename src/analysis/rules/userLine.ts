// Moves a finding out of installed packages, to the nearest line of user code.

import { translatableText } from '../../model/texts/translatableText.ts';
import type { SourceLocation } from '../../model/trace/sourceLocation.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { isInPackage } from '../../model/userCode.ts';
import { nearestUserCode } from '../blocks/nearestUserCode.ts';
import { timeOfEvidence } from '../findings/evidenceTime.ts';
import type { Evidence } from '../findings/finding.ts';
import type { Found } from '../findings/rule.ts';

/** The place in the package becomes a related location. The finding has no location if no line of user code leads to it. */
export function atUserLine(trace: Trace, found: Found): Found {
  const { location: inPackage, related, evidence } = found;
  if (inPackage === null || isUsers(trace, inPackage)) return found;
  const named = related.find(({ location }) => isUsers(trace, location));
  const location = named?.location ?? (evidence.length === 0 ? null : lineBehind(trace, evidence[0]));
  const origin = { location: inPackage, message: translatableText('It happened here, in a package') };
  return { ...found, location, related: [origin, ...related.filter((each) => each !== named)] };
}

function isUsers({ header }: Trace, { file }: SourceLocation): boolean {
  return !isInPackage(file, header.includedPaths) && !file.startsWith('node:');
}

function lineBehind(trace: Trace, row: Evidence): SourceLocation | null {
  const task = row.kind === 'task' ? row.index : (trace[`${row.kind}s`].task as Readonly<Record<number, number>>)[row.index];
  const { location } = nearestUserCode(trace, task, timeOfEvidence(trace, row)[0]);
  return location !== null && isUsers(trace, location) ? location : null;
}
