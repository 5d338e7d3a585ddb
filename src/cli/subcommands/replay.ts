// `trace-concurrency replay`: runs a command in the order of a saved failure.

import { resolve } from 'node:path';
import { classifyRun, withoutDetails } from '../../explore/run.ts';
import { isSavedAs, savedDeadlock, savedNeverSettled } from '../../explore/savedErrors.ts';
import { findExploredCommand, readSchedule } from '../../host/explore/savedFailure.ts';
import { ScheduledCommand } from '../../host/explore/scheduledCommand.ts';
import type { CommandRequest } from '../../host/explore/slots.ts';
import type { OptionKinds, ParsedOptions } from '../../host/options/parseOptions.ts';
import { readIncluded, readVariables, variablesOptions } from '../../host/options/readRecording.ts';
import { UsageError } from '../../host/options/usageError.ts';
import { quoteForShell } from '../../host/system/quoteForShell.ts';
import { clusterOf } from '../../model/contract/cluster.ts';
import { externalTimeoutMs } from '../../model/schedule/contract.ts';
import type { ScheduledRun, StuckFinding } from '../../model/schedule/schedule.ts';
import { type ClusterScheduleFile, isOfCluster, type ScheduleFile } from '../../model/schedule/scheduleFile.ts';
import { serverLines } from '../../report/outsideServers.ts';
import { translateText } from '../../text/translate.ts';
import { namesCommand, readProgramOrCluster } from '../arguments/readProgram.ts';
import { exitCodes } from '../exitCodes.ts';
import { watchCancelation } from '../explore/cancelation.ts';
import { readConsent } from '../explore/consentOptions.ts';
import { replayCluster } from '../explore/faults/replayCluster.ts';
import { readCount, readMs, readReset } from '../explore/optionValues.ts';
import { replayHelp } from '../explore/replayHelp.ts';
import { describeReplay } from '../explore/replayText.ts';
import { StuckCalls, withFindingsOfTrace } from '../explore/stuckCalls.ts';
import type { Installation } from '../installation.ts';
import type { Subcommand } from '../subcommand.ts';
import { printable } from '../terminal/printable.ts';
import { printNotice } from '../terminal/warnings.ts';

const clusterOptions: OptionKinds = { without: 'list', with: 'list', start: 'list', invariants: 'value', out: 'value', json: 'flag' };

export const replaySubcommand: Subcommand = {
  help: replayHelp,
  options: {
    times: 'value',
    debug: 'flag',
    trace: 'value',
    'in-place': 'flag',
    reset: 'value',
    allow: 'list',
    include: 'list',
    ask: 'flag',
    timeout: 'value',
    node: 'value',
    ...variablesOptions,
    ...clusterOptions,
  },
  run: replay,
};

/** The file may come from anywhere. */
const maxSavedLimitMs = 600_000;

