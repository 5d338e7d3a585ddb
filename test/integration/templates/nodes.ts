// What the Messages view shows of a template's trace, read from its NDJSON export.

import { type EventLine, require } from './trace.ts';

export interface DeclaredMessage {
  readonly from: string;
  readonly to: string;
  readonly name: string;
  readonly send: EventLine | undefined;
  /** Undefined if it was not delivered. */
  readonly receive: EventLine | undefined;
}

export interface Diagram {
  readonly messages: readonly DeclaredMessage[];
  /** In the order of time. `name` is the text of a mark, or "down" or "up". */
  readonly marks: readonly (EventLine & { readonly node: string })[];
  /** The values that the band of a node goes through. */
  bandOf(node: string): string;
}

type Line =
  | (EventLine & { readonly id: string; readonly mark?: string })
  | { readonly type: 'node'; readonly id: string; readonly name: string }
  | { readonly type: 'state'; readonly node: string; readonly values: { readonly status: string } }
  | ({ readonly type: 'message' } & Readonly<Record<'transport' | 'name' | 'from' | 'to' | 'send' | 'receive', string>>);

export function readDiagram(lines: readonly object[]): Diagram {
  const all = lines as readonly Line[];
  const names = new Map(all.filter((line) => line.type === 'node').map(({ id, name }) => [id, name]));
  const events = new Map(all.filter((line) => line.type === 'event').map((event) => [event.id, event]));
  const declared = all.filter((line) => line.type === 'message').filter(({ transport }) => transport === 'annotation');
  const states = all.filter((line) => line.type === 'state');
  return {
    messages: declared.map(({ from, to, name, send, receive }) => ({
      from: names.get(from) ?? '',
      to: names.get(to) ?? '',
      name,
      send: events.get(send),
      receive: events.get(receive),
    })),
    marks: [...events.values()]
      .filter(({ mark }) => mark === 'nodeMark')
      .map((event) => ({ ...event, node: event.name.split(': ', 1)[0], name: event.name.slice(event.name.indexOf(': ') + 2) })),
    bandOf: (node) => states.flatMap((state) => (names.get(state.node) === node ? state.values.status : [])).join(', '),
  };
}

/** The sentences that a lab has printed, without their times. */
export function readNarration(lines: readonly object[]): readonly string[] {
  const output = (lines as readonly (EventLine & { readonly mark?: string })[]).filter(({ mark }) => mark === 'console');
  return output.flatMap(({ name }) => name.match(/(?<=\d ms {2}).*/g) ?? []);
}

export function requireSame(found: string, expected: string, property: string): void {
  require(found === expected, `${property} (expected "${expected}", found "${found}")`);
}

export const lostMessages = ({ messages }: Diagram): string =>
  messages.flatMap(({ from, to, name, receive }) => (receive ? [] : `${from} → ${to}: ${name}`)).join(', ');
