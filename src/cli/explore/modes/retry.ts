// `explore --retry`: says what it will do, runs the search, and prints its report.

import type { ParsedOptions } from '../../../host/options/parseOptions.ts';
import { quoteForShell } from '../../../host/system/quoteForShell.ts';
import { defaultRetryRuns, type JobVerdict } from '../../../model/schedule/retryReport.ts';
import type { Paragraph } from '../../../report/reportLines.ts';
import { retryParagraphs } from '../../../report/retrySearch.ts';
import { formatQuantity } from '../../../text/format.ts';
import { exitCodes } from '../../exitCodes.ts';
import type { Installation } from '../../installation.ts';
import { linesAsMarkdown, linesAsText } from '../../output/renderLines.ts';
import type { Subcommand } from '../../subcommand.ts';
import { printableJson } from '../../terminal/printable.ts';
import { showPath, styleFor } from '../../terminal/style.ts';
import { printNotice } from '../../terminal/warnings.ts';
import { watchCancelation } from '../cancelation.ts';
import { announceRuns, readGuardedRequest } from '../guardedRuns.ts';
import { readCount, readMs } from '../optionValues.ts';
import { type RetryResult, searchRetries } from '../retries/searchRetries.ts';
import { commonOptions, readFailsOnDoubt } from '../searchOptions.ts';

const help = `Usage: trace-concurrency explore --retry [options] -- command [args…]

Finds jobs that are unsafe to run twice. The command must pass. It then runs
again, and the first job of each kind in each test is disturbed: after
each effect, such as a write to a database, socket or file, it gets an error or
stalls, and the handler runs again. Your tests judge the result. The command
and its real effects, such as payments, run many times. Supports BullMQ, Bull,
pg-boss and Graphile Worker.

  trace-concurrency explore --retry -- npm test

Options (must come before the command)
  --runs N         Run the command at most N times. Default: ${defaultRetryRuns}
  --reset COMMAND  Restore your data with this shell command before each run
  --start COMMAND  Also start this server or worker, as for "run"
  --allow NAME     Let the program reach this host, or start this program.
                   Repeat it for each. By default, both are blocked
  --include PATH   Trace the files below PATH as your code
  --ask            Start only after "y" on the standard input
  --out FILE       Write the trace of the first unsafe job to FILE
  --timeout 5m     End each run after this time
  --fail-on doubt  Also exit with code 1 if a job was not checked

--in-place, --json, --markdown and --node work as in "explore --help".
Exits with code 1 if a job is unsafe, and with 2 if none was checked or the
command fails without an injection.
`;

export const retryMode: Subcommand = {
  help,
  options: { ...commonOptions, retry: 'flag', runs: 'value', start: 'list', reset: 'value', ask: 'flag', markdown: 'flag' },
  run: exploreRetries,
};

async function exploreRetries(parsed: ParsedOptions, installation: Installation): Promise<void> {
  const failsOnDoubt = readFailsOnDoubt(parsed);
  const maxRuns = readCount(parsed, 'runs') ?? defaultRetryRuns;
  const request = { ...readGuardedRequest(parsed), maxRuns, limitMs: readMs(parsed, 'timeout'), onRun: printNotice };

  const signal = await watchCancelation();
  const repetition = `The command runs up to ${formatQuantity(maxRuns, 'time')}, and its jobs repeat real actions such as payments and mails.`;
  const result = (await announceRuns(parsed, repetition, signal)) ? await searchRetries({ ...request, signal }, installation) : null;
  if (result === null) {
    process.exitCode = exitCodes.canceled;
    return;
  }

  process.stdout.write(`${format(result, parsed)}\n`);
  process.exitCode = exitCodeOf(result, failsOnDoubt);
}

function format(result: RetryResult, { flags }: ParsedOptions): string {
  if (flags.has('json')) return printableJson(result);
  const paragraphs = retryParagraphs(result, traceLines);
  return flags.has('markdown') ? linesAsMarkdown(paragraphs) : `\n${linesAsText(paragraphs, styleFor(process.stdout))}`;
}

function traceLines({ trace }: JobVerdict): Paragraph {
  if (trace === undefined) return [];
  return [{ text: 'See both attempts:', code: `trace-concurrency export ${quoteForShell(showPath(trace))} -o timeline.html` }];
}

function exitCodeOf({ jobs, isCanceled, refused, refusedPrograms }: RetryResult, failsOnDoubt: boolean): number {
  if (jobs.some(({ verdict }) => verdict === 'unsafe')) return exitCodes.commandFailed;
  if (isCanceled) return exitCodes.canceled;
  const unchecked = jobs.filter(({ verdict }) => verdict === 'not checked');
  if (unchecked.length === jobs.length) return exitCodes.nothingChecked;
  const hasDoubt = unchecked.some(({ reasonCode }) => reasonCode !== 'onlyOnce') || refused.length + refusedPrograms.length > 0;
  return failsOnDoubt && hasDoubt ? exitCodes.commandFailed : 0;
}
