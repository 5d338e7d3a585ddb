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
  /** Set if errors with one signature are different outcomes when this text differs. */
  readonly message?: string | undefined;
  /** Only in a search of all orders: the choices of the run. */
  readonly order?: readonly string[];
  /** Whether the output has the report of a test runner, with its durations. */
  readonly hasTestReport: boolean;
}

export interface SeenOutcome<AnyRun> extends RunOutcome {
  readonly runs: number;
  /** Whether one order has given different messages, so that `error` is only an example. */
  readonly isErrorVarying?: boolean;
  /** How many further outputs its runs have had, if it stands for all that end in this way. */
  readonly otherOutputs?: number;
  /** The first run that has had it, or null if no further run was kept. */
  readonly run: AnyRun | null;
}

/** Failures come first. */
const endings: readonly Ending[] = ['deadlock', 'stuck', 'livelock', 'failed', 'timeout', 'waiting', 'passed'];
const maxComparedOrders = 10_000;
/** If this share of at least so many runs have outcomes of their own, a list of them says nothing about orders. */
const varying = { share: 0.9, runs: 10 };

export class Outcomes<AnyRun> {
  readonly #outcomeOf: (run: AnyRun) => RunOutcome;
  readonly #maxKeptRuns: number;
  #seen = new Map<string, SeenOutcome<AnyRun>>();
  /** By an order: its first outcome, with the hash of its output. */
  readonly #byOrder = new Map<string, Pick<RunOutcome, 'signature' | 'message'> & { readonly hash: number }>();
  /** The signatures whose messages vary. */
  readonly #varying = new Set<string | null>();
  #runs = 0;
  #hasOrderWithTwoOutputs = false;
  #hasTestReport = false;
  #hasFailure = false;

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

  /** `runs`: how many runs it stands for. */
  add(run: AnyRun, runs = 1): void {
    const outcome = this.#outcomeOf(run);
    const hasRoom = this.size < this.#maxKeptRuns || (outcome.error !== null && !this.#hasFailure);
    this.#merge({ ...outcome, runs, run: hasRoom ? run : null });
    this.#runs += runs;
    this.#hasFailure ||= outcome.error !== null;
    this.#hasTestReport ||= outcome.hasTestReport;
  }

  /** Two runs with one order show whether the order alone decides what is printed, and the message of an error. */
  compareWithSameOrder(run: AnyRun, order: string): void {
    const { output, signature, message } = this.#outcomeOf(run);
    const hash = hashText(output.join('\n'));
    const first = this.#byOrder.get(order);
    if (first === undefined) {
      if (this.#byOrder.size < maxComparedOrders) this.#byOrder.set(order, { hash, signature, message });
      return;
    }
    this.#hasOrderWithTwoOutputs ||= first.hash !== hash;
    if (first.signature === signature && first.message !== message) this.markVarying(signature);
  }

  /** From now on, the errors with this signature are one outcome, also those seen so far. */
  markVarying(signature: string | null): void {
    if (this.#varying.has(signature)) return;
    this.#varying.add(signature);
    const seen = [...this.#seen.values()];
    this.#seen = new Map();
    for (const outcome of seen) this.#merge(outcome);
  }

  #merge(outcome: SeenOutcome<AnyRun>): void {
    const { output, ending, signature, message } = outcome;
    const isErrorVarying = this.#varying.has(signature);
    const key = JSON.stringify([output, ending, signature, isErrorVarying || message]);
    const known = this.#seen.get(key) ?? { ...outcome, runs: 0 };
    this.#seen.set(key, { ...known, runs: known.runs + outcome.runs, ...(isErrorVarying && { isErrorVarying }) });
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

/** Without the process id in the warnings of Node.js, which differs in each run. */
export function printedLines(text: string): readonly string[] {
  if (text === '') return [];
  return cleanText(text)
    .replace(/^\(node:\d+\) /gm, '(node) ')
    .replace(/\r?\n$/, '')
    .split(/\r?\n/);
}
