// Lets a failure in a reused process count only once a fresh process has had it too.
//
// A search reuses the main process of a test runner (a kept runner), or the program's own process (a warm process). What earlier runs have
// left there can cause a failure. So the first run with each ending is repeated in a fresh process, and later ones take over its verdict.
//
// For example, runs 5 and 9 fail with the same assertion. Only run 5 is repeated. If it fails in the same way, both count. If it passes,
// neither counts, and the search stops reusing processes.

import { classifyRun, errorLine } from '../../explore/run.ts';
import type { CommandRun } from '../../host/explore/scheduledCommand.ts';
import { contentKey } from '../../model/contentKey.ts';
import { entryOf } from '../../model/entryOf.ts';
import type { Obstacle } from '../../model/schedule/keptRunner.ts';
import type { ScheduledRun } from '../../model/schedule/schedule.ts';

/** What the fresh process adds to each run with the same ending. */
type Verdict = Partial<Pick<ScheduledRun, 'deadlock' | 'neverSettled' | 'isLeftWaiting'>> & { readonly stderr?: string };

/** How a run has ended. */
interface Ending {
  /** Runs with the same key need only one repetition. */
  readonly key: string;
  /** Returns null if the fresh process has had another ending. */
  judge(fresh: ScheduledRun): Verdict | null;
}

/** Such as `(node:4711) [DEP0005] DeprecationWarning`. */
const warningOfNode = /^\(node:\d+\) /m;

export class Confirmations {
  /** Set once the program's process must not be kept. */
  obstacle: Obstacle | undefined;
  /** Whether a failure of a kept runner was not confirmed. */
  hasDroppedFailure = false;
  readonly #verdicts = new Map<string, Promise<Verdict | null>>();
  readonly #usualErrors: () => readonly string[];

  constructor(usualErrors: () => readonly string[] = () => []) {
    this.#usualErrors = usualErrors;
  }

  /** To be called for each run that was allowed to keep its process. */
  note({ obstacle, streams }: CommandRun): void {
    this.obstacle ??= obstacle ?? (warningOfNode.test(streams!.stderr) ? ['warning', ''] : undefined);
  }

  /** Returns the run as a fresh process would have had it, or null if `repeat` has shown something else. */
  async confirm(run: CommandRun, repeat: () => Promise<ScheduledRun>): Promise<ScheduledRun | null> {
    const ending = run.isWarm ? endingInWarmProcess(run) : endingInKeptRunner(run, this.#usualErrors);
    if (ending === null) return run;
    const verdict = await entryOf(this.#verdicts, ending.key, async () => ending.judge(await repeat()));
    if (verdict !== null) return withVerdict(run, verdict);

    if (run.isWarm) this.obstacle = ['otherResult', ''];
    else this.hasDroppedFailure = true;
    return null;
  }
}

/** A kept runner reports a failure as a fresh one does, so its verdict adds nothing. Returns null if the run has passed. */
function endingInKeptRunner(run: ScheduledRun, usualErrors: () => readonly string[]): Ending | null {
  const signatureOf = (each: ScheduledRun): string | undefined => classifyRun(each, usualErrors()).failure?.signature;
  const key = signatureOf(run);
  return key === undefined ? null : { key, judge: (fresh) => (signatureOf(fresh) === key ? {} : null) };
}

/** A warm process only imitates how Node.js reports an error, and has no trace in which to look for stuck calls. Its verdict adds both. */
function endingInWarmProcess(run: CommandRun): Ending {
  const { stdout, stderr } = run.streams!;
  const waitingLines = run.waitingLines ?? [];
  // Calls that wait at the same lines can still wait for different things.
  const mayDiffer = waitingLines.length > 0 && !run.waitsOnlyForExit;
  return {
    key: contentKey(
      JSON.stringify([run.ended, run.livelockAt, stderr, waitingLines, mayDiffer && stdout, run.ended === 0 && run.codePath]),
    ),
    judge(fresh) {
      const { deadlock, neverSettled, isLeftWaiting } = fresh;
      if (!areAlike(run, fresh)) return null;
      return { deadlock, neverSettled, ...(isLeftWaiting && { isLeftWaiting }), stderr: fresh.streams!.stderr };
    },
  };
}

function withVerdict(run: ScheduledRun, { stderr, ...waiting }: Verdict): ScheduledRun {
  if (stderr === undefined) return run;
  const { stdout } = run.streams!;
  return { ...run, ...waiting, output: stdout + stderr, streams: { stdout, stderr } };
}

/** Whether two runs have the same order, print the same and end alike. */
export function areAlike(warm: ScheduledRun, other: ScheduledRun): boolean {
  const choicesOf = ({ choices = [] }: ScheduledRun): string => choices.map(({ chosen }) => chosen).join();
  if (warm.ended !== other.ended || warm.streams!.stdout !== other.streams!.stdout || choicesOf(warm) !== choicesOf(other)) return false;
  if (warm.ended === 0 || warm.ended === 'timeLimit') return warm.streams!.stderr === other.streams!.stderr;
  const errorOf = (run: ScheduledRun): string =>
    classifyRun({ ...run, deadlock: undefined, output: run.streams!.stderr }, []).failure!.error;
  return !errorLine.test(errorOf(warm)) || errorOf(warm) === errorOf(other);
}
