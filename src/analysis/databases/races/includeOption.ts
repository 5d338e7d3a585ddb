// Finds the `--include` that would show what a package has done with the result of a read.

import { packageFolderOf } from '../../../model/packageName.ts';
import type { Command } from '../../../model/trace/commands.ts';
import { runOf } from '../../../model/trace/runs.ts';
import type { Trace } from '../../../model/trace/trace.ts';
import { commandOfSpan, threadOf } from '../../attribution/commandFacts.ts';
import { senderWithoutLine } from '../../attribution/commandSenders.ts';
import { startedSpansOf } from '../../attribution/startedSpans.ts';
import type { CalledAccess } from './callers.ts';

const maxPackages = 3;

/** The folders of the packages that are known to have sent any of the accesses. */
export function foldersToInclude(trace: Trace, accesses: readonly CalledAccess[]): readonly string[] {
  const folders = new Set(accesses.flatMap((access) => folderOfSender(trace, access.command) ?? folderOfRequest(trace, access) ?? []));
  return [...folders].slice(0, maxPackages);
}

/** What follows the first `--include` on a command line that includes all of the folders. */
export function includeArgumentsFor(folders: readonly string[]): string {
  const words = folders.flatMap((folder) => ['--include', /^[\w@./:+-]+$/.test(folder) ? folder : `"${folder}"`]);
  return words.slice(1).join(' ');
}

/** Relative to the folder of the run, if it is below that. */
function folderOfSender(trace: Trace, command: Command | undefined): string | undefined {
  const file = senderWithoutLine(trace, command)?.location.file;
  const folder = file && packageFolderOf(file)?.replaceAll('\\', '/');
  // A trace is untrusted, and the option is meant to be pasted into a shell.
  if (!folder || /["$`!%]/.test(folder)) return undefined;
  const cwd = `${runOf(trace, threadOf(trace, command!)).cwd.replaceAll('\\', '/')}/`;
  return folder.startsWith(cwd) ? folder.slice(cwd.length) : folder;
}

/** A command that has waited in a pool has no stack. The other commands of its request can have one. */
function folderOfRequest(trace: Trace, { isOfPackage, request }: CalledAccess): string | undefined {
  const others = isOfPackage ? (startedSpansOf(trace).get(request) ?? []) : [];
  for (const { span } of others) {
    const folder = folderOfSender(trace, commandOfSpan(trace).get(span));
    if (folder !== undefined) return folder;
  }
  return undefined;
}
