// `fetchAll` for an app that runs in a terminal.

import { fetchAll, type Options, type Status } from '../fetchAll.ts';
import type { OpenInput } from '../input/open.ts';
import { showProgress } from './progress.ts';

/** Shows the progress on stderr until the run ends. */
export async function fetchWithProgress(input: OpenInput, options: Omit<Options, 'onStart'>): Promise<Status> {
  let hideProgress: (() => void) | undefined;
  const onStart = (current: () => Status): void => {
    hideProgress = showProgress(current, input.total);
  };
  try {
    return await fetchAll(input, { ...options, onStart });
  } finally {
    hideProgress?.();
  }
}
