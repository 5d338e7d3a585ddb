// The different outcomes of the runs of a search: what each has printed, and how it has ended.

import { hashText } from '../model/schedule/random.ts';
import type { Ending } from '../model/schedule/report.ts';
import { cleanText } from '../model/texts/cleanText.ts';
import { orderOf, type Run } from './run.ts';

export interface SeenOutcome {
  readonly output: readonly string[];
  readonly ending: Ending;
  readonly runs: number;
  /** The first run that has had it. */
  readonly run: Run;
}

/** Failures come first. */
const endings: readonly Ending[] = ['deadlock', 'failed', 'timeout', 'waiting', 'passed'];
/** If this share of at least so many runs have outcomes of their own, a list of them says nothing about orders. */
const varying = { share: 0.9, runs: 10 };

export class Outcomes {
  readonly #seen = new Map<string, SeenOutcome>();
  /** By a seed and an order: the hash of its outcome. */
  readonly #byOrder = new Map<string, number>();
  #runs = 0;
  #hasOrderWithTwoOutputs = false;

  get size(): number {
    return this.#seen.size;
  }

  /** Whether the output differs from run to run, as it does with times or ids. */
  get isVarying(): boolean {
    return this.#hasOrderWithTwoOutputs || (this.#runs >= varying.runs && this.#seen.size >= varying.share * this.#runs);
  }

  add(run: Run): void {
    const key = keyOf(run);
    const known = this.#seen.get(key) ?? { output: printedLines(run), ending: endingOf(run), runs: 0, run };
    this.#seen.set(key, { ...known, runs: known.runs + 1 });
    this.#runs++;
  }

  /** Two runs with one order show whether the order alone decides what is printed. */
  compareWithSameOrder(run: Run): void {
    const order = `${run.schedule.seed} ${orderOf(run)}`;
    const hash = hashText(printedLines(run).join('\n'));
    this.#hasOrderWithTwoOutputs ||= (this.#byOrder.get(order) ?? hash) !== hash;
    this.#byOrder.set(order, hash);
  }

  list(): readonly SeenOutcome[] {
    return [...this.#seen].sort(([a, one], [b, other]) => rankOf(one) - rankOf(other) || (a < b ? -1 : 1)).map(([, outcome]) => outcome);
  }

  /** One for each ending, without output. */
  listEndings(): readonly SeenOutcome[] {
    return [...Map.groupBy(this.list(), ({ ending }) => ending).values()].map((group) => ({
      ...group[0]!,
      output: [],
      runs: group.reduce((sum, { runs }) => sum + runs, 0),
    }));
  }
}

function rankOf({ ending }: SeenOutcome): number {
  return endings.indexOf(ending);
}

function keyOf(run: Run): string {
  return JSON.stringify([printedLines(run), endingOf(run), run.failure?.signature]);
}

function endingOf({ ended, deadlock, failure, isLeftWaiting }: Run): Ending {
  if (deadlock !== undefined) return 'deadlock';
  if (ended === 'timeLimit') return 'timeout';
  if (failure !== null) return 'failed';
  return isLeftWaiting ? 'waiting' : 'passed';
}

/** The standard error follows the standard output. It is left out if the run has crashed, because it then has the report of Node.js. */
function printedLines({ streams, output, ended }: Run): readonly string[] {
  const texts = streams === undefined ? [output] : ended === 0 ? [streams.stdout, streams.stderr] : [streams.stdout];
  return texts.flatMap((text) =>
    text === ''
      ? []
      : cleanText(text)
          .replace(/\r?\n$/, '')
          .split(/\r?\n/),
  );
}
