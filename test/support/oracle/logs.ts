// Prepares the run of a plan, and reads what its actors have logged.

import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Plan } from './plan.ts';

export interface LoggedStep {
  readonly kind: 'start' | 'spawn' | 'join' | 'send' | 'receive' | 'connect' | 'accept' | 'timer';
  /** By actor. */
  readonly clock: readonly number[];
  /** The readings before and after it, since the start of the run. `toNs` is infinite if the actor was ended in the step. */
  readonly fromNs: number;
  readonly toNs: number;
  /** Of a start. */
  readonly pid?: number;
  readonly threadId?: number;
  /** Of a join. */
  readonly actor?: number;
  /** Of a send, and of a receive. */
  readonly message?: number;
  readonly messages?: readonly number[];
}

export interface Log {
  readonly steps: readonly LoggedStep[];
  /** Whether the actor has reached the end of its script. */
  readonly isDone: boolean;
}

/** Returns the arguments of `run`. */
export function preparePlan(plan: Plan, folder: string): readonly string[] {
  writeFileSync(join(folder, 'plan.json'), JSON.stringify(plan));
  const options = ['--level', plan.level, '--write-mode', plan.writeMode, '--no-heap-snapshot'];
  return [...options, join(import.meta.dirname, 'actor.cjs'), folder];
}

/** `origin`: the reading at the start of the run. The log is empty if the actor has not started. */
export function readLog(folder: string, actor: number, origin = 0n): Log {
  const path = join(folder, `${actor}.log`);
  const texts = existsSync(path) ? readFileSync(path, 'utf8').split('\n').slice(0, -1) : [];
  const lines = texts.map((text) => JSON.parse(text, (key, value) => (key.endsWith('Ns') ? Number(BigInt(value) - origin) : value)));
  const steps = lines.flatMap((line, at) => (line.kind === undefined ? [] : [{ toNs: lines[at + 1]?.toNs ?? Infinity, ...line }]));
  // Node.js connects in a later tick.
  for (const [at, step] of steps.entries()) if (step.kind === 'connect') step.toNs = steps[at + 1]?.toNs ?? Infinity;
  return { steps, isDone: lines.some(({ isDone }) => isDone) };
}
