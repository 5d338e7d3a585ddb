// The triggers of the flight recorder: the events that save the kept records as a trace, and the files through which threads report them.

interface TriggerTraits {
  /** How `--save-on` names it: `plain`, with a `duration`, or `never`. */
  readonly option: 'plain' | 'duration' | 'never';
  /** After it has saved a trace, it is ignored for this time. */
  readonly cooldownMs: number;
}

const rows = {
  /** The program ended with an exit code other than 0, or by a signal. */
  exit: { option: 'plain', cooldownMs: 0 },
  /** An uncaught error or unhandled rejection, also if the program continues. */
  error: { option: 'plain', cooldownMs: 60_000 },
  'slow-request': { option: 'duration', cooldownMs: 60_000 },
  stall: { option: 'duration', cooldownMs: 60_000 },
  /** {@link recorderSignal} */
  signal: { option: 'plain', cooldownMs: 5000 },
  /** `trace-concurrency save` */
  command: { option: 'never', cooldownMs: 0 },
} as const;

export type TriggerKind = keyof typeof rows;
export const triggerTraits: Readonly<Record<TriggerKind, TriggerTraits>> = rows;
export const triggerKinds: readonly TriggerKind[] = Object.keys(rows) as TriggerKind[];

/** The enabled triggers, each with the duration in nanoseconds that an event must exceed; 0 if it has no duration. */
export type SaveTriggers = Readonly<Partial<Record<TriggerKind, number>>>;

/** Processes ignore this signal unless they handle it, so it can't harm a program that gets it. Terminals don't send it. */
export const recorderSignal = 'SIGURG';

/** The event that saved a trace. */
export interface Trigger {
  readonly kind: TriggerKind;
  /** For an event with a duration: its end. */
  readonly atNs: number;
  /** 0 if it has none. */
  readonly durationNs: number;
  /** The route of the request, or the error; otherwise empty. */
  readonly detail: string;
  /** Set for a request that has no response yet. */
  readonly isOpen?: true;
}

/** A thread creates this file in the run's folder, with the {@link Trigger} as JSON, unless it exists. */
export function triggerFileName(kind: TriggerKind): string {
  return `${kind}.trigger`;
}
