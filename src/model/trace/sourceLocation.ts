// Source locations: file, line and column.

import type { SiteFacts } from '../facts/sites.ts';
import { pathInPackage } from '../packageName.ts';
import type { SourceIndex } from './indexes.ts';
import type { Trace } from './trace.ts';

export interface SourceLocation {
  /** Absolute path or URL. */
  readonly file: string;
  /** Starts at 1, like `column`. */
  readonly line: number;
  readonly column: number;
}

/** The last part of a path or URL; the path itself if it ends with a separator. */
export function baseName(path: string): string {
  return path.slice(Math.max(path.lastIndexOf('/'), path.lastIndexOf('\\')) + 1) || path;
}

/** `crawler.ts:52`, or `pg/lib/client.js:52` in a package. */
export function shortLocation({ file, line }: SourceLocation): string {
  return `${pathInPackage(file) ?? baseName(file)}:${line}`;
}

/** Returns the location in a row of the source table; null for row 0, which means "unknown". */
export function sourceLocation(trace: Pick<Trace, 'sources' | 'strings'>, source: SourceIndex): SourceLocation | null {
  if (source === 0) return null;
  const { file, line, column } = trace.sources;
  return { file: trace.strings[file[source]!]!, line: line[source]!, column: column[source]! };
}

/** Empty for row 0, and for the value of a row that does not exist. */
export function factsAt({ sources }: Pick<Trace, 'sources'>, source: SourceIndex): SiteFacts {
  return sources.facts[source] ?? {};
}

export function nameOfSource({ strings, sources }: Pick<Trace, 'strings' | 'sources'>, source: SourceIndex): string {
  return strings[sources.name[source]!]!;
}
