// Entry point of the command line: selects the subcommand and maps errors to exit codes.
// A Node.js that is too old also runs it, to print the help, the version, or the error that names the version it needs.

import { describeSystemError, HostError } from '../host/errors.ts';
import { canBeTraced } from '../host/nodes/nodeVersion.ts';
import { parseOptions } from '../host/options/parseOptions.ts';
import { UsageError } from '../host/options/usageError.ts';
import { restoreV8 } from '../host/system/v8Flags.ts';
import { editorVariable, setAudience } from '../model/texts/audience.ts';
import { suggest } from '../model/texts/suggest.ts';
import { exitCodes, failureOf } from './exitCodes.ts';
import { overview } from './help.ts';
import { type Installation, installationIn } from './installation.ts';
import { findMode, namesIn, type Subcommand } from './subcommand.ts';
import { printable } from './terminal/printable.ts';

/** Only the modules of the chosen subcommand are run. */
const subcommands = new Map<string, () => Promise<Subcommand>>([
  ['run', async () => (await import('./subcommands/run.ts')).runSubcommand],
  ['attach', async () => (await import('./subcommands/attach.ts')).attachSubcommand],
  ['info', async () => (await import('./subcommands/info.ts')).infoSubcommand],
  ['check', async () => (await import('./subcommands/check.ts')).checkSubcommand],
  ['flows', async () => (await import('./subcommands/flows.ts')).flowsSubcommand],
  ['why', async () => (await import('./subcommands/why.ts')).whySubcommand],
  ['steps', async () => (await import('./subcommands/steps.ts')).stepsSubcommand],
  ['history', async () => (await import('./subcommands/history.ts')).historySubcommand],
  ['explain', async () => (await import('./subcommands/explain.ts')).explainSubcommand],
  ['diff', async () => (await import('./subcommands/diff.ts')).diffSubcommand],
  ['explore', async () => (await import('./subcommands/explore.ts')).exploreSubcommand],
  ['replay', async () => (await import('./subcommands/replay.ts')).replaySubcommand],
  ['export', async () => (await import('./subcommands/export.ts')).exportSubcommand],
  ['import', async () => (await import('./subcommands/import.ts')).importSubcommand],
  ['merge', async () => (await import('./subcommands/merge.ts')).mergeSubcommand],
  ['pull', async () => (await import('./subcommands/pull.ts')).pullSubcommand],
  ['pause', async () => (await import('./subcommands/controlRun.ts')).pauseSubcommand],
  ['resume', async () => (await import('./subcommands/controlRun.ts')).resumeSubcommand],
  ['look', async () => (await import('./subcommands/controlRun.ts')).lookSubcommand],
  ['save', async () => (await import('./subcommands/controlRun.ts')).saveSubcommand],
  ['find', async () => (await import('./subcommands/find.ts')).findSubcommand],
  ['templates', async () => (await import('./subcommands/new.ts')).templatesSubcommand],
  ['new', async () => (await import('./subcommands/new.ts')).newSubcommand],
  ['mcp', async () => (await import('./subcommands/tool.ts')).mcpSubcommand],
  ['tool', async () => (await import('./subcommands/tool.ts')).toolSubcommand],
]);

/**
 * @param folder - that of the built command line
 * @param saveCode - saves the functions that have been compiled, for the next start
 */
export async function main([first, ...rest]: readonly string[], folder: string, saveCode: () => void): Promise<void> {
  // The reader of stderr may close it early. The program's exit code matters more than a complete summary.
  process.stderr.on('error', () => {});
  if (process.env[editorVariable] !== undefined) setAudience('editor');
  delete process.env[editorVariable];
  const name = first ?? '';
  const atExit = (): void => {
    restoreV8();
    saveCode();
  };
  const load = subcommands.get(name);
  try {
    if (load === undefined) return runWithoutSubcommand(first, installationIn(folder));
    if (reporters.has(name)) process.stdout.on('error', onOutputError);
    await runSubcommandWith(await load(), rest, installationIn(folder), atExit);
  } catch (error) {
    // A command that has failed has not called the functions that it usually needs.
    process.off('exit', atExit);
    const failure = failureOf(error, load === undefined ? null : name);
    process.stderr.write(`${printable(failure.line)}\n`);
    process.exitCode = failure.code;
  }
}

/** Other commands leave stdout alone: opening the stream would change the mode of a pipe that they share with a program. */
const reporters = new Set(['check', 'diff', 'explain', 'explore', 'find', 'flows', 'history', 'info', 'steps', 'templates', 'why']);

function onOutputError(error: NodeJS.ErrnoException): void {
  // A reader such as `head` has seen enough. The exit code stays that of the command.
  if (error.code === 'EPIPE') return;
  process.stderr.write(`trace-concurrency: stdout: cannot be written: ${describeSystemError(error)}\n`);
  process.exit(exitCodes.wrongUsage);
}

async function runSubcommandWith(
  subcommand: Subcommand,
  args: readonly string[],
  installation: Installation,
  saveCode: () => void,
): Promise<void> {
  const printHelp = (options: readonly string[]): void =>
    void process.stdout.write((findMode(subcommand, options)?.[1] ?? subcommand).help);
  // In `explore --faults --help`, the option that selects the mode has no value.
  if (subcommand.modes && args[0]?.startsWith('--') && args[1] === '--help') return printHelp([args[0].slice(2)]);
  const parsed = parseOptions(args, { ...subcommand.options, help: 'flag' }, subcommand.stopsAtPositional ?? false);
  if (parsed.flags.has('help')) return printHelp(namesIn(parsed));
  if (!canBeTraced(process.versions.node)) throw new HostError('NODE_MISSING', `Node.js ${process.versions.node} is not supported`);
  process.on('exit', saveCode);
  await subcommand.run(parsed, installation);
}

function runWithoutSubcommand(first: string | undefined, installation: Installation): void {
  if (first === undefined) throw new UsageError(`expected a command: ${[...subcommands.keys()].join(', ')}`);
  if (['--help', '-h', 'help'].includes(first)) process.stdout.write(overview);
  else if (first === '--version') process.stdout.write(`${installation.version()}\n`);
  else {
    const similar = suggest(first, [...subcommands.keys()]);
    const hint = similar === null ? '' : `; did you mean ${similar}?`;
    throw new UsageError(`unknown ${first.startsWith('-') ? 'option' : 'command'} "${first}"${hint}`);
  }
}
