// Entry point of the command line: selects the subcommand and maps errors to exit codes.
// A Node.js that is too old also runs it, up to the point where the subcommand would start.

import { canBeTraced } from '../host/nodes/nodeVersion.ts';
import { currentName, deprecatedNames } from '../model/deprecatedNames.ts';
import { parseOptions } from './arguments/options.ts';
import { suggest } from './arguments/suggest.ts';
import { UsageError } from './arguments/usageError.ts';
import { failureOf } from './exitCodes.ts';
import { overview } from './help.ts';
import { installationIn } from './installation.ts';
import { continueWithSupportedNode, takeOverFromOldNode } from './nodes/switchNode.ts';
import type { Subcommand } from './subcommand.ts';
import { attachSubcommand } from './subcommands/attach.ts';
import { checkSubcommand } from './subcommands/check.ts';
import { lookSubcommand, pauseSubcommand, resumeSubcommand, saveSubcommand } from './subcommands/controlRun.ts';
import { diffSubcommand } from './subcommands/diff.ts';
import { explainSubcommand } from './subcommands/explain.ts';
import { exploreSubcommand } from './subcommands/explore.ts';
import { exportSubcommand } from './subcommands/export.ts';
import { findSubcommand } from './subcommands/find.ts';
import { importSubcommand } from './subcommands/import.ts';
import { infoSubcommand } from './subcommands/info.ts';
import { mergeSubcommand } from './subcommands/merge.ts';
import { newSubcommand, templatesSubcommand } from './subcommands/new.ts';
import { pullSubcommand } from './subcommands/pull.ts';
import { replaySubcommand } from './subcommands/replay.ts';
import { runSubcommand } from './subcommands/run.ts';
import { mcpSubcommand, toolSubcommand } from './subcommands/tool.ts';
import { printable } from './terminal/printable.ts';

const subcommands: ReadonlyMap<string, Subcommand> = new Map([
  ['run', runSubcommand],
  ['attach', attachSubcommand],
  ['info', infoSubcommand],
  ['check', checkSubcommand],
  ['explain', explainSubcommand],
  ['diff', diffSubcommand],
  ['explore', exploreSubcommand],
  ['replay', replaySubcommand],
  ['export', exportSubcommand],
  ['import', importSubcommand],
  ['merge', mergeSubcommand],
  ['pull', pullSubcommand],
  ['pause', pauseSubcommand],
  ['resume', resumeSubcommand],
  ['look', lookSubcommand],
  ['save', saveSubcommand],
  ['find', findSubcommand],
  ['templates', templatesSubcommand],
  ['new', newSubcommand],
  ['mcp', mcpSubcommand],
  ['tool', toolSubcommand],
]);

async function main([first, ...rest]: readonly string[]): Promise<void> {
  const name = currentName(deprecatedNames.subcommands, first ?? '');
  const subcommand = subcommands.get(name);
  try {
    if (subcommand === undefined) runWithoutSubcommand(first);
    else await runSubcommandWith(subcommand, rest);
  } catch (error) {
    const failure = failureOf(error, subcommand === undefined ? null : name);
    process.stderr.write(`${printable(failure.line)}\n`);
    process.exitCode = failure.code;
  }
}

/** Other commands leave stdout alone: opening the stream would change the mode of a pipe that they share with a program. */
const reporters = new Set([checkSubcommand, diffSubcommand, explainSubcommand, findSubcommand, infoSubcommand, templatesSubcommand]);

/** A reader such as `head` has seen enough. The exit code stays that of the command. */
function ignoreClosedPipe(error: NodeJS.ErrnoException): void {
  if (error.code !== 'EPIPE') throw error;
}

async function runSubcommandWith(subcommand: Subcommand, args: readonly string[]): Promise<void> {
  const parsed = parseOptions(args, { ...subcommand.options, help: 'flag' }, subcommand.stopsAtPositional ?? false);
  const installation = installationIn(__dirname);
  if (reporters.has(subcommand)) process.stdout.on('error', ignoreClosedPipe);
  if (parsed.flags.has('help')) process.stdout.write(subcommand.help);
  else if (canBeTraced(process.versions.node)) await subcommand.run(takeOverFromOldNode(parsed, subcommand.options), installation);
  else await continueWithSupportedNode(parsed, installation);
}

function runWithoutSubcommand(first: string | undefined): void {
  if (first === undefined) throw new UsageError(`expected a command: ${[...subcommands.keys()].join(', ')}`);
  if (['--help', '-h', 'help'].includes(first)) process.stdout.write(overview);
  else if (first === '--version') process.stdout.write(`${installationIn(__dirname).version()}\n`);
  else {
    const similar = suggest(first, [...subcommands.keys()]);
    const hint = similar === null ? '' : `; did you mean ${similar}?`;
    throw new UsageError(`unknown ${first.startsWith('-') ? 'option' : 'command'} "${first}"${hint}`);
  }
}

// The reader of stderr may close it early. The program's exit code matters more than a complete summary.
process.stderr.on('error', () => {});
void main(process.argv.slice(2));