async function replay(parsed: ParsedOptions, { preload, scheduler }: Installation): Promise<void> {
  const { positionals, flags, values } = parsed;
  if (positionals[0] === undefined) throw new UsageError('expected a schedule file from "explore", found nothing');
  const [times, limitMs, trace] = [readCount(parsed, 'times'), readMs(parsed, 'timeout'), values.get('trace')];
  const variables = readVariables(parsed);
  if (variables.variablesIn !== undefined && flags.has('debug'))
    throw new UsageError("--variables can't be used with --debug; the debugger shows the values");
  if (variables.variablesIn !== undefined && trace === undefined)
    throw new UsageError('--variables needs --trace FILE, which gets the values');
  const file = readSchedule(positionals[0]);
  const isDebugged = flags.has('debug');
  const consent = readConsent(parsed, { isFirstRunUnguarded: times === null });
  const launch = { environment: process.env, node: values.get('node'), preload, scheduler, consent };
  const request = { ...chooseCommand(parsed, file), ...variables, ...readIncluded(parsed), ...launch };
  const signal = await watchCancelation();
  const isInPlace = flags.has('in-place');
  if (isOfCluster(file)) {
    if (values.has('reset')) throw new UsageError("--reset can't be used with a simulated cluster, which reaches no outside server");
    return replayCluster(parsed, file, { ...request, isInPlace, signal });
  }
  const stray = Object.keys(clusterOptions).find((name) => values.has(name) || flags.has(name) || parsed.lists?.has(name));
  if (stray !== undefined) throw new UsageError(`--${stray} needs a schedule from "explore --faults"`);
  const reset = readReset(parsed);
  const command = new ScheduledCommand({ ...request, isInPlace, signal, reset });
  command.limitMs = limitMs ?? (isDebugged ? null : Math.min(file.limitMs, maxSavedLimitMs) + externalTimeoutMs);
  const options = {
    onOutput: times === null ? (text: string) => process.stdout.write(text) : undefined,
    debuggedThread: isDebugged ? file.thread : null,
    trace: trace === undefined ? undefined : resolve(trace),
  };
  const stuckCalls = new StuckCalls(command);
  // With delays, only the search has known which warnings the program also has without them.
  const isFailure = ({ message }: StuckFinding): boolean =>
    file.threads.some(({ sleepsAnyTime }) => sleepsAnyTime) || isSavedAs(file.failure.signature, withoutDetails(message));
  const withStuckCalls = async (run: ScheduledRun): Promise<ScheduledRun> => {
    if (options.trace !== undefined) return withFindingsOfTrace(run, options.trace, isFailure);
    if (run.ended === 0) return stuckCalls.judge(run, isFailure, file.failure.error === savedNeverSettled ? file.failure.error : '');
    return file.failure.error === savedDeadlock ? stuckCalls.explain(run) : run;
  };
  const results = new Map<string, number>();
  try {
    for (let count = 0; count < (times ?? 1); count++) {
      const run = classifyRun(await withStuckCalls(await command.replay(file, options)), file.usualErrors);
      const text = describeReplay(file, run, command.servers.all);
      results.set(text, (results.get(text) ?? 0) + 1);
      if (run.failure !== null) process.exitCode = exitCodes.commandFailed;
    }
  } catch (error) {
    if (error !== signal.reason) throw error;
    process.exitCode ??= exitCodes.canceled;
  } finally {
    await command.dispose();
  }
  for (const { text } of serverLines({ servers: command.servers.all, hasReset: reset !== undefined })) printNotice(text);
  for (const [text, count] of results) process.stderr.write(`${times === null ? '\n' : `${count} of ${times}: `}${text}\n`);
  for (const doubt of command.limits.doubts) process.stderr.write(`${printable(translateText(doubt))}\n`);
}

function chooseCommand(parsed: ParsedOptions, file: ScheduleFile | ClusterScheduleFile): Pick<CommandRequest, 'kind' | 'command' | 'cwd'> {
  const { positionals, hasSeparator, lists } = parsed;
  if (lists?.has('start')) return readProgramOrCluster({ ...parsed, positionals: positionals.slice(1) });
  const [, given, ...rest] = positionals;
  if (given !== undefined && !hasSeparator && !namesCommand(given))
    throw new UsageError(`expected "--" before the command, found ${JSON.stringify(given)}`);
  if (given !== undefined) return { kind: 'command', command: [given, ...rest], cwd: process.cwd() };
  const [own, ...args] = findExploredCommand(file) ?? [];
  if (own !== undefined) return { kind: file.isProgram ? 'program' : 'command', command: [own, ...args], cwd: file.cwd };
  const start = clusterOf(file.command) !== null ? [] : ['--', ...(file.isProgram ? ['node'] : [])];
  const command = [...start, ...file.command].map((word) => quoteForShell(word)).join(' ');
  throw new UsageError(
    `expected the command, because this file is from another machine, or secrets were removed from it. If you trust it, add: ${command}`,
  );
}
