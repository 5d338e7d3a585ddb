// The whole job: read ranges of URLs, skip what is done, fetch the rest, and commit the results in batches.
//
//   input → ranges → fetcher → results → batches → writer thread → SQLite
//
// Each step waits if the next one is full, so memory does not grow with the number of URLs.

import { Engine } from './engine/engine.ts';
import { requireOneOrigin } from './features/headerOrigins.ts';
import { feed } from './feed.ts';
import type { Fetcher, FetcherStatus } from './fetcher.ts';
import type { Counts } from './outcomes.ts';
import { isPaginated, type Settings, withDefaults } from './settings.ts';
import { Batcher } from './storage/batcher.ts';
import { skipDone } from './storage/resume.ts';
import { Writer } from './storage/writer.ts';
import type { Input } from './urls.ts';

export interface Status extends FetcherStatus {
  /** Results on disk, including those of earlier runs. */
  readonly counts: Counts;
}

export interface Options extends Partial<Settings> {
  /** The SQLite file. If it exists, the run continues where the last one stopped. */
  readonly out: string;
  /** Whether to fetch URLs again that have failed in earlier runs. */
  readonly retryFailed?: boolean;
  /** Whether to continue after a crash, although a POST or PATCH can then be executed twice. */
  readonly resend?: boolean;
  /** Ends the run early. Requests in flight are completed and stored. */
  readonly signal?: AbortSignal;
  /** Receives a function that returns the current status. */
  readonly onStart?: (status: () => Status) => void;
  readonly createFetcher?: (settings: Settings, results: Batcher) => Fetcher;
}

/**
 * Stores exactly one result for each URL of the input, or for each of its pages, and returns the final status.
 * Rejects if the input can't be read, results can't be stored, or credentials have expired. What was committed stays valid.
 */
export async function fetchAll(input: Input, options: Options): Promise<Status> {
  const { out, retryFailed = false, resend = false, signal, onStart, createFetcher, ...chosen } = options;
  const checked = withDefaults(chosen);
  const writer = await Writer.open(out, retryFailed, isPaginated(checked));
  const settings = { ...checked, runId: writer.saved.runId };
  const ended = Promise.withResolvers<void>();
  const stop = () => ended.resolve();
  try {
    const results = new Batcher((batch) => writer.commit(batch), ended.reject);
    const fetcher = createFetcher?.(settings, results) ?? new Engine(settings, results);
    const status = () => ({ ...fetcher.status(), counts: writer.counts });
    try {
      onStart?.(status);
      signal?.addEventListener('abort', stop);
      const ranges = skipDone(requireOneOrigin(input, settings), writer, settings, resend);
      if (!signal?.aborted) await Promise.race([feed(ranges, fetcher, results, settings.maxSetAside, ended.reject), ended.promise]);
    } finally {
      await fetcher.close();
      await results.flush();
      if (writer.isUnconfirmed) await writer.setUnconfirmed(undefined);
    }
    return status();
  } finally {
    signal?.removeEventListener('abort', stop);
    await writer.close();
  }
}
