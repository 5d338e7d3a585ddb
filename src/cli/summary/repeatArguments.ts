// The arguments with which `run` and `explore` start the program of a run again. Secrets are masked, because reports get into logs.

import { relative } from 'node:path';
import { hasCpuSamples } from '../../analysis/time/cpuSamples.ts';
import type { ParsedOptions } from '../../host/options/parseOptions.ts';
import { readVariables } from '../../host/options/readRecording.ts';
import { attempt } from '../../model/attempt.ts';
import { isSimulated } from '../../model/stored/machine.ts';
import { maskCommand } from '../../model/texts/secrets.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { spanKinds } from '../../model/vocabulary.ts';
import { namesCommand } from '../arguments/readProgram.ts';

/** Each is undefined if it would not repeat the run. */
export interface RepeatArguments {
  readonly run?: readonly string[] | undefined;
  readonly explore?: readonly string[] | undefined;
}

/** Right after `run`. */
export function argumentsOfRun(trace: Trace, options: ParsedOptions): RepeatArguments {
  const allowsValues = attempt(() => readVariables({ ...options, flags: new Set([...options.flags, 'deep']) })) !== undefined;
  const { positionals, values } = options;
  // A search takes no variables before its program.
  const hasAssignments = positionals.length > trace.header.command.length;
  const node = values.has('node') ? ['--node', values.get('node')!] : [];
  return {
    run: allowsValues ? maskCommand(process.argv.slice(3)) : undefined,
    explore: hasAssignments ? undefined : [...node, ...searchArguments(trace, options.hasSeparator, maskCommand(positionals))],
  };
}

/** For a stored trace. They keep the details that it has, so that no step takes back an earlier one. */
export function argumentsOfTrace(trace: Trace): RepeatArguments {
  const { header } = trace;
  const { command, instances, valueFields, followedFields } = header;
  const isOther = header.imported || header.merged || header.isRunning || isSimulated(header) || header.cwd !== process.cwd();
  if (isOther || command.length === 0) return {};

  const named = Object.entries({ '--instances': instances, '--message-fields': valueFields, '--node-state': followedFields });
  const details = named.flatMap(([option, names]) => (names === undefined ? [] : [option, names.join()]));
  return {
    run: [...(hasCpuSamples(trace) ? ['--profile'] : []), ...details, ...includeArguments(trace), ...command],
    explore: searchArguments(trace, namesCommand(command[0]!), command),
  };
}

function includeArguments({ header }: Trace): readonly string[] {
  return (header.includedPaths ?? []).flatMap((path) => ['--include', relative(header.cwd, path) || '.']);
}

function searchArguments(trace: Trace, isCommand: boolean, command: readonly string[]): readonly string[] {
  return [...includeArguments(trace), ...(isCommand ? ['--'] : []), ...command];
}

export function hasRequests({ spans }: Trace): boolean {
  for (let span = 0; span < spans.count; span++) if (spanKinds[spans.kind[span]!] === 'request') return true;
  return false;
}
