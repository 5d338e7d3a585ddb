// Runs a search, prints its progress and its report, and sets the exit code.

import type { ParsedOptions } from '../../host/options/parseOptions.ts';
import type { ExplorationProgress, ExplorationReport } from '../../model/schedule/report.ts';
import { maskCommand } from '../../model/texts/secrets.ts';
import { formatCount, formatQuantity } from '../../text/format.ts';
import { exitCodes } from '../exitCodes.ts';
import { commandOf } from '../summary/nextStep.ts';
import { printable, printableJson } from '../terminal/printable.ts';
import { styleFor } from '../terminal/style.ts';
import { createGrowingText, explorationMarkdown } from './explorationText.ts';
import type { ExploreRequest } from './session.ts';

type Listeners = Pick<ExploreRequest, 'onProgress' | 'onInterim'>;

const clearLine = '\r\u001b[K';

export async function printSearch(
  parsed: ParsedOptions,
  failsOnDoubt: boolean,
  search: (listeners: Listeners) => Promise<ExplorationReport>,
): Promise<void> {
  const { flags } = parsed;
  const addedText = createGrowingText(styleFor(process.stdout), commandForValues(parsed));
  const report = await search(createListeners(flags, (known) => print(addedText(known, false)))).finally(clearProgress);
  if (flags.has('json')) print(`${printableJson(report)}\n`);
  else if (flags.has('markdown')) print(`${explorationMarkdown(report)}\n`);
  else print(addedText(report, true));

  if (report.file !== null && report.kind === 'noFailure' && !flags.has('json'))
    process.stderr.write(`The schedule of a passing run is in ${printable(report.file)}\n`);
  if (report.kind !== 'noFailure' || report.unconfirmed > 0) process.exitCode = exitCodes.commandFailed;
  else if (report.isCanceled) process.exitCode = exitCodes.canceled;
  else if (report.runs === 0) process.exitCode = exitCodes.nothingChecked;
  else if (failsOnDoubt && report.doubts.length > 0) process.exitCode = exitCodes.commandFailed;
}

function commandForValues({ positionals, hasSeparator, values, lists }: ParsedOptions): string {
  const node = values.has('node') ? ['--node', values.get('node')!] : [];
  const named = ['include', 'start'].flatMap((option) => (lists?.get(option) ?? []).flatMap((value) => [`--${option}`, value]));
  return commandOf(['run', '--variables', ...maskCommand([...node, ...named, ...(hasSeparator ? ['--'] : []), ...positionals])]);
}

function createListeners(flags: ParsedOptions['flags'], printAsText: (report: ExplorationReport) => void): Listeners {
  let last: ExplorationProgress = { phase: 'exploring', runs: 0, maxRuns: null };
  const onProgress = (progress: ExplorationProgress): void => {
    last = progress;
    printProgress(progress, flags);
  };
  if (flags.has('json') && !process.stderr.isTTY) return { onProgress, onInterim: (report) => printProgress({ ...last, report }, flags) };
  if (flags.has('json') || flags.has('markdown')) return { onProgress };
  return { onProgress, onInterim: printAsText };
}

function print(text: string): void {
  clearProgress();
  process.stdout.write(text);
}

function clearProgress(): void {
  if (process.stderr.isTTY) process.stderr.write(clearLine);
}

function printProgress(progress: ExplorationProgress, flags: ParsedOptions['flags']): void {
  if (process.stderr.isTTY) process.stderr.write(clearLine + progressText(progress));
  else if (flags.has('progress')) process.stderr.write(`${flags.has('json') ? JSON.stringify(progress) : progressText(progress)}\n`);
}

function progressText({ phase, runs, maxRuns, outcomes, openOrders }: ExplorationProgress): string {
  if (outcomes !== undefined)
    return `Tried ${formatQuantity(runs, 'order')} with ${formatQuantity(outcomes, 'outcome')}, ${formatCount(openOrders ?? 0)} more known…`;
  switch (phase) {
    case 'exploring':
      return `Tried ${maxRuns === null ? formatQuantity(runs, 'schedule') : `${formatCount(runs)} of ${formatQuantity(maxRuns, 'schedule')}`}…`;
    case 'shrinking':
      return `Found a failure. Looking for its cause (${formatQuantity(runs, 'run')})…`;
    case 'recording':
      return 'Recording the timelines…';
  }
}
