// Removes the findings that comments in the source silence.

import { createIgnoreCheck } from '../../model/source/ignoreComments.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { siteKinds } from '../../model/vocabulary.ts';
import type { Finding } from './finding.ts';

/** O(sources + findings). */
export function withoutIgnored({ sources, strings }: Trace, findings: readonly Finding[]): readonly Finding[] {
  const comments = [];
  for (let source = 1; source < sources.count; source++) {
    const kind = sources.kind[source];
    if (siteKinds[kind] === 'ignored line' || siteKinds[kind] === 'ignored file')
      comments.push({ kind, file: strings[sources.file[source]], name: strings[sources.name[source]], line: sources.line[source] });
  }
  const checks = new Map([...Map.groupBy(comments, ({ file }) => file)].map(([file, inFile]) => [file, createIgnoreCheck(inFile)]));
  return findings.filter(({ rule, location }) => location === null || !checks.get(location.file)?.(rule, location.line));
}
