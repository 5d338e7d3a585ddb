// What the checks of the templates' traces have in common.

export interface EventLine {
  readonly type: 'event';
  readonly thread: string;
  readonly seq: number;
  readonly timeNs: number;
  readonly kind: string;
  readonly task: string | null;
  readonly name: string;
  readonly clock: Readonly<Record<string, number>>;
}

export function happensBefore(first: EventLine, second: EventLine): boolean {
  return (second.clock[first.thread] ?? 0) >= first.seq;
}

export function require(holds: boolean, property: string): asserts holds {
  if (!holds) throw new Error(`The trace does not show that ${property}.`);
}
