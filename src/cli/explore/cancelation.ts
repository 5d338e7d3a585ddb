// Turns signals, and the end of the process that has started the command line, into one abort signal.

import { takeLifeline } from '../../host/launch/lifeline.ts';

/** Afterwards, these signals no longer end this process, so that it can end its runs and delete their folders. */
export async function watchCancelation(): Promise<AbortSignal> {
  const controller = new AbortController();
  const cancel = (): void => controller.abort();
  for (const name of ['SIGINT', 'SIGTERM', 'SIGHUP', 'SIGBREAK'] as const) process.on(name, cancel);
  void (await takeLifeline(process.env))?.cut.then(cancel);
  return controller.signal;
}

export async function unlessCanceled<Result>(work: Promise<Result>, signal: AbortSignal): Promise<Result | null> {
  try {
    return await work;
  } catch (error) {
    if (error === signal.reason) return null;
    throw error;
  }
}
