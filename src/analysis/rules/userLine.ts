// Moves a finding out of installed packages, to the nearest line of user code.

import { translatableText } from '../../model/texts/translatableText.ts';
import type { SourceLocation } from '../../model/trace/sourceLocation.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { isInPackage } from '../../model/userCode.ts';
import { nearestUserCode } from '../blocks/nearestUserCode.ts';
import { timeOfEvidence } from '../findings/evidenceTime.ts';
import type { Evidence } from '../findings/finding.ts';
import type { Found, Rule } from '../findings/rule.ts';

/** The place in the package becomes a related location. The finding has no location if no line of user code leads to it. */
export function atUserLine(trace: Trace, found: Found): Found {
  const { location: inPackage, related, evidence } = found;
  if (inPackage === null || isUsers(trace, inPackage)) return found;
  const named = related.find(({ location }) => isUsers(trace, location));
  const location = named?.location ?? (evidence.length === 0 ? null : lineBehind(trace, evidence[0]));
  const origin = { location: inPackage, message: translatableText('This is the line in the package') };
  return { ...found, location, related: [origin, ...related.filter((each) => each !== named)] };
}

/**
 * With `--deep`, the rules also see the code of packages, whose authors may intend a pattern. So it is only information, and is left out
 * unless it has happened within a call of the user. Rules of the severity `information` only advise, so they are silent there.
 */
export function judgeInPackage(trace: Trace, rule: Rule, found: Found): readonly Found[] {
  const { location, severity, evidence } = found;
  const isFailure = severity === 'error' && !rule.isAboutResult;
  if (!trace.header.isDeep || location === null || isUsers(trace, location) || isFailure || rule.causes) return [found];
  const hasTouchedUser = rule.severity !== 'information' && evidence.some((row) => lineBehind(trace, row) !== null);
  return hasTouchedUser ? [{ ...found, severity: 'information' }] : [];
}

function isUsers({ header }: Trace, { file }: SourceLocation): boolean {
  return !isInPackage(file, header.includedPaths) && !file.startsWith('node:');
}

function lineBehind(trace: Trace, row: Evidence): SourceLocation | null {
  const task = row.kind === 'task' ? row.index : (trace[`${row.kind}s`].task as Readonly<Record<number, number>>)[row.index];
  const { location } = nearestUserCode(trace, task, timeOfEvidence(trace, row)[0]);
  return location !== null && isUsers(trace, location) ? location : null;
}
