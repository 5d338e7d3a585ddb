// Real actions: what a repeated run does outside of its copy, and what therefore needs the user's consent.
//
// The guard refuses other hosts and programs that it can't watch while they are not allowed, so such a run is repeated after the answer.
// A write to a file or to a server on this machine is seen only when it happens, so it holds back the next run.

import type { OutsideServer } from './servers.ts';

/** What the threads of a guarded run may use, apart from Node.js and this machine. */
export interface GuardContract {
  /** Names or addresses. */
  readonly hosts: readonly string[];
  /** The names of executables, of the packages of addons, and of unknown APIs of Node.js. */
  readonly programs: readonly string[];
}

/** All threads append to this file in the folder of the logs. Each line is a {@link Refusal} as JSON. */
export const refusalsFileName = 'refused.jsonl';

export interface RefusedConnection {
  readonly host: string;
  /** Null if the name was not even looked up. */
  readonly port: number | null;
}

/** An addon counts as a program if it can create sockets, because these don't pass through the guard. So does an unknown API of Node.js. */
interface RefusedProgram {
  readonly kind: 'program' | 'addon' | 'api';
  readonly name: string;
}

/** `isOfTool`: the thread had not run user code, as when npm checks for an update. */
export type Refusal = ({ readonly kind: 'host'; readonly isOfTool: boolean } & RefusedConnection) | RefusedProgram;

/** `name` is the value of `--allow` that consents to it. */
export type RealAction =
  | RefusedProgram
  | { readonly kind: 'host' | 'file' | 'folder'; readonly name: string }
  | { readonly kind: 'server'; readonly name: string; readonly server: OutsideServer };

/** A program was not run again, because the user has not allowed these actions. */
export class ConsentError extends Error {
  readonly actions: readonly RealAction[];

  constructor(actions: readonly RealAction[]) {
    super(`no consent for ${actions.map(({ name }) => name).join(', ')}`);
    this.name = 'ConsentError';
    this.actions = actions;
  }
}
