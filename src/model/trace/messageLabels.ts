// The label of a message: its name with the values that the user has asked for.

import { attempt } from '../attempt.ts';
import { cleanText } from '../texts/cleanText.ts';
import type { MessageIndex } from './indexes.ts';
import type { NodeState } from './nodes.ts';
import type { Trace } from './trace.ts';

type Messages = Pick<Trace, 'messages' | 'strings'>;

/** The scalar fields of a recorded JSON object; none if it is malformed. */
export function parseValues(json: string): NodeState {
  const parsed: unknown = json.startsWith('{') ? attempt(() => JSON.parse(json)) : undefined;
  return Object.fromEntries(Object.entries(parsed ?? {}).filter(([, value]) => value === null || typeof value !== 'object'));
}

/** The fields of `--message-fields` that the message has, in the order of the option. */
export function valuesOfMessage({ messages, strings }: Messages, message: MessageIndex): NodeState {
  return parseValues(strings[messages.values[message] ?? 0] ?? '');
}

/** `vote(2, yes)`, or only the name if there are no values. `name`: to use instead of the message's own. */
export function labelOfMessage(trace: Messages, message: MessageIndex, name?: string): string {
  const own = name ?? trace.strings[trace.messages.name[message] ?? 0] ?? '';
  return own + labelOfValues(trace.strings[trace.messages.values[message] ?? 0] ?? '');
}

/** `(2, yes)` for recorded JSON; empty if it has no values. */
export function labelOfValues(json: string): string {
  if (json === '') return '';
  const values = Object.values(parseValues(json)).map((value) =>
    value === true ? 'yes' : value === false ? 'no' : cleanText(String(value)),
  );
  return values.length === 0 ? '' : `(${values.join(', ')})`;
}
