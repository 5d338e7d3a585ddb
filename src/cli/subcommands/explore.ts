// `trace-concurrency explore`: runs a command under many schedules until it fails, and explains the failure.

import type { ParsedOptions } from '../../host/options/parseOptions.ts';
import { readQuantity, readVariables, variablesOptions } from '../../host/options/readRecording.ts';
import { UsageError } from '../../host/options/usageError.ts';
import { defaultAllOrdersMs, defaultRuns, type ExplorationProgress, type ExplorationReport } from '../../model/schedule/report.ts';
import { formatCount, formatQuantity } from '../../text/format.ts';
import { exitAfterOutput } from '../arguments/invariantsOption.ts';
import { readProgramOrCluster } from '../arguments/readProgram.ts';
import { exitCodes } from '../exitCodes.ts';
import { watchCancelation } from '../explore/cancelation.ts';
import { readConsent } from '../explore/consentOptions.ts';
import { exploreDuplicates } from '../explore/duplicates/exploreDuplicates.ts';
import { createGrowingText, explorationMarkdown } from '../explore/explorationText.ts';
import { exploreAllOrders } from '../explore/exploreAllOrders.ts';
import { exploreCommand } from '../explore/exploreCommand.ts';
import { type BreakRequest, breakCluster } from '../explore/faults/breakCluster.ts';
import { clusterOptions, readChecks, readFailOn, readKinds, readRules, withFoundNodes } from '../explore/faults/options.ts';
import { stepCluster } from '../explore/faults/stepCluster.ts';
import { exploreHelp } from '../explore/help.ts';
import { readCount, readMs, readReset, refuseResetOfCluster } from '../explore/optionValues.ts';
import type { ExploreRequest } from '../explore/session.ts';
import type { Installation } from '../installation.ts';
import type { Subcommand } from '../subcommand.ts';
import { printable, printableJson } from '../terminal/printable.ts';
import { styleFor } from '../terminal/style.ts';

export const exploreSubcommand: Subcommand = {
  help: exploreHelp,
  options: {
    all: 'flag',
    duplicate: 'flag',
    allow: 'list',
    runs: 'value',
    for: 'value',
    seed: 'value',
    jobs: 'value',
    reset: 'value',
    ask: 'flag',
    timeout: 'value',
    'in-place': 'flag',
    out: 'value',
    'no-timeline': 'flag',
    json: 'flag',
    markdown: 'flag',
    progress: 'flag',
    node: 'value',
    ...variablesOptions,
    ...clusterOptions,
  },
  stopsAtPositional: true,
  run: explore,
};

const clearLine = '\r\u001b[K';

async function explore(parsed: ParsedOptions, installation: Installation): Promise<void> {
  const { flags } = parsed;
  if (flags.has('json') && flags.has('markdown')) throw new UsageError('expected one format, found --json --markdown');
  if (flags.has('duplicate')) return exploreDuplicates(parsed, installation);
  let lastProgress: ExplorationProgress = { phase: 'exploring', runs: 0, maxRuns: null };
  const request = {
    ...readRequest(parsed),
    onProgress(progress: ExplorationProgress): void {
      lastProgress = progress;
      printProgress(progress, flags);
    },
  };
  const given = readCluster(parsed);
  const failsOnDoubt = readFailOn(parsed).includes('doubt');
  const signal = await watchCancelation();
  const checks = given && (await withFoundNodes(given.checks, { ...request, ...installation, signal }));
  const cluster = given && checks && { ...given, checks };
  if (given !== null && cluster === null) {
    process.exitCode = exitCodes.canceled;
    return;
  }
  if (cluster !== null && flags.has('step')) {
    const { hasFailed, hasDoubt } = await stepCluster({ ...request, ...cluster, signal }, installation, flags.has('json'));
    if (hasFailed || (failsOnDoubt && hasDoubt)) process.exitCode = exitCodes.commandFailed;
    return exitAfterOutput();
  }
  const format = flags.has('json') ? printableJson : flags.has('markdown') ? explorationMarkdown : undefined;
  const addedText = createGrowingText(styleFor(process.stdout));
  const print = (known: ExplorationReport, isFinal = false): void => {
    if (process.stderr.isTTY) process.stderr.write(clearLine);
    process.stdout.write(format ? `${format(known)}\n` : addedText(known, isFinal));
  };
  const printLine = (report: ExplorationReport): void => printProgress({ ...lastProgress, report }, flags);
  const onInterim = flags.has('json') && !process.stderr.isTTY ? printLine : format ? undefined : print;
  const searchOrders = flags.has('all') ? exploreAllOrders : exploreCommand;
  const search =
    cluster === null
      ? searchOrders({ ...request, signal, onInterim }, installation)
      : breakCluster({ ...request, ...cluster, signal }, installation);
  const report = await search.finally(() => {
    if (process.stderr.isTTY) process.stderr.write(clearLine);
    if (cluster?.checks.invariants) exitAfterOutput();
  });
  print(report, true);
  if (report.file !== null && report.kind === 'noFailure' && !flags.has('json'))
    process.stderr.write(`The schedule of a passing run is in ${printable(report.file)}\n`);
  if (report.kind !== 'noFailure' || report.unconfirmed > 0) process.exitCode = exitCodes.commandFailed;
  else if (report.isCanceled) process.exitCode = exitCodes.canceled;
  else if (failsOnDoubt && report.doubts.length > 0) process.exitCode = exitCodes.commandFailed;
}

/** Null if no cluster is simulated. */
function readCluster(parsed: ParsedOptions): Pick<BreakRequest, 'kinds' | 'losesInner' | 'repeatsInner' | 'rules' | 'checks'> | null {
  const { values, flags, lists } = parsed;
  if (values.has('faults') || flags.has('step')) {
    if (flags.has('all')) throw new UsageError("--all can't be used with --faults or --step, because it is for a program with one thread");
    refuseResetOfCluster(parsed);
    return { ...readKinds(parsed), rules: readRules(parsed), checks: readChecks(parsed) };
  }
  const ofCluster = Object.keys(clusterOptions).filter((name) => name !== 'fail-on' || !readFailOn(parsed).includes('doubt'));
  const stray = ofCluster.find((name) => values.has(name) || lists?.has(name));
  if (stray !== undefined) throw new UsageError(`--${stray} needs --faults all, or --step`);
  return null;
}

function readRequest(parsed: ParsedOptions): Omit<ExploreRequest, 'signal' | 'onProgress'> {
  const maxRuns = readCount(parsed, 'runs');
  const searchMs = readMs(parsed, 'for') ?? (parsed.flags.has('all') && maxRuns === null ? defaultAllOrdersMs : null);
  const variables = readVariables(parsed);
  if (variables.variablesIn !== undefined && parsed.flags.has('no-timeline'))
    throw new UsageError("--variables can't be used with --no-timeline, which records no trace");
  return {
    ...readProgramOrCluster(parsed),
    ...variables,
    isInPlace: parsed.flags.has('in-place'),
    seed: readQuantity(parsed, 'seed', (text) => (/^\d{1,12}$/.test(text) ? Number(text) : null), 'a whole number') ?? 0,
    maxRuns: maxRuns ?? (searchMs === null ? defaultRuns : null),
    searchMs,
    jobs: readCount(parsed, 'jobs'),
    reset: readReset(parsed),
    // The input of --step is its actions.
    consent: readConsent(parsed, parsed.flags.has('step') ? { ask: undefined } : {}),
    limitMs: readMs(parsed, 'timeout'),
    out: parsed.values.get('out'),
    recordsTimelines: !parsed.flags.has('no-timeline'),
  };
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
