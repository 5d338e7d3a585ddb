// Runs the program in a warm process, and lets a failure count only once a new process has had it too.
//
// A warm process only imitates how Node.js reports an error, and has no trace in which to look for a deadlock. So the first run with each
// such ending is repeated in a new process, and the later ones take over its verdict.

import { classifyRun, errorLine } from '../../explore/run.ts';
import type { CommandRun } from '../../host/explore/scheduledCommand.ts';
import { contentKey } from '../../model/contentKey.ts';
import { entryOf } from '../../model/entryOf.ts';
import type { Obstacle } from '../../model/schedule/keptRunner.ts';
import type { ScheduledRun } from '../../model/schedule/schedule.ts';

type Verdict = Pick<ScheduledRun, 'deadlock' | 'isLeftWaiting'> & { readonly stderr: string };

/** Such as `(node:4711) [DEP0005] DeprecationWarning`. */
const warningOfNode = /^\(node:\d+\) /m;

export class WarmRuns {
  /** Set once the runs must have new processes. */
  obstacle: Obstacle | undefined;
  /** By the key of an ending. Null if the new process has had another one. */
  readonly #verdicts = new Map<string, Promise<Verdict | null>>();

  /** To be called for each run that was allowed to keep its process. */
  note({ obstacle, streams }: CommandRun): void {
    this.obstacle ??= obstacle ?? (warningOfNode.test(streams!.stderr) ? ['warning', ''] : undefined);
  }

  /** Returns the run as a new process would have had it. Null if `repeat` has shown something else, which is an obstacle too. */
  async confirm(run: CommandRun, repeat: () => Promise<ScheduledRun>): Promise<ScheduledRun | null> {
    const { stdout, stderr } = run.streams!;
    const waitingLines = run.waitingLines ?? [];
    // Calls that wait at the same lines can still wait for different things.
    const mayDiffer = waitingLines.length > 0 && !run.waitsOnlyForExit;
    const key = contentKey(JSON.stringify([run.ended, run.livelockAt, stderr, waitingLines, mayDiffer && stdout]));
    const verdict = await entryOf(this.#verdicts, key, async () => {
      const fresh = await repeat();
      const { deadlock, isLeftWaiting } = fresh;
      return areAlike(run, fresh) ? { deadlock, ...(isLeftWaiting && { isLeftWaiting }), stderr: fresh.streams!.stderr } : null;
    });
    if (verdict === null) {
      this.obstacle = ['otherResult', ''];
      return null;
    }
    const { stderr: report, ...waiting } = verdict;
    return { ...run, ...waiting, output: stdout + report, streams: { stdout, stderr: report } };
  }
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
