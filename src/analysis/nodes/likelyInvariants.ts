// Lists the ready-made invariants that fit the bands of a run, and chooses the one that the run suggests. No name of a value matters.
//
// A value is exclusive if one node at a time had it. If that node kept it, as a leader does, it may have one holder for each term. If the
// nodes gave it up again, as they do with a lock, it may have one holder in all.

import type { LikelyInvariant, LikelyValue } from '../../model/trace/likelyValues.ts';
import type { NodeState } from '../../model/trace/nodes.ts';
import { type Band, type BandValue, measureBands, type ValueUse } from './bands.ts';
import type { NodeGraph } from './nodeGraph.ts';

interface Candidate extends ValueUse {
  readonly band: Band;
  readonly value: BandValue;
}

/** For each band. */
const maxOfferedValues = 3;

/** The likely one, if any, comes first. `values`: those that the next run could record. */
export function findLikelyInvariants(graph: NodeGraph, values: readonly LikelyValue[]): readonly LikelyInvariant[] {
  const bands = measureBands(graph);
  const candidates = bands.map(findCandidates);
  const unrecordedTerm = values.find(({ option, isLikely, isBand }) => option === 'node-state' && isLikely && !isBand)?.name;
  const invariantsOf = (candidate: Candidate): readonly string[] =>
    describeCandidate(candidate, findRecordedTerm(graph.states, candidate) ?? unrecordedTerm);

  const exclusive = candidates.flat().filter(isExclusive).sort(byPromise).at(0);
  const agreed = bands.find(hasAgreed);
  const likely = exclusive === undefined ? agreed && sameInTheEnd(agreed) : invariantsOf(exclusive)[0];
  const offered = bands.flatMap((band, at) => {
    const ofValues = candidates[at].flatMap(invariantsOf);
    return ofValues.length === 0 || hasAgreed(band) ? [...ofValues, sameInTheEnd(band)] : ofValues;
  });
  return [...new Set([likely ?? [], offered].flat())].map((text) => ({ text, isLikely: text === likely }));
}

/** The values that may be meant for a single node, the most promising first. */
function findCandidates(band: Band): readonly Candidate[] {
  const isWord = (value: BandValue): boolean => typeof value === 'boolean' || (typeof value === 'string' && value !== '' && value !== '?');
  return Array.from(band.uses, ([value, use]): Candidate => ({ ...use, band, value }))
    .filter(({ value }) => isWord(value) && countOf(value, band.firstValues) < 2 && !isForAll(value, band))
    .sort(byPromise)
    .slice(0, maxOfferedValues);
}

/** Whether all nodes had the value together, or ended with it. It is not if one node long had it alone, as before a second leader arose. */
function isForAll(value: BandValue, { uses, firstValues, lastValues }: Band): boolean {
  const { mostHolders, aloneNs } = uses.get(value)!;
  const allSharedNs = [...uses.values()].reduce((sum, { sharedNs }) => sum + sharedNs, 0);
  return Math.max(mostHolders, countOf(value, lastValues)) >= Math.max(2, firstValues.length) && aloneNs <= allSharedNs;
}

function isExclusive({ band, value, aloneNs, sharedNs }: Candidate): boolean {
  return band.firstValues.length > 1 && aloneNs > sharedNs && countOf(value, band.lastValues) < 2;
}

function isKept({ timesKept, timesGivenUp }: ValueUse): boolean {
  return timesKept >= timesGivenUp;
}

function byPromise(a: Candidate, b: Candidate): number {
  return Number(isExclusive(b)) - Number(isExclusive(a)) || Number(isKept(b)) - Number(isKept(a)) || b.aloneNs - a.aloneNs;
}

/** The most fitting one comes first. */
function describeCandidate(candidate: Candidate, term: string | undefined): readonly string[] {
  const text = String(candidate.value);
  const comparison = `${candidate.band.field}=${/^[\p{L}\p{N}_]+$/u.test(text) ? text : JSON.stringify(text)}`;
  const atMostOne = `at most one ${comparison}`;
  const perTerm = term === undefined ? [] : [`${atMostOne} per ${term}`];
  if (!isExclusive(candidate)) return [perTerm[0] ?? atMostOne];
  if (isKept(candidate)) return [...perTerm, atMostOne, `one ${comparison} in the end`];
  return candidate.mostHolders > 1 ? [...perTerm, atMostOne] : [atMostOne, ...perTerm];
}

/** A number that changes in the run, but not while a node has the value. */
function findRecordedTerm(states: readonly NodeState[], { band, changedMeanwhile }: Candidate): string | undefined {
  const own = states.filter((state) => Object.hasOwn(state, band.field));
  return Object.keys(own.at(-1) ?? {}).find((name) => {
    if (name === band.field || changedMeanwhile.has(name)) return false;
    const seen = new Set(own.flatMap((state) => (Object.hasOwn(state, name) ? [state[name]] : [])));
    return seen.size > 1 && [...seen].every((value) => typeof value === 'number');
  });
}

/** Whether all nodes have ended with one value, which not all of them had from the start. */
function hasAgreed(band: Band): boolean {
  const { firstValues, lastValues } = band;
  const [value] = lastValues;
  const isUnanimous = lastValues.length > 1 && countOf(value, lastValues) === lastValues.length;
  return isUnanimous && countOf(value, firstValues) < firstValues.length && isForAll(value, band);
}

function sameInTheEnd({ field }: Band): string {
  return `same ${field} in the end`;
}

function countOf(value: BandValue, values: readonly BandValue[]): number {
  return values.filter((each) => each === value).length;
}
