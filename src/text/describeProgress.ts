// Words what a run has handled so far, in the same way for the story and for newer counts.

import { sumOf } from '../model/sumOf.ts';
import { type CountedKind, countOfKinds } from './countOfKind.ts';
import { formatCount } from './format.ts';
import { t } from './translate.ts';

/** What has ended, and how many of each kind have not. */
export interface Progress {
  readonly tests: number;
  readonly served: readonly { readonly kind: CountedKind; readonly count: number }[];
  readonly open?: readonly { readonly kind: CountedKind; readonly count: number }[] | undefined;
}

/** Counts the unfinished ones too, as the lanes and the table do: `3 requests so far, 2 unfinished`. Null if there are none. */
export function describeProgress({ tests, served, open = [] }: Progress, isComplete: boolean): string | null {
  const hasTests = tests > 0 || open.some(({ kind }) => kind === 'test');
  const isCounted = ({ kind }: Progress['served'][number]): boolean => (kind === 'test') === hasTests;
  const all = [{ kind: 'test', count: tests } as const, ...served, ...open].filter(isCounted);
  const totals = Array.from(
    Map.groupBy(all, ({ kind }) => kind),
    ([kind, counts]) => ({ kind, count: sumOf(counts, ({ count }) => count) }),
  );
  if (totals.length === 0) return null;
  const progress = isComplete ? t('{0} so far', countOfKinds(totals)) : t('At least {0} so far', countOfKinds(totals));
  const openCount = sumOf(open.filter(isCounted), ({ count }) => count);
  return openCount === 0 ? progress : t('{0}, {1} unfinished', progress, formatCount(openCount));
}
