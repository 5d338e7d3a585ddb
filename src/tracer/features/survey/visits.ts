// Records the candidates and the visits of a survey. `model/trace/survey.ts` defines both.

import { type Candidate, maxVisits, type Visit } from '../../../model/trace/survey.ts';
import type { Recorder } from '../../recording/recorder.ts';
import { decode, isData, someField } from '../instances/contents.ts';

export interface LiveCandidate extends Candidate {
  /** By the site of a function: how often it has run with an effect. */
  readonly runs: Map<number, number>;
  hasAnswered: boolean;
  /** Set when it is recorded. */
  id?: number;
}

export interface LiveVisit extends Visit {
  readonly candidate: LiveCandidate | undefined;
  /** The texts and numbers in its arguments. They are compared, and never recorded. */
  readonly scalars: readonly unknown[];
  id?: number;
}

/** Further calls of one function of a candidate say nothing new, and a busy helper would use up the visits. */
const maxRuns = 20;
const maxScalars = 32;

export class VisitLog {
  readonly #recorder: Recorder;
  #candidates = 0;
  #visits = 0;

  constructor(recorder: Recorder) {
    this.#recorder = recorder;
  }

  get isFull(): boolean {
    return this.#visits >= maxVisits;
  }

  /** A visit is recorded once it has an effect, together with those that have led to it. */
  noteEffect(visit: LiveVisit): void {
    if (visit.id !== undefined || visit.candidate === undefined) return;
    // The arithmetic of a package, as for a key, would leave no room for the user's code.
    if (visit.candidate.packageFolder !== '' && this.#visits >= maxVisits / 2) return;
    const runs = visit.candidate.runs.get(visit.site) ?? 0;
    visit.candidate.runs.set(visit.site, runs + 1);
    if (runs < maxRuns) this.#recordVisit(visit, 0);
  }

  #recordVisit(visit: LiveVisit | undefined, depth: number): number {
    if (visit === undefined || visit.id !== undefined || depth > maxRuns) return visit?.id ?? 0;
    const [cause, origin] = [this.#recordVisit(visit.cause, depth + 1), this.#recordVisit(visit.origin, depth + 1)];
    this.#recorder.observe('visit', visit.site, { ...visit, cause, origin, candidate: this.recordCandidate(visit.candidate) });
    this.#recorder.requestFlush();
    visit.id = ++this.#visits;
    return visit.id;
  }

  recordCandidate(candidate: LiveCandidate | undefined, depth = 0): number {
    if (candidate === undefined || candidate.id !== undefined || depth > maxRuns) return candidate?.id ?? 0;
    const [owner, creator] = [this.recordCandidate(candidate.owner, depth + 1), this.recordCandidate(candidate.creator, depth + 1)];
    this.#recorder.observe('candidate', 0, { ...candidate, owner, creator });
    candidate.id = ++this.#candidates;
    return candidate.id;
  }
}

/** Those in the values and in two levels of their fields. `isOpaque`: an object whose fields are no content. */
export function scalarsIn(values: readonly unknown[], isOpaque: (value: object) => boolean): readonly unknown[] {
  const scalars: unknown[] = [];
  const read = (value: unknown, depth: number): boolean => {
    if (typeof value === 'string' || typeof value === 'number') scalars.push(value);
    else if (depth < 2 && isData(value) && !isOpaque(value)) someField(value, (field) => read(field, depth + 1), maxScalars / 4);
    return scalars.length >= maxScalars;
  };
  values.some((value) => read(decode(value), 0));
  return scalars;
}

/** Whether a call only passes on what its caller has got. A transport can add numbers and ids to the words of a message. */
export function isPassedOn(scalars: readonly unknown[], got: readonly unknown[]): boolean {
  const compared = scalars.some(isWord) ? scalars.filter(isWord) : scalars;
  return compared.length > 0 && compared.every((each) => got.includes(each));
}

export function isWord(value: unknown): boolean {
  return typeof value === 'string' && !/\d/.test(value);
}
