// Follows the states of nodes: receives the probes of transform/state/, reads their operands, and passes them to a policy.
//
// A field is the name of a variable or property, such as `role`. A holder is one object or variable that has the field. A policy decides
// which holders count, and which of their values may be recorded. A thread has one of two policies:
// - `chosenStates.ts` follows the fields that `--node-state` names. It finds one holder for each node, and records any scalar.
// - `spelledStates.ts` follows the states that a run finds by itself. It keeps several holders, and records only texts of the source.
//
// For example, `this.role = Role.Leader` gets two probes, and each policy adds facts of its own to their operands:
// 1. `stateConstant` passes `[2, "role", "Leader", [Role]]`, so `ConstantNames` learns the names of 2 and of the other members of `Role`.
// 2. `stateAssigned` passes `[2, "role", [this], "field"]`. The holder is `this`, its field has the value 2, and the state is `Leader`.
// 3. `Object.assign(this, { role: 0 })` gets no probe. The policy reads its holders again after the callback, and finds `Follower`.
//
// No reading runs code of the program. The follower does not read the clock either, because each reading advances a simulation.

import { factProbes } from '../../../model/source/factProbes.ts';
import { guarded } from '../../base/guard.ts';
import { getOwnPropertyDescriptor, hasOwn, isProxy } from '../../base/intrinsics.ts';
import { isObject } from '../../base/properties.ts';
import { evaluate, type Operand } from '../sharedState/operands.ts';
import type { LockProbe } from '../synchronization/lockProbe.ts';

/** `result` is the value of the probed expression. The value `field` says that the holder has it as a property. */
export type AssignedOperands<Facts extends readonly unknown[] = readonly unknown[]> = readonly [
  result: unknown,
  field: string,
  holder: Operand | 'result' | 'variable',
  value: Operand | 'result' | 'field',
  ...facts: Facts,
];
/** `group` is the object of which the constant is a member. */
export type ConstantOperands<Facts extends readonly unknown[] = readonly unknown[]> = readonly [
  value: unknown,
  field: string,
  name: string,
  group: Operand,
  ...facts: Facts,
];

/** A method returns `idle` if its site has nothing more to report. That probe then does nothing, because it may be in a hot loop. */
export interface StatePolicy {
  assign(site: number, operands: AssignedOperands): 'idle' | undefined;
  noteConstant(operands: ConstantOperands): 'idle' | undefined;
  noteFile?(operands: readonly unknown[]): void;
  shouldReadAgain(): boolean;
  readAgain(): void;
}

export interface StateFollower {
  /** The probe `l`, extended by the probes of states. */
  readonly probe: LockProbe;
  /** To be called after each callback. Finds the changes without a probe, such as those of `Object.assign` or of another file. */
  readonly readAgain: () => void;
}

const assignedCode = factProbes.indexOf('stateAssigned');
const fileCode = factProbes.indexOf('stateFile');
// Captured at startup, because the program may replace it.
const Bytes = Uint8Array;

export function followStates(other: LockProbe, policy: StatePolicy): StateFollower {
  let idleSites = new Bytes(0);

  function take(site: number, code: number, operands: readonly unknown[]): void {
    if (code === fileCode) return policy.noteFile?.(operands);
    const next =
      code === assignedCode ? policy.assign(site, operands as AssignedOperands) : policy.noteConstant(operands as ConstantOperands);
    if (next === 'idle') setIdle(site);
  }

  function setIdle(site: number): void {
    const old = idleSites;
    if (site >= old.length) {
      idleSites = new Bytes(2 * site + 1);
      for (let at = 0; at < old.length; at++) idleSites[at] = old[at]!;
    }
    idleSites[site] = 1;
  }

  const readAll = (): void => policy.readAgain();
  return {
    probe(site, code, operands) {
      if (code < assignedCode || code > fileCode) return other(site, code, operands);
      if (idleSites[site] !== 1) guarded('nodes', take, site, code, operands);
      return operands;
    },
    readAgain() {
      if (policy.shouldReadAgain()) guarded('nodes', readAll);
    },
  };
}

/** Returns undefined if the holder is no object, or if only code of the program could reach it. */
export function readHolder({ 0: result, 2: path }: AssignedOperands): object | 'variable' | undefined {
  if (path === 'variable') return path;
  const holder = path === 'result' ? result : evaluate(path);
  return isObject(holder) ? holder : undefined;
}

export function readValue({ 0: result, 1: field, 3: path }: AssignedOperands, holder: object | 'variable'): unknown {
  if (path === 'field') return readField(holder as object, field);
  return path === 'result' ? result : path[0];
}

export function hasField(holder: unknown, name: string): holder is object {
  return isObject(holder) && !isProxy(holder) && hasOwn(holder, name);
}

/** NaN if only code of the program could tell. */
export function readField(holder: object, name: string): unknown {
  const descriptor = isProxy(holder) ? undefined : getOwnPropertyDescriptor(holder, name);
  return descriptor !== undefined && hasOwn(descriptor, 'value') ? descriptor.value : Number.NaN;
}
