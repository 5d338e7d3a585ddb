// Turns the assignments that `--node-state` follows into the states of the thread and its instances: see transform/state/.

import { factProbes, type StateClaim } from '../../../model/source/factProbes.ts';
import { guarded } from '../../base/guard.ts';
import { createObject, isProxy } from '../../base/intrinsics.ts';
import { classNameOf, isObject } from '../../base/properties.ts';
import type { CallStack } from '../instances/callStack.ts';
import type { Frame } from '../instances/frame.ts';
import { evaluate, type Operand } from '../sharedState/operands.ts';
import type { LockProbe } from '../synchronization/lockProbe.ts';
import { hasField, readField } from './followedField.ts';
import { InstanceStates, type StateSink } from './instanceStates.ts';
import { StateFollower } from './stateFollower.ts';
import { StateValues } from './stateValues.ts';

/** See `Assignment`. `result` is that of the probed expression, and `position` counts the fields of `--node-state`. */
type StateOperands = readonly [
  result: unknown,
  position: number,
  holder: Operand | 'result' | 'variable',
  value: Operand | 'result' | 'field',
  claim: StateClaim,
  owner: string,
  maker: string,
  root: unknown,
  scope: Frame | 'this' | null,
  templates?: readonly string[],
];
type ConstantOperands = readonly [value: unknown, position: number, name: string, group: Operand, isNamedAsEnum: boolean];

export interface FollowedState {
  /** The probe `l`, extended by `stateAssigned` and `stateConstant`. */
  readonly probe: LockProbe;
  /** To be called after each callback. */
  readAgain(): void;
}

/** `stack`: only with `--instances`. */
export function followState(other: LockProbe, options: readonly string[], sink: StateSink, stack?: CallStack): FollowedState {
  const fields = options.map((option) => new StateValues(option));
  const noted: Record<string, true> = createObject(null);
  const note = (text: string): void => {
    if (!noted[text]) sink.note(text);
    noted[text] = true;
  };
  const thread = new StateFollower(fields, { change: (change) => sink.change(change, ''), note });
  const instances = stack && new InstanceStates(stack, fields, { ...sink, note });

  function assign(site: number, operands: StateOperands): void {
    const { 0: result, 1: position, 2: holderPath, 3: valuePath, 4: claim, 7: root, 8: scope } = operands;
    const object = holderPath === 'variable' ? undefined : holderPath === 'result' ? result : evaluate(holderPath);
    if (holderPath !== 'variable' && !isObject(object)) return;
    if ((claim === 'made' || claim === 'madeLocally') && !hasField(object, fields[position]!.field)) return;
    const isProperty = valuePath === 'field';
    const value = isProperty ? readField(object as object, fields[position]!.field) : valuePath === 'result' ? result : valuePath[0];
    const isAlias = claim === 'alias' || claim === 'onlyAlias';
    const [owner, declarer] = isAlias ? ['', ''] : [operands[5], operands[6]];
    const maker = (scope === 'this' && declarer) || ownClassOf(root) || declarer;
    const assignment = {
      site,
      position,
      claim,
      holder: isObject(object) ? object : 'variable',
      root,
      isProperty,
      value,
      owner,
      maker,
      templates: operands.length > 9 ? operands[9] : undefined,
    } as const;
    if (!instances?.assign(assignment, scope)) thread.assign(assignment);
  }

  function noteConstant({ 0: value, 1: position, 2: name, 3: group, 4: isNamedAsEnum }: ConstantOperands): void {
    fields[position]!.noteConstant(value, name, evaluate(group), isNamedAsEnum);
  }

  function readAgain(): void {
    thread.readAgain();
    instances?.readAgain();
  }

  return {
    readAgain: () => guarded('nodes', readAgain),
    probe(site, code, operands) {
      if (factProbes[code] === 'stateAssigned') guarded('nodes', assign, site, operands as unknown as StateOperands);
      else if (factProbes[code] === 'stateConstant') guarded('nodes', noteConstant, operands as unknown as ConstantOperands);
      else return other(site, code, operands);
      return operands;
    },
  };
}

function ownClassOf(value: unknown): string {
  const name = isObject(value) && !isProxy(value) ? classNameOf(value) : '';
  return name === 'Object' ? '' : name;
}
