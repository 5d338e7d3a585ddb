// Lists what the work of a caller has done outside of the process: its commands, outgoing calls and writes of files.

import { activityCode } from '../../model/codes.ts';
import { opensFile } from '../../model/kinds/thingKinds.ts';
import { type Command, isSynchronous } from '../../model/trace/commands.ts';
import type { SourceIndex, SpanIndex, TaskIndex } from '../../model/trace/indexes.ts';
import { baseName } from '../../model/trace/sourceLocation.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { sourceOfCommand } from '../attribution/commandCalls.ts';
import { commandsOf, connectionsOf, tableOf } from '../attribution/commandFacts.ts';
import { findCommits } from '../databases/sessions/commits.ts';
import { observationsOf } from '../observations.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import { filesOf } from '../things/files.ts';
import { spansOf } from './taskFacts.ts';

export interface Operation {
  /** `read`: a command that has changed nothing. `fetch`: a request with a safe method. */
  readonly kind: 'write' | 'request' | 'fetch' | 'read';
  /** The table or file of a write, if that is known. Otherwise the name of its span. */
  readonly name: string;
  readonly task: TaskIndex;
  /** −1 for a file. */
  readonly span: SpanIndex;
  /** 0 if unknown. */
  readonly source: SourceIndex;
  readonly startNs: Nanoseconds;
  readonly endNs: Nanoseconds;
  readonly hasSucceeded: boolean;
  /** Whether it has ended before its task went on. */
  readonly isBlocking: boolean;
}

const safeMethod = /^(?:GET|HEAD|OPTIONS) /;

const commandsBySpan = oncePerTrace((trace) => new Map(commandsOf(trace).map((command) => [command.span, command])));
const committed = oncePerTrace((trace) => new Set(connectionsOf(trace).flatMap((commands) => [...findCommits(trace, commands).keys()])));
const writtenFiles = oncePerTrace((trace) =>
  Map.groupBy(
    observationsOf(trace, 'fileOpened').filter(({ mode }) => mode !== 'read' && opensFile(mode)),
    ({ task }) => task,
  ),
);
/** Only a synchronous write closes its file in the task that has opened it. */
const closedFiles = oncePerTrace(
  (trace) =>
    new Set(filesOf(trace).flatMap(({ name, steps }) => steps.filter(({ step }) => step === 'close').map(({ task }) => `${task} ${name}`))),
);

export function operationsOf(trace: Trace, task: TaskIndex): readonly Operation[] {
  const files = (writtenFiles(trace).get(task) ?? []).map(({ path, source, timeNs }): Operation => {
    const times = { startNs: timeNs, endNs: timeNs, isBlocking: closedFiles(trace).has(`${task} ${path}`) };
    return { kind: 'write', name: baseName(path), task, span: -1, source, ...times, hasSucceeded: true };
  });
  return [...spansOf(trace, task).map((span) => operationOf(trace, span, task)), ...files];
}

export function operationOf(trace: Trace, span: SpanIndex, task: TaskIndex): Operation {
  const { spans, strings } = trace;
  const name = strings[spans.name[span]];
  const hasSucceeded = spans.outcome[span] === activityCode.succeeded;
  const command = commandsBySpan(trace).get(span);
  const isBlocking = command !== undefined && isSynchronous(command);
  const common = { task, span, startNs: spans.startNs.at(span), endNs: spans.endNs.at(span), hasSucceeded, isBlocking };
  if (command === undefined) return { ...common, kind: safeMethod.test(name) ? 'fetch' : 'request', name, source: 0 };
  const source = sourceOfCommand(trace, command);
  if (!hasChangedData(trace, command)) return { ...common, kind: 'read', name, source };
  return { ...common, kind: 'write', name: tableOf(trace, command) || command.service, source };
}

/** A write that was rolled back has not. */
function hasChangedData(trace: Trace, command: Command): boolean {
  return command.role === 'write' && committed(trace).has(command) && command.content?.count !== 0;
}

/** A request that has failed may have reached its server, unless it was aborted. */
export function isEffect({ spans, strings }: Trace, { kind, span }: Operation): boolean {
  return kind === 'write' || (kind === 'request' && strings[spans.detail[span]] !== 'aborted');
}

/** Whether it is the command that makes the earlier writes of its transaction permanent. */
export function isCommit(trace: Trace, { span, hasSucceeded }: Operation): boolean {
  return hasSucceeded && commandsBySpan(trace).get(span)?.role === 'commit';
}
