// Matches the source locations of two runs, also if the project is in another folder or an edit has moved lines.

import { functionSiteCodes } from '../../model/codes.ts';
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
  const [ofA, ofB] = [unmatchedSites(a), unmatchedSites(b)];
  for (const keyOf of keys) {
    // A site is only of interest if the run with fewer sources has its key.
    const textOf = (site: Site): string => `${site.kind} ${keyOf(site).join(' ')}`;
    const isAFewer = a.sources.count < b.sources.count;
    const ofFewer = groupSites(isAFewer ? ofA : ofB, textOf);
    if (ofFewer.size === 0) break;
    for (const [key, more] of groupSites(isAFewer ? ofB : ofA, textOf, ofFewer)) {
      const [inA, inB] = isAFewer ? [ofFewer.get(key)!, more] : [more, ofFewer.get(key)!];
      if (inB.length !== inA.length) continue;
      inA.forEach((source, at) => {
        numbersOfB[inB[at]] = source;
        ofA.isMatched[source] = 1;
        ofB.isMatched[inB[at]] = 1;
      });
    }
  }
  return [numbersOfA, numbersOfB];
}

interface UnmatchedSites {
  readonly trace: Trace;
  /** By source. */
  readonly isMatched: Uint8Array;
}

function unmatchedSites(trace: Trace): UnmatchedSites {
  return { trace, isMatched: new Uint8Array(trace.sources.count) };
}

/** @param only - has the keys that are wanted */
function groupSites(sites: UnmatchedSites, keyOf: (site: Site) => string, only?: ReadonlyMap<string, unknown>): Map<string, SourceIndex[]> {
  const groups = new Map<string, SourceIndex[]>();
  for (const site of sitesOf(sites)) {
    const key = keyOf(site);
    const known = groups.get(key);
    if (known !== undefined) known.push(site.source);
    else if (only?.has(key) ?? true) groups.set(key, [site.source]);
  }
  return groups;
}

function* sitesOf({ trace: { sources, strings, header }, isMatched }: UnmatchedSites): Generator<Site, void> {
  let [lastFunction, lastFile, file] = [0, -1, ''];
  for (let source = 1; source < sources.count; source++) {
    const kind = sources.kind[source];
    if (functionSiteCodes.has(kind)) lastFunction = source;
    if (siteKinds[kind] === 'unused' || isMatched[source] === 1) continue;
    const line = sources.line[source];
    const anchor = `${strings[sources.name[lastFunction]]} ${line - sources.line[lastFunction]}`;
    if (sources.file[source] !== lastFile) file = strings[sources.file[source]].replace(header.cwd, '').replaceAll('\\', '/');
    lastFile = sources.file[source];
    yield { source, file, kind, name: strings[sources.name[source]], line, column: sources.column[source], anchor };
  }
}
