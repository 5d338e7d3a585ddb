// Puts the outcomes of a search into its report, and saves a schedule for each.

import { join } from 'node:path';
import type { Outcomes, SeenOutcome } from '../../explore/outcomes.ts';
import { outcomesFolderOf } from '../../host/explore/savedFailure.ts';
import type { ListedOutcomes, Outcome } from '../../model/schedule/report.ts';
import { scheduleExtension } from '../../model/schedule/scheduleFile.ts';
import { maskSecrets } from '../../model/texts/secrets.ts';

export interface OutcomeFiles<AnyRun> {
  /** The path of the search's own schedule. */
  readonly path: string;
  /** Returns whether the file was written. */
  readonly save: (run: AnyRun, summary: string, path: string) => boolean;
}

const maxOutputLines = 1000;

/** For a search that has tried only some runs. A single outcome needs no schedule of its own. `all`: replaces their list. */
export function reportSeenOutcomes<AnyRun>(
  outcomes: Outcomes<AnyRun>,
  files: OutcomeFiles<AnyRun>,
  all: readonly SeenOutcome<AnyRun>[] = outcomes.list(),
): ListedOutcomes {
  const { isVarying } = outcomes;
  const seen = isVarying ? outcomes.listEndings() : all;
  return { outcomes: reportOutcomes(seen, isVarying || seen.length === 1 ? null : files), isOutputVarying: isVarying };
}

/** With `files`, each gets one for `replay`. */
export function reportOutcomes<AnyRun>(seen: readonly SeenOutcome<AnyRun>[], files: OutcomeFiles<AnyRun> | null): readonly Outcome[] {
  return seen.map(({ output, ending, error, isErrorVarying, otherOutputs, runs, run }, at) => {
    const outcome = {
      output: output.slice(-maxOutputLines).map((line) => maskSecrets(line)),
      ending,
      error: error && maskSecrets(error),
      ...(isErrorVarying && { isErrorVarying }),
      ...(otherOutputs && { otherOutputs }),
      runs,
    };
    if (files === null || run === null) return { ...outcome, schedule: null };
    const schedule = join(outcomesFolderOf(files.path), `${at + 1}${scheduleExtension}`);
    const isSaved = files.save(run, `Outcome ${at + 1} of ${seen.length}: ${ending}.`, schedule);
    return { ...outcome, schedule: isSaved ? schedule : null };
  });
}
