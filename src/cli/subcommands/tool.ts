// `trace-concurrency tool` and `mcp`: call one of the tools for coding agents, or serve all of them.

import { dirname, resolve } from 'node:path';
import { callTool } from '../../host/callTool.ts';
import { loadBundle } from '../../host/files/loadBundle.ts';
import type { OptionKinds, ParsedOptions } from '../../host/options/parseOptions.ts';
import { readRecordingOptions, recordingKinds } from '../../host/options/readRecording.ts';
import { UsageError } from '../../host/options/usageError.ts';
import { tracesFolderName } from '../../model/contract/launch.ts';
import { isToolName, toolNames } from '../../protocol/agentTools.ts';
import { readAllowed } from '../explore/consentOptions.ts';
import { mcpHelp, toolHelp } from '../help.ts';
import type { Installation } from '../installation.ts';
import type { Subcommand } from '../subcommand.ts';
import type { ToolOptions } from '../tools/recordProgram.ts';
import { runTool } from '../tools/runTool.ts';

const options: OptionKinds = { traces: 'value', ignore: 'value', allow: 'list', ...recordingKinds };

export const toolSubcommand: Subcommand = { help: toolHelp, options, run: printAnswer };
export const mcpSubcommand: Subcommand = { help: mcpHelp, options, run: serve };

async function printAnswer(parsed: ParsedOptions, installation: Installation): Promise<void> {
  const [name, json = '{}', ...more] = parsed.positionals;
  if (!isToolName(name) || more.length > 0) throw new UsageError(`expected one of ${toolNames.join(', ')}, and its input as JSON`);
  process.stdout.write(`${await runTool(name, json, readToolOptions(parsed, installation))}\n`);
}

function serve(parsed: ParsedOptions, installation: Installation): void {
  const { commandLine, version } = installation;
  if (parsed.positionals.length > 0) throw new UsageError(`expected only options, found ${parsed.positionals.join(' ')}`);
  // Reports invalid options now, instead of in each call.
  readToolOptions(parsed, installation);
  const listed = [...(parsed.lists ?? [])].flatMap(([name, list]) => list.map((value) => [name, value] as const));
  const given = [
    ...[...parsed.flags].map((flag) => `--${flag}`),
    ...[...parsed.values, ...listed].flatMap(([name, value]) => [`--${name}`, value]),
  ];
  const launch = { node: process.execPath, commandLine, options: given, cwd: process.cwd(), environment: {} };
  const { serveMcp } = loadBundle<typeof import('../tools/mcpServer.ts')>(dirname(commandLine), 'mcpServer');
  serveMcp(version(), (name, input, signal) => callTool(launch, name, input, signal));
}

function readToolOptions(parsed: ParsedOptions, installation: Installation): ToolOptions {
  const tracesFolder = resolve(parsed.values.get('traces') ?? tracesFolderName);
  // Unknown rules are accepted, so that a mistake in the editor's settings does not disable the tools.
  const ignoredRules = parsed.values.get('ignore')?.split(/\s*,\s*/) ?? [];
  return {
    tracesFolder,
    ignoredRules,
    allowed: readAllowed(parsed),
    installation,
    preload: installation.preload,
    ...readRecordingOptions(parsed),
  };
}
