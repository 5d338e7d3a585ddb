// The different outcomes of the runs of a search: what each has printed, and how it has ended.

import { hashText } from '../model/schedule/random.ts';
import type { Ending } from '../model/schedule/report.ts';
import { cleanText } from '../model/texts/cleanText.ts';

export interface RunOutcome {
  readonly output: readonly string[];
  readonly ending: Ending;
  readonly error: string | null;
  /** Tells one failure from another, whose errors may differ in details. */
  readonly signature: string | null;
  /** Whether the output has the report of a test runner, with its durations. */
  readonly hasTestReport: boolean;
}

export interface SeenOutcome<AnyRun> extends RunOutcome {
  readonly runs: number;
  /** The first run that has had it, or null if no further run was kept. */
  readonly run: AnyRun | null;
}

/** Failures come first. */
const endings: readonly Ending[] = ['deadlock', 'failed', 'timeout', 'waiting', 'passed'];
/** If this share of at least so many runs have outcomes of their own, a list of them says nothing about orders. */
const varying = { share: 0.9, runs: 10 };

export class Outcomes<AnyRun> {
  readonly #outcomeOf: (run: AnyRun) => RunOutcome;
  readonly #maxKeptRuns: number;
  readonly #seen = new Map<string, SeenOutcome<AnyRun>>();
  /** By an order: the hash of its output. */
  readonly #byOrder = new Map<string, number>();
  #runs = 0;
  #hasOrderWithTwoOutputs = false;
  #hasTestReport = false;

  constructor(outcomeOf: (run: AnyRun) => RunOutcome, maxKeptRuns: number = Number.POSITIVE_INFINITY) {
    this.#outcomeOf = outcomeOf;
    this.#maxKeptRuns = maxKeptRuns;
  }

  get hasTestReport(): boolean {
    return this.#hasTestReport;
  }

  get size(): number {
    return this.#seen.size;
  }

  /** Whether the output differs from run to run, as it does with times or ids. */
  get isVarying(): boolean {
    if (this.#hasTestReport || this.#hasOrderWithTwoOutputs) return true;
    return this.#runs >= varying.runs && this.#seen.size >= varying.share * this.#runs;
  }

  add(run: AnyRun): void {
    const outcome = this.#outcomeOf(run);
    const key = JSON.stringify([outcome.output, outcome.ending, outcome.signature]);
    const known = this.#seen.get(key) ?? { ...outcome, runs: 0, run: this.size < this.#maxKeptRuns ? run : null };
    this.#seen.set(key, { ...known, runs: known.runs + 1 });
    this.#runs++;
    this.#hasTestReport ||= outcome.hasTestReport;
  }

  /** Two runs with one order show whether the order alone decides what is printed. */
  compareWithSameOrder(run: AnyRun, order: string): void {
    const hash = hashText(this.#outcomeOf(run).output.join('\n'));
    this.#hasOrderWithTwoOutputs ||= (this.#byOrder.get(order) ?? hash) !== hash;
    this.#byOrder.set(order, hash);
  }

  list(): readonly SeenOutcome<AnyRun>[] {
    return [...this.#seen].sort(([a, one], [b, other]) => rankOf(one) - rankOf(other) || (a < b ? -1 : 1)).map(([, outcome]) => outcome);
  }

  /** One for each ending, without output. */
  listEndings(): readonly SeenOutcome<AnyRun>[] {
    return [...Map.groupBy(this.list(), ({ ending }) => ending).values()].map((group) => ({
      ...group[0]!,
      output: [],
      runs: group.reduce((sum, { runs }) => sum + runs, 0),
    }));
  }
}

/** Within one ending, those that can be replayed come first. */
function rankOf({ ending, run }: SeenOutcome<unknown>): number {
  return 2 * endings.indexOf(ending) + Number(run === null);
}

export function printedLines(text: string): readonly string[] {
  if (text === '') return [];
  return cleanText(text)
    .replace(/\r?\n$/, '')
    .split(/\r?\n/);
}
