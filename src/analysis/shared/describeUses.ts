// Words a shared resource and its uses: what was done, by which call, and at which line.

import { servedCodes, siteCode, spanCode } from '../../model/codes.ts';
import { type TextValue, type TranslatableText, translatableText } from '../../model/texts/translatableText.ts';
import type { SpanIndex } from '../../model/trace/indexes.ts';
import { baseName, factsAt, nameOfSource, type SourceLocation, shortLocation, sourceLocation } from '../../model/trace/sourceLocation.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { exactNameOf } from '../activities/exactName.ts';
import { exactSourceOf } from '../attribution/commandCalls.ts';
import { ownerAt } from '../attribution/owners.ts';
import { startsOf } from '../attribution/startedSpans.ts';
import { nearestUserCode } from '../blocks/nearestUserCode.ts';
import { lineOfCommand, statementName } from '../databases/describeCommands.ts';
import { functionName } from '../findings/rule.ts';
import { threadName } from '../threadNames.ts';
import { nameOfTask } from '../waitGraph/describeWaits.ts';
import { outcomeOf } from './outcomes.ts';
import type { Resource, ResourceKind, Use } from './resource.ts';

const nouns: Readonly<Record<ResourceKind, (resource: Resource) => TranslatableText>> = {
  table: ({ name }) => translatableText('the same row of {0}', name),
  key: () => translatableText('the same key of Redis'),
  channel: () => translatableText('the same channel of Redis'),
  connection: ({ name }) => translatableText('the same connection to {0}', name),
  file: ({ name, uses }) =>
    uses.some(({ mode }) => mode === 'list')
      ? translatableText('the folder {0}', baseName(name))
      : translatableText('the file {0}', baseName(name)),
  stream: ({ name, location }) =>
    location === null ? translatableText('the same stream ({0})', name) : translatableText('the stream from {0}', shortLocation(location)),
  lock: ({ name }) => translatableText('the lock of {0}', name),
  field: ({ name }) => translatableText('{0}', name),
};

/** As the object of a sentence about two of its uses. */
export function nounOf(resource: Resource): TranslatableText {
  return nouns[resource.kind](resource);
}

/** Null if no code of the user has led to it. */
export function lineOfUse(trace: Trace, { command, source, task, startNs }: Use): SourceLocation | null {
  if (command === undefined) return source === 0 ? nearestUserCode(trace, task, startNs).location : sourceLocation(trace, source);
  // A library can send a command after the call has returned. The line at which it was asked for says more than the function's first one.
  const { asker } = command;
  const isSentLater = asker !== null && asker.task === task && exactSourceOf(trace, command) === 0;
  return (isSentLater ? nearestUserCode(trace, task, asker.atNs).location : null) ?? lineOfCommand(trace, command);
}

/** Its request, job or test; −1 if unknown. */
export function activityOfUse(trace: Trace, { command, task, startNs }: Use): SpanIndex {
  const start = command && startsOf(trace).get(command.span);
  const owner = start !== undefined && (task < 0 || start.isDoubted) ? start.owner : ownerAt(trace, task, startNs);
  return owner?.span ?? -1;
}

/** `UPDATE stock`, or `a write`. */
export function deedOf(trace: Trace, { command, verb, step, mode, isOfFolder }: Use): TranslatableText | string {
  if (command !== undefined) return statementName(trace, command);
  if (verb === 'close') return `${step}()`;
  if (isOfFolder) return translatableText('a removal of its folder');
  if (mode === 'remove') return translatableText('a removal or renaming');
  if (verb === 'lock') return translatableText('a request');
  return verb === 'read' ? translatableText('a read') : translatableText('a write');
}

/** The site of a field or from a stack knows its function, also if that is synchronous. Node.js uses files in callbacks of its own. */
export function functionOfUse(trace: Trace, { source, task, startNs, mode }: Use): TextValue {
  const kind = trace.sources.kind[source];
  const ofStack = source !== 0 && kind === siteCode.error ? nameOfSource(trace, source) : '';
  const ofField = kind === siteCode.access ? factsAt(trace, source).caller : undefined;
  const ofFile = mode === undefined ? '' : nearestUserCode(trace, task, startNs).name;
  const name = ofField || ofStack || ofFile;
  return name === '' && task < 0 ? translatableText('a package') : functionName(name || nameOfTask(trace, task));
}

/** `UPDATE stock by reserve in POST /orders at stock.ts:7 (rows affected: 0)` */
export function describeUse(trace: Trace, use: Use, rival: Use = use): TranslatableText {
  const text = translatableText('{0} by {1}', deedOf(trace, use), describeCaller(trace, use, rival));
  const outcome = use.command && outcomeOf(trace, use.command);
  return outcome ? translatableText('{0} ({1})', text, outcome) : text;
}

/** `reserve in POST /orders at stock.ts:7`. It names the request, test or thread only if `rival` has another one. */
export function describeCaller(trace: Trace, use: Use, rival: Use = use): TextValue {
  const context = contextOf(trace, use, rival);
  const name = functionOfUse(trace, use);
  const isTwin = use.startNs > rival.startNs && use.task !== rival.task && name === functionOfUse(trace, rival);
  const ofCall = isTwin ? translatableText('another call of {0}', name) : name;
  const caller = context === null ? ofCall : translatableText('{0} in {1}', name, context);
  const location = lineOfUse(trace, use);
  return location === null ? caller : translatableText('{0} at {1}', caller, shortLocation(location));
}

function contextOf(trace: Trace, use: Use, rival: Use): TextValue | null {
  const { kind, name } = trace.spans;
  const activity = activityOfUse(trace, use);
  if (activity >= 0 && activity !== activityOfUse(trace, rival)) {
    const test = kind[activity] === spanCode.test ? trace.strings[name[activity]] : undefined;
    // The function of a test is named after that test.
    if (test !== undefined && use.task >= 0 && nameOfTask(trace, use.task).includes(`'${test}'`)) return null;
    if (test !== undefined) return translatableText('the test "{0}"', test);
    if (kind[activity] === spanCode.request || (servedCodes.has(kind[activity]) && use.thread === rival.thread))
      return exactNameOf(trace, activity);
  }
  const thread = threadName(trace, use.thread);
  const isNamedByLine = thread === baseName(lineOfUse(trace, use)?.file ?? '');
  return use.thread === rival.thread || isNamedByLine ? null : thread;
}
