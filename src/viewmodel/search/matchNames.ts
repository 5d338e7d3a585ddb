// Matches the strings, lanes and source locations of a trace against a query.

import { oncePerTrace } from '../../analysis/oncePerTrace.ts';
import type { LaneIndex } from '../../model/indexes.ts';
import type { Lane, Trace } from '../../model/trace.ts';
import type { Query } from './parseQuery.ts';

const lowerCaseStrings = oncePerTrace((trace) => trace.strings.map((string) => string.toLowerCase()));

/** By string: 1 if it contains all words. O(strings × words). */
export function matchNames(trace: Trace, words: readonly string[]): Uint8Array {
  const lowerCase = lowerCaseStrings(trace);
  const matches = new Uint8Array(lowerCase.length);
  for (let at = 0; at < lowerCase.length; at++) if (words.every((word) => lowerCase[at].includes(word))) matches[at] = 1;
  return matches;
}

/** By source: 1 if it is at the location, or if there is no location. */
export function matchSources(trace: Trace, location: Query['location']): Uint8Array {
  const { count, file, line } = trace.sources;
  if (location === null) return new Uint8Array(count).fill(1);
  const normalize = (path: string): string => `/${path}`.replace(/[\\/]+/g, '/');
  const ending = normalize(location.file);
  return new Uint8Array(count).map((_, source) =>
    Number(line[source] === location.line && normalize(lowerCaseStrings(trace)[file[source]]).endsWith(ending)),
  );
}

/** By lane: 1 if every filter matches the lane or an ancestor. A filter is a part of a name, or `name#index` for one lane. */
export function matchLanes(lanes: readonly Lane[], filters: readonly string[]): Uint8Array {
  const matches = new Uint8Array(lanes.length).fill(1);
  for (const filter of filters) {
    const passes = new Uint8Array(lanes.length);
    lanes.forEach(({ name, parent }, at) => {
      if (passes[parent] === 1 || name.toLowerCase().includes(filter) || filter === `${quotable(name).toLowerCase()}#${at}`) passes[at] = 1;
      else matches[at] = 0;
    });
  }
  return matches;
}

/** The term of a query that matches only this lane and those below it: `lane:fetchPage`. */
export function laneTerm(lanes: readonly Lane[], lane: LaneIndex): string {
  const name = quotable(lanes[lane].name);
  const lowerCase = name.toLowerCase();
  const isUnique = lanes.every((other, at) => other.name.toLowerCase().includes(lowerCase) === (at === lane));
  const filter = isUnique ? name : `${name}#${lane}`;
  return /^[\w.#$]+$/.test(filter) ? `lane:${filter}` : `lane:"${filter}"`;
}

function quotable(name: string): string {
  return name.slice(0, 80).replace(/["”»]/g, '');
}
