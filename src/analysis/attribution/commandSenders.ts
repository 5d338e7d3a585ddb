// Names the function of a package that has sent a command.
//
// A stack passes through a client, a mapper, an application and its framework. All statements leave a mapper through the same few
// functions, so the sender is in the package whose functions differ most among the commands of the trace.

import { taskCode } from '../../model/codes.ts';
import { entryOf } from '../../model/entryOf.ts';
import { innermostPackageOf } from '../../model/packageName.ts';
import { type Command, isSynchronous, type UserCall } from '../../model/trace/commands.ts';
import type { SourceIndex } from '../../model/trace/indexes.ts';
import { nameOfSource, type SourceLocation, sourceLocation } from '../../model/trace/sourceLocation.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import { awaitedWorkOf } from './awaitedWork.ts';
import { callsOf, exactSourceOf } from './commandCalls.ts';
import { sentAt } from './commandFacts.ts';
import { recordedOwnerAt } from './owners.ts';

export interface PackageSender {
  /** As in `OrderService.addItem`; empty if the function is anonymous. */
  readonly method: string;
  readonly package: string;
  readonly source: SourceIndex;
  readonly location: SourceLocation;
}

/** Null if the stack of the command was not read, or belongs to other work. */
export function packageSenderOf(trace: Trace, command: Command): PackageSender | null {
  if (command.stack === undefined || !isOwnStack(trace, command)) return null;
  const varietyOf = (source: SourceIndex): number => sitesByPackage(trace).get(packageOf(trace, source))?.size ?? 0;
  const source = command.stack.reduce((best, each) => (varietyOf(each) > varietyOf(best) ? each : best));
  const location = sourceLocation(trace, source);
  return location && { method: nameOfSource(trace, source), package: packageOf(trace, source), source, location };
}

/** Like {@link packageSenderOf}, but null if the code of the user says where the command comes from. */
export function senderWithoutLine(trace: Trace, command: Command | undefined): PackageSender | null {
  if (command?.stack === undefined || exactSourceOf(trace, command) !== 0) return null;
  const call = callsOf(trace).byCommand.get(command);
  return call === undefined || isOnlyPassedOn(trace, command, call) ? packageSenderOf(trace, command) : null;
}

/** A middleware has called the next one and ended, while the request waits for the command. */
function isOnlyPassedOn(trace: Trace, command: Command, { task }: UserCall): boolean {
  const hasEnded = task !== command.asker?.task && trace.tasks.settledNs.at(task) < sentAt(trace, command);
  return hasEnded && awaitedWorkOf(trace).responses.has(command.span);
}

/** A pool writes a queued command on the stack of the code that has freed a connection. */
function isOwnStack(trace: Trace, command: Command): boolean {
  const { asker, writtenIn } = command;
  if (asker === null) return isSynchronous(command);
  if (asker.task === writtenIn) return true;
  // The client of MongoDB creates the promise of a response after the write.
  const sentNs = sentAt(trace, command);
  if (asker.atNs > sentNs) return recordedOwnerAt(trace, asker.task, asker.atNs) === recordedOwnerAt(trace, writtenIn, sentNs);
  return trace.tasks.kind[writtenIn] === taskCode.tick && trace.tasks.parent[writtenIn] === asker.task;
}

function packageOf({ sources, strings }: Trace, source: SourceIndex): string {
  return innermostPackageOf(strings[sources.file[source]]) ?? '';
}

const sitesByPackage = oncePerTrace((trace) => {
  const sites = new Set((trace.commands ?? []).flatMap((command) => (command.stack && isOwnStack(trace, command) ? command.stack : [])));
  const byPackage = new Map<string, Set<SourceIndex>>();
  for (const source of sites) entryOf(byPackage, packageOf(trace, source), () => new Set()).add(source);
  return byPackage;
});
