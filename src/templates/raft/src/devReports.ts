// What a server of dev/cluster.ts tells its parent process. Other servers run none of this.

import { hash } from 'node:crypto';
import type { Entry } from './core/messages.ts';
import { type StateMachine, wrapMachine } from './stateMachine.ts';

/** The state of a machine after the entry at `index`. */
export interface StateReport {
  readonly kind: 'stateHash';
  readonly index: number;
  /** The entry, in words for an error. */
  readonly entry: string;
  readonly hash: string;
}

export type Report =
  StateReport | { readonly kind: 'elected'; readonly term: number } | { readonly kind: 'badMachine'; readonly message: string };

const maxCommandLength = 100;

export function sendReport(report: Report): void {
  // Sending fails only if the parent has disconnected, which ends this process anyway.
  process.send?.(report, () => {});
}

/** Call it right after the machine has executed the entry. */
export function describeState(machine: StateMachine, entry: Entry): Report {
  const { index } = entry;
  try {
    const json = JSON.stringify(wrapMachine(machine).snapshot(), refuseCollections);
    const sorted = JSON.stringify(JSON.parse(json, sortKeys));
    return { kind: 'stateHash', index, entry: describeEntry(entry), hash: hash('sha256', sorted) };
  } catch (error) {
    return { kind: 'badMachine', message: `The snapshot after entry ${index} has failed: ${error}` };
  }
}

/** JSON makes `{}` of them, so all states would look equal. */
function refuseCollections(_key: string, value: unknown): unknown {
  if (value instanceof Map || value instanceof Set)
    throw new TypeError('JSON loses the content of a Map or a Set. Convert it to an array.');
  return value;
}

/** A correct `restore` can change the order of an object's keys. */
function sortKeys(_key: string, value: unknown): unknown {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return value;
  return Object.fromEntries(Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1)));
}

/** Whether the entry is a command for the machine. Other entries open a session, start a term or change the members. */
export function isCommand(entry: Entry): entry is Entry & { readonly kind: 'command' } {
  return entry.kind === 'command' && !('openSession' in JSON.parse(entry.command));
}

function describeEntry(entry: Entry): string {
  if (!isCommand(entry)) return 'which does not call apply';
  const json = JSON.stringify(JSON.parse(entry.command).input) ?? 'undefined';
  return `the command ${json.slice(0, maxCommandLength)}${json.length > maxCommandLength ? '…' : ''}`;
}
