// What Raft replicates: a machine that reaches the same state and results on every server, given the same commands.

import { isAsyncFunction } from 'node:util/types';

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

type Method = keyof StateMachine;
type ResultOf<Call> = Call extends (...args: never) => infer Result ? Result : never;
/** `any` and `unknown` pass, and are checked when the method returns. */
type PromisesIn<Result> = unknown extends Result ? never : Extract<Result, PromiseLike<unknown>>;

/** Makes a type error of each method that returns a promise. */
export type Synchronous<Machine> = Machine & {
  [Name in Method & keyof Machine as [PromisesIn<ResultOf<Machine[Name]>>] extends [never] ? never : `${Name} must be synchronous`]: never;
};

const methods: readonly Method[] = ['apply', 'read', 'snapshot', 'restore'];

const mustBeSynchronous = (method: Method): string =>
  `The machine's ${method} must be synchronous, but it returns a promise. Await in the client, and put the result into the command.`;

/** Returns the text of an error if a method is declared `async`. */
export function checkMachine(machine: StateMachine): string | undefined {
  const method = methods.find((name) => isAsyncFunction(machine[name]));
  return method && mustBeSynchronous(method);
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
    apply: ({ input }: MachineInput) => outputOf(() => refusePromise('apply', machine.apply(input))),
    read: ({ input }: MachineInput) => outputOf(() => refusePromise('read', machine.read!(input))),
    snapshot: () => ({ state: refusePromise('snapshot', machine.snapshot()) }),
    restore: ({ state }: { readonly state: unknown }) => refusePromise('restore', machine.restore(state)),
  };
}

/** A method can return a promise without being declared `async`. */
function refusePromise(method: Method, result: unknown): unknown {
  if (typeof (result as PromiseLike<unknown> | undefined)?.then !== 'function') return result;
  // An unhandled rejection would end the server.
  Promise.resolve(result).catch(() => {});
  throw new TypeError(mustBeSynchronous(method));
}

/** A command stays in the log. Uncaught, its error would end every server, and again after each restart. */
function outputOf(call: () => unknown): MachineOutput {
  try {
    return { kind: 'returned', json: JSON.stringify({ result: call() }) };
  } catch (error) {
    return { kind: 'threw', message: String(error) };
  }
}
