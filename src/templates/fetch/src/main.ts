// The command line: `node src/main.ts --help`.

import { pipeline } from 'node:stream/promises';
import { fetchCommand } from './cli/fetchCommand.ts';
import { type Flags, help, parseCommandLine, readRedisUrl, readSettings } from './cli/options.ts';
import { clearProgress } from './cli/progress.ts';
import { selectRows } from './export/fields.ts';
import { isFailure } from './outcomes.ts';
import { withDefaults } from './settings.ts';

/** Returns the exit code. */
async function main(): Promise<number> {
  const { values: flags, positionals } = parseCommandLine();
  const [command, ...words] = positionals;
  if (flags.help) console.log(help);
  else if (command === 'fetch' && words.length > 0) return fetchCommand(words, flags, stopOnSignals(flags));
  else if (command === 'export' && (words.length === 1 || words.length === 2)) await exportCommand(words[0], words[1], flags);
  else if (command === 'worker' && words.length === 0) await workerCommand(flags, stopOnSignals(flags)().signal);
  else throw new Error(help);
  return 0;
}

async function exportCommand(database: string, path: string | undefined, { failed, field, each }: Flags): Promise<void> {
  const { exportFile, toNdjson } = await import('./export/export.ts');
  const { Store } = await import('./storage/store.ts');
  function* select() {
    for (const batch of Store.readBatches(database)) yield batch.filter(({ outcome }) => !failed || isFailure(outcome));
  }
  const selection = (field ?? each) === undefined ? undefined : { fields: field ?? ['.'], each };
  const rows = selectRows(select, selection);
  try {
    await (path === undefined ? pipeline(toNdjson(rows), process.stdout) : exportFile(rows, path));
    for (const warning of rows.warnings()) console.error(warning);
  } catch (error) {
    // A reader such as `head` has seen enough.
    if ((error as NodeJS.ErrnoException).code !== 'EPIPE') throw error;
  }
}

async function workerCommand(flags: Flags, signal: AbortSignal): Promise<void> {
  const { connectRedis } = await import('./scaleout/redis.ts');
  const { work } = await import('./scaleout/worker.ts');
  const { connections, cache, hooks } = withDefaults(await readSettings(flags));
  const redis = await connectRedis(readRedisUrl(flags));
  // A worker that `fetch` has started ends with it.
  if (process.connected === false) return;
  process.on('disconnect', () => process.exit());
  // Without Redis, there is no place for the results that are in flight.
  signal.addEventListener('abort', () => redis.status !== 'ready' && process.exit());
  if (!flags.quiet) console.error(`Waiting for work from Redis at ${redis.options.host}:${redis.options.port}. Press Ctrl+C to stop.`);
  await work(redis, { connections, cache, hooks }, signal);
}

/**
 * A signal ends the process at once, which loses no stored result. Call the returned function before the first request: from then on,
 * the first signal drains.
 */
function stopOnSignals({ quiet }: Flags): () => AbortController {
  let stop: AbortController | undefined;
  function onSignal(): void {
    if (stop === undefined || stop.signal.aborted) process.exit(3);
    clearProgress();
    if (!quiet) console.error('Waiting for the requests in flight. Press Ctrl+C to stop at once.');
    stop.abort();
  }
  process.on('SIGINT', onSignal).on('SIGTERM', onSignal);
  // Windows has no SIGTERM. There, a parent process can send this message.
  process.on('message', (message) => message === 'shutdown' && onSignal());
  return () => (stop = new AbortController());
}

const exitCode = await main().catch((error) => {
  if (error?.name === 'ReplyError')
    console.error(`Redis refused a command: ${(error.previousErrors?.[0] ?? error).message} Run the same command to continue.`);
  else console.error(error instanceof Error ? error.message : error);
  return 1;
});
// Standard input or a generator can still be waiting.
process.stdout.write('', () => process.exit(exitCode));
