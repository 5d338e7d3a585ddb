// Removes the findings that comments in the source silence.

import type { Trace } from '../model/trace.ts';
import { siteKinds } from '../model/vocabulary.ts';
import type { Finding } from './finding.ts';

/** O(sources + findings). */
export function withoutIgnored({ sources, strings }: Trace, findings: readonly Finding[]): readonly Finding[] {
  /** By file: `line rule`, with line 0 for the whole file. */
  const ignored = new Map<string, Set<string>>();
  for (let source = 1; source < sources.count; source++) {
    const kind = siteKinds[sources.kind[source]];
    if (kind !== 'ignored line' && kind !== 'ignored file') continue;
    const file = strings[sources.file[source]];
    const inFile = ignored.get(file) ?? new Set();
    ignored.set(file, inFile);
    for (const rule of strings[sources.name[source]].split(','))
      inFile.add(`${kind === 'ignored line' ? sources.line[source] : 0} ${rule.trim()}`);
  }
  return findings.filter(
    ({ rule, location }) => location === null || ![0, location.line].some((line) => ignored.get(location.file)?.has(`${line} ${rule}`)),
  );
}
