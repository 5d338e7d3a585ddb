// The command `fetch`: a run with its progress, its metrics and its summary.

import { fetchAll, type Options, type Status } from '../fetchAll.ts';
import { counted, openInput } from '../input/open.ts';
import { columnsIn } from '../input/pattern.ts';
import { hasFailures, sum } from '../outcomes.ts';
import { isPaginated } from '../settings.ts';
import { readMachine, sizePools } from '../sizing.ts';
import type { Input } from '../urls.ts';
import { serveMetrics } from './metrics.ts';
import { type Flags, readInputOptions, readNumber, readRedisUrl, readSettings } from './options.ts';
import { formatCount, formatCounts, formatDuration, showProgress } from './progress.ts';

/** Returns the exit code. */
export async function fetchCommand(sources: readonly string[], flags: Flags, drainOnSignal: () => AbortController): Promise<number> {
  const settings = await readSettings(flags);
  // The other headers are the same for all rows, and stay out of the temporary file.
  const headers = Object.fromEntries(Object.entries(settings.headers ?? {}).filter(([, text]) => columnsIn(text).length > 0));
  const input = await openInput(sources, { ...readInputOptions(flags), headers }).catch((error) => {
    throw error.errstr ? new Error(`Can't write a temporary file (${error.errstr}). Set TMPDIR (Windows: TMP) to a larger disk.`) : error;
  });
  const { signal } = drainOnSignal();
  const say = (text: string) => flags.quiet || console.error(text);
  say(input.description);
  let status: (() => Status) | undefined;
  let hideProgress: (() => void) | undefined;
  if (flags.metrics !== undefined) await serveMetrics(flags.metrics, () => status?.());

  function onStart(current: () => Status): void {
    status = current;
    if (flags.quiet) return;
    const stored = sum(current().counts);
    console.error(sizePools(readMachine()).reasoning);
    if (stored > 0) console.error(`Resuming: ${flags.out} has ${counted(stored, 'result')}.`);
    hideProgress = showProgress(current, isPaginated(settings) ? undefined : input.total);
  }

  const options = { ...settings, out: flags.out, retryFailed: flags['retry-failed'], resend: flags.resend, signal, onStart };
  const usesWorkers = flags.redis !== undefined || flags.workers !== undefined;
  const last = await (usesWorkers ? fetchWithWorkers(input, options, flags) : fetchAll(input, options)).finally(() => hideProgress?.());
  if (!signal.aborted && sum(last.counts) === (last.counts.badUrl ?? 0))
    throw new Error('The input has no valid URL with https:// or http://.');
  say(summarize(last, flags.out, signal.aborted));
  if (input.duplicates() > 0) say(`Duplicates ${flags.unique ? 'dropped' : 'kept'}: ${formatCount(input.duplicates())}.`);
  for (const note of input.notes?.() ?? []) say(`In the list, ${note}.`);
  if (signal.aborted) return 3;
  return hasFailures(last.counts) ? 2 : 0;
}

async function fetchWithWorkers(input: Input, options: Options & { signal: AbortSignal }, flags: Flags): Promise<Status> {
  // Loading BullMQ takes longer than the rest of the start.
  const { Coordinator } = await import('../scaleout/coordinator.ts');
  const { startWorkers } = await import('../scaleout/localWorkers.ts');
  const { connectRedis } = await import('../scaleout/redis.ts');
  const count = flags.workers === undefined ? sizePools(readMachine()).processes : readNumber('workers', flags.workers, 0);
  const redis = await connectRedis(readRedisUrl(flags));
  const failed = new AbortController();
  const args = (['connections', 'cache'] as const).flatMap((name) => (options[name] === undefined ? [] : `--${name}=${options[name]}`));
  if (flags.hooks !== undefined) args.push(`--hooks=${flags.hooks}`);
  const stopWorkers = startWorkers(count, readRedisUrl(flags), args, () => failed.abort(new Error('A worker has failed.')));
  try {
    const signal = AbortSignal.any([options.signal, failed.signal]);
    const status = await fetchAll(input, { ...options, signal, createFetcher: (...parts) => new Coordinator(redis, ...parts) });
    failed.signal.throwIfAborted();
    return status;
  } finally {
    await stopWorkers();
  }
}

export function formatRequests({ requests, rateLimited, redirectedWrites }: Status): string {
  const sentences = [`This run sent ${counted(requests, 'request')} in ${formatDuration(process.uptime())}.`];
  if (rateLimited > 0) sentences.push(`A rate limit refused ${formatCount(rateLimited)} of them (status 429 or 403).`);
  if (redirectedWrites > 0)
    sentences.push(`POSTs or other writes that were redirected: ${formatCount(redirectedWrites)}. Check their redirectedTo.`);
  return sentences.join(' ');
}

function summarize(status: Status, out: string, isStopped: boolean): string {
  const { counts } = status;
  const lines = [
    `\n${out} has ${counted(sum(counts), 'result')}. ${formatRequests(status)}`,
    formatCounts(counts),
    isStopped ? 'Stopped. Run the same command to continue.' : `Read them: node src/main.ts export ${out}`,
    hasFailures(counts) && !isStopped ? 'Export with --failed to see only the failures. Fetch with --retry-failed to try them again.' : '',
  ];
  return lines.filter((line) => line !== '').join('\n');
}
