// Tells which version of each source file a run has loaded.

import type { Trace } from './trace.ts';

/** By path; null if the run has loaded several versions of the file, and empty if the tracer could not read it. */
export function loadedKeysOf({ sources, strings }: Pick<Trace, 'sources' | 'strings'>): ReadonlyMap<string, string | null> {
  const keys = new Map<string, string | null>();
  sources.facts.forEach(({ fileKey }, source) => {
    if (fileKey === undefined) return;
    const path = strings[sources.file[source]!]!;
    keys.set(path, keys.has(path) && keys.get(path) !== fileKey ? null : fileKey);
  });
  return keys;
}
