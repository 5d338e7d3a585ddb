// What Raft replicates: a machine that reaches the same state and results on every server, given the same commands.

/** Commands, queries, results and snapshots must survive JSON. All methods are synchronous. */
export interface StateMachine<Command = unknown, Result = unknown, Snapshot = unknown> {
  /** Executes a committed command. After a restart, it is called again for the commands since the last snapshot. */
  apply(command: Command): Result;
  /** Answers without an entry in the log, so it must change nothing. */
  read?(query: unknown): unknown;
  /** Returns the whole state. */
  snapshot(): Snapshot;
  /** Replaces the whole state. */
  restore(snapshot: Snapshot): void;
}

/** A command or a query on its way to a machine. */
export interface MachineInput {
  readonly input: unknown;
}

/** The result is JSON already, because a session remembers it while the machine may change the object. */
export type MachineOutput = { readonly kind: 'returned'; readonly json: string } | { readonly kind: 'threw'; readonly message: string };

/** Puts the values of a machine into fields of their own, where none is mistaken for a session or a failure. */
export function wrapMachine(machine: StateMachine) {
  return {
    apply: ({ input }: MachineInput) => outputOf(() => machine.apply(input)),
    read: ({ input }: MachineInput) => outputOf(() => machine.read!(input)),
    snapshot: () => ({ state: machine.snapshot() }),
    restore: ({ state }: { readonly state: unknown }) => machine.restore(state),
  };
}

/** A command stays in the log. Uncaught, its error would end every server, and again after each restart. */
function outputOf(call: () => unknown): MachineOutput {
  try {
    return { kind: 'returned', json: JSON.stringify({ result: call() }) };
  } catch (error) {
    return { kind: 'threw', message: String(error) };
  }
}
