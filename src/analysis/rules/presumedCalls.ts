// Adds to a finding about a command that its call is presumed.

import { translatableText } from '../../model/texts/translatableText.ts';
import { sourceLocation } from '../../model/trace/sourceLocation.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { callsOf, sourceOfCommand } from '../attribution/commandCalls.ts';
import { commandsOf, nameOf } from '../attribution/commandFacts.ts';
import type { Found } from '../findings/rule.ts';
import { oncePerTrace } from '../oncePerTrace.ts';

const commandsBySpan = oncePerTrace((trace) => new Map(commandsOf(trace).map((command) => [command.span, command])));

/** For the command at the place of the finding. One that its own call has written needs no presumption. */
export function withPresumedCall(trace: Trace, found: Found): Found {
  const isAtPlace = (at: Found['location']): boolean => at?.file === found.location?.file && at?.line === found.location?.line;
  const command = found.evidence
    .flatMap(({ kind, index }) => (kind === 'span' && commandsBySpan(trace).get(index)) || [])
    .find((each) => isAtPlace(sourceLocation(trace, sourceOfCommand(trace, each))));
  const call = command && callsOf(trace).byCommand.get(command);
  if (command === undefined || call?.basis !== 'presumed' || call.task === command.writer?.task) return found;
  return { ...found, message: translatableText('{0} It is not certain which call sent {1}.', found.message, nameOf(trace, command)) };
}
