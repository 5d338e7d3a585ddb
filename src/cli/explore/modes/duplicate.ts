// `explore --duplicate`: says what it will do, runs the experiment, and prints its report.

import type { ParsedOptions } from '../../../host/options/parseOptions.ts';
import { quoteForShell } from '../../../host/system/quoteForShell.ts';
import { hasUncheckedWrites } from '../../../model/schedule/duplicationReport.ts';
import { duplicationDetails, duplicationHeadline } from '../../../report/duplicateSearch.ts';
import type { Paragraph } from '../../../report/reportLines.ts';
import { unsavedLine } from '../../../report/reportLines.ts';
import { findingLines } from '../../check/findingLines.ts';
import { exitCodes } from '../../exitCodes.ts';
import type { Installation } from '../../installation.ts';
import { joinBlocks } from '../../output/markdownText.ts';
import { linesAsMarkdown, linesAsText } from '../../output/renderLines.ts';
import type { Subcommand } from '../../subcommand.ts';
import { printableJson } from '../../terminal/printable.ts';
import { showPath, styleFor } from '../../terminal/style.ts';
import { watchCancelation } from '../cancelation.ts';
import { announceRuns, readGuardedRequest } from '../guardedRuns.ts';
import { readMs } from '../optionValues.ts';
import { type DuplicationResult, runDuplicated } from '../runDuplicated.ts';
import { commonOptions, readFailsOnDoubt } from '../searchOptions.ts';

const help = `Usage: trace-concurrency explore --duplicate [options] -- command [args…]

Runs the command once. Its HTTP servers get three copies of each request that
may write: two concurrently, and then a third. A route has a race if the two
concurrent requests end worse than two in sequence would. This repeats real
actions, such as payments. Use it with your tests, or use a server by hand and
press Ctrl+C.

  trace-concurrency explore --duplicate -- npm test

Options (must come before the command)
  --start COMMAND  Also start this server, as for "run"
  --allow NAME     Let the program reach this host, or start this program.
                   Repeat it for each. By default, both are blocked
  --include PATH   Trace the files below PATH as your code, to judge the
                   statements of a package
  --ask            Start only after "y" on the standard input
  --out FILE       Write the trace to FILE
  --timeout 5m     End the program after this time
  --fail-on doubt  Also exit with code 1 if a write route was not checked

--reset, --in-place, --json, --markdown and --node work as in "explore --help".
Exits with code 1 if it finds a race, whatever the command's own code is, and
with 2 if no route was checked or a program was blocked.
`;

export const duplicateMode: Subcommand = {
  help,
  options: { ...commonOptions, duplicate: 'flag', start: 'list', reset: 'value', ask: 'flag', markdown: 'flag', progress: 'flag' },
  run: exploreDuplicates,
};

async function exploreDuplicates(parsed: ParsedOptions, installation: Installation): Promise<void> {
  const { flags } = parsed;
  const failsOnDoubt = readFailsOnDoubt(parsed);
  const limitMs = readMs(parsed, 'timeout');
  const request = { ...readGuardedRequest(parsed), onOutput: (text: string) => void process.stderr.write(text) };

  const canceled = await watchCancelation();
  const repetition = 'Each request that may write is sent three times, which repeats real actions such as payments and mails.';
  const isAgreed = await announceRuns(parsed, repetition, canceled);
  const signal = limitMs === null ? canceled : AbortSignal.any([canceled, AbortSignal.timeout(Math.ceil(limitMs))]);
  const result = isAgreed ? await runDuplicated({ ...request, signal }, installation) : null;
  if (result === null) {
    process.exitCode = exitCodes.canceled;
    return;
  }

  const format = flags.has('json') ? printableJson : flags.has('markdown') ? asMarkdown : asText;
  process.stdout.write(`${format(result)}\n`);
  process.exitCode = exitCodeOf(result, failsOnDoubt);
}

function exitCodeOf(result: DuplicationResult, failsOnDoubt: boolean): number {
  if (result.findings.length > 0) return exitCodes.commandFailed;
  if (result.isCanceled) return exitCodes.canceled;
  if (result.refusedPrograms.length > 0) return exitCodes.wrongUsage;
  if (result.routes.every(({ verdict }) => verdict === 'not checked')) return exitCodes.nothingChecked;
  const hasDoubt = hasUncheckedWrites(result) || result.refused.length > 0;
  return failsOnDoubt && hasDoubt ? exitCodes.commandFailed : 0;
}

function asText(result: DuplicationResult): string {
  const style = styleFor(process.stdout);
  const headline = linesAsText([[duplicationHeadline(result, result.findings.length)]], style);
  const findings = findingLines(result.findings, style).map((lines) => lines.join('\n'));
  return `\n${joinBlocks(headline, ...findings, linesAsText([...duplicationDetails(result), nextSteps(result)], style))}`;
}

function asMarkdown(result: DuplicationResult): string {
  const findings: Paragraph = result.findings.map(({ message, place }) => ({ text: message, place, kind: 'item' }));
  return linesAsMarkdown([[duplicationHeadline(result, findings.length)], findings, ...duplicationDetails(result), nextSteps(result)]);
}

function nextSteps({ trace, findings, unsaved }: DuplicationResult): Paragraph {
  if (unsaved !== undefined) return [unsavedLine(unsaved)];
  const path = quoteForShell(showPath(trace));
  if (findings.length === 0) return [{ text: 'Trace:', code: path }];
  return [{ text: 'See the order of the statements:', code: `trace-concurrency steps ${path} --finding 1` }];
}
