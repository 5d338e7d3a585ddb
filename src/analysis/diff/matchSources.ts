// Matches the source locations of two runs, also if the project is in another folder or an edit has moved lines.

import { siteKinds } from '../../model/facts/sites.ts';
import type { SourceIndex } from '../../model/trace/indexes.ts';
import { baseName } from '../../model/trace/sourceLocation.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { withoutIds } from './identities.ts';

interface Site {
  readonly source: SourceIndex;
  /** Relative to the working directory. */
  readonly file: string;
  readonly kind: number;
  readonly name: string;
  readonly line: number;
  readonly column: number;
  /** The async function that starts last before it, and the number of lines since then. */
  readonly anchor: string;
}

/** Tried in this order on the sites that are left. Sites match in order if both runs have equally many with a key. */
const keys: readonly ((site: Site) => readonly unknown[])[] = [
  ({ file, name }) => [file, name],
  // Sites were added or removed.
  ({ file, name, column }) => [file, name, column],
  ({ file, name, column, anchor }) => [file, name, column, anchor],
  ({ file, name, line }) => [file, name, line],
  // The file was moved, or has a temporary name.
  ({ file, name }) => [withoutIds(baseName(file)), name],
  // The function was renamed.
  ({ file, line, column }) => [file, line, column],
];

/** For each run, by source: a number that matching sources share. O(sources). */
export function matchSources(a: Trace, b: Trace): readonly [Uint32Array, Uint32Array] {
  const numbersOfA = Uint32Array.from({ length: a.sources.count }, (_, source) => source);
  const numbersOfB = Uint32Array.from({ length: b.sources.count }, (_, source) => source && a.sources.count + source);
  const unmatched = [sitesOf(a), sitesOf(b)];
  for (const keyOf of keys) {
    const [groupsOfA, groupsOfB] = unmatched.map((sites) => Map.groupBy(sites, (site) => `${site.kind} ${keyOf(site).join(' ')}`));
    for (const [key, inA] of groupsOfA) {
      const inB = groupsOfB.get(key);
      if (inB?.length !== inA.length) continue;
      inA.forEach((site, at) => {
        numbersOfB[inB[at].source] = site.source;
        unmatched[0].delete(site);
        unmatched[1].delete(inB[at]);
      });
    }
  }
  return [numbersOfA, numbersOfB];
}

function sitesOf({ sources, strings, header }: Trace): Set<Site> {
  const sites = new Set<Site>();
  let lastFunction = 0;
  for (let source = 1; source < sources.count; source++) {
    const kind = sources.kind[source];
    if (siteKinds[kind] === 'unused') continue;
    const line = sources.line[source];
    if (siteKinds[kind] === 'async function' || siteKinds[kind] === 'async generator') lastFunction = source;
    const anchor = `${strings[sources.name[lastFunction]]} ${line - sources.line[lastFunction]}`;
    const file = strings[sources.file[source]].replace(header.cwd, '').replaceAll('\\', '/');
    sites.add({ source, file, kind, name: strings[sources.name[source]], line, column: sources.column[source], anchor });
  }
  return sites;
}
