// The time of `--for`: no run starts after it, and the report says what was left undone.

import { type TranslatableText, translatableText } from '../model/texts/translatableText.ts';
import type { Runner } from './run.ts';

/** What a search may have had no time for. */
export const undone: Readonly<Record<'repeating' | 'explaining' | 'confirming' | 'deadlock' | 'timelines', TranslatableText>> = {
  repeating: translatableText('The time of the search ended before the failure was repeated, so it may not depend on the order.'),
  explaining: translatableText('The time of the search ended before the cause was found. Search for longer.'),
  confirming: translatableText('The time of the search ended before further runs had confirmed this cause.'),
  deadlock: translatableText('The time of the search ended before a run with waiting calls was checked for a deadlock.'),
  timelines: translatableText('The time of the search ended before all timelines were recorded.'),
};

/** The runner of {@link withTimeLimit} rejects with this. */
export const timeIsUp: Error = new Error('The time of the search is up');

export function withTimeLimit(runner: Runner, isTimeUp: () => boolean): Runner {
  const limit =
    <Args extends unknown[], Result>(start: (...args: Args) => Promise<Result>) =>
    (...args: Args): Promise<Result> =>
      isTimeUp() ? Promise.reject(timeIsUp) : start(...args);
  const { run, replay, findVariables, findRowConflicts } = runner;
  return {
    ...runner,
    run: limit(run),
    replay: limit(replay),
    ...(findVariables && { findVariables: limit(findVariables) }),
    ...(findRowConflicts && { findRowConflicts: limit(findRowConflicts) }),
  };
}

/** For the runs that follow from a search, such as its traced replays. */
export class TimeLimit {
  readonly isUp: () => boolean;
  readonly #undone = new Set<TranslatableText>();

  constructor(isUp: () => boolean = () => false) {
    this.isUp = isUp;
  }

  get doubts(): readonly TranslatableText[] {
    return [...this.#undone];
  }

  /** Whether there is time left to start a run. If not, the report says which work was left out. */
  allows(purpose: keyof typeof undone): boolean {
    if (!this.isUp()) return true;
    this.#undone.add(undone[purpose]);
    return false;
  }
}
