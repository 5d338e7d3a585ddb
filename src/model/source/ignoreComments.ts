// Comments that silence rules for the next line or a whole file. They are recorded as sites, so that they apply wherever a trace is read.
// A reader does not look them up in the source, because a trace must not make it open files.

import type { Site } from '../facts/sites.ts';
import { siteKinds } from '../facts/sites.ts';
import { codeOf } from '../vocabulary.ts';

/** Followed by the names of rules, and optionally by `-- reason`. */
export const ignoreComment = 'trace-concurrency-ignore';

const commentLine = /^\s*\/[/*]\s*trace-concurrency-ignore(-file)?\s+([a-z][a-z-]*(?:\s*,\s*[a-z][a-z-]*)*)/;

/** The name of each site is a list of rules. Its line is the first one after the comments. O(source). */
export function findIgnoreComments(source: string): readonly Site[] {
  if (!source.includes(ignoreComment)) return [];
  const lines = source.split(/\r\n|[\n\r\u2028\u2029]/);
  const sites: Site[] = [];
  for (let at = lines.length - 1, line = lines.length; at >= 0; at--) {
    const match = commentLine.exec(lines[at]!);
    if (match !== null)
      sites.push({ kind: codeOf(siteKinds, match[1] ? 'ignored file' : 'ignored line'), name: match[2]!, line, column: 1 });
    else if (!/^\s*\/\//.test(lines[at]!)) line = at + 1;
  }
  return sites;
}

/** `comments`: those of one file. O(comments), and O(1) for each call of the result. */
export function createIgnoreCheck(comments: readonly Omit<Site, 'column'>[]): (rule: string, line: number) => boolean {
  const ignored = new Set(
    comments.flatMap(({ kind, name, line }) =>
      name.split(',').map((rule) => `${siteKinds[kind] === 'ignored file' ? '*' : line} ${rule.trim()}`),
    ),
  );
  return (rule, line) => ignored.has(`* ${rule}`) || ignored.has(`${line} ${rule}`);
}
