// The policy of `stateFollower.ts` for `--node-state`: passes each assignment to the fields of the thread, or to those of an instance.

import type { StateClaim } from '../../../model/source/factProbes.ts';
import { createObject, isProxy } from '../../base/intrinsics.ts';
import { classNameOf, isObject } from '../../base/properties.ts';
import type { CallStack } from '../instances/callStack.ts';
import type { Frame } from '../instances/frame.ts';
import { evaluate } from '../sharedState/operands.ts';
import { ChosenValues } from './chosenValues.ts';
import { InstanceStates, type StateSink } from './instanceStates.ts';
import { NodeFields } from './nodeFields.ts';
import { type AssignedOperands, type ConstantOperands, hasField, readHolder, readValue, type StatePolicy } from './stateFollower.ts';

/** See `Assignment`. `position` counts the fields of `--node-state`. */
type AssignedFacts = [
  position: number,
  claim: StateClaim,
  owner: string,
  maker: string,
  root: unknown,
  scope: Frame | 'this' | null,
  templates?: readonly string[],
];
type ConstantFacts = [position: number, isNamedAsEnum: boolean];

/** `stack`: only with `--instances`. */
export function createChosenStates(options: readonly string[], sink: StateSink, stack?: CallStack): StatePolicy {
  const fields = options.map((option) => new ChosenValues(option));
  const noted: Record<string, true> = createObject(null);
  const note = (text: string): void => {
    if (!noted[text]) sink.note(text);
    noted[text] = true;
  };
  const thread = new NodeFields(fields, { change: (change) => sink.change(change, ''), note });
  const instances = stack && new InstanceStates(stack, fields, { ...sink, note });

  return {
    assign(site, operands: AssignedOperands<AssignedFacts>): undefined {
      const { 1: field, 3: valuePath, 4: position, 5: claim, 8: root, 9: scope } = operands;
      const holder = readHolder(operands);
      if (holder === undefined || ((claim === 'made' || claim === 'madeLocally') && !hasField(holder, field))) return;
      const value = readValue(operands, holder);
      const isAlias = claim === 'alias' || claim === 'onlyAlias';
      const owner = isAlias ? '' : operands[6];
      const declarer = isAlias ? '' : operands[7];
      const maker = (scope === 'this' && declarer) || ownClassOf(root) || declarer;
      const templates = operands.length > 10 ? operands[10] : undefined;
      const assignment = { site, position, claim, holder, root, isProperty: valuePath === 'field', value, owner, maker, templates };
      if (!instances?.assign(assignment, scope)) thread.assign(assignment);
    },
    noteConstant({ 0: value, 2: name, 3: group, 4: position, 5: isNamedAsEnum }: ConstantOperands<ConstantFacts>): undefined {
      fields[position]!.noteConstant(value, name, evaluate(group), isNamedAsEnum);
    },
    shouldReadAgain: () => true,
    readAgain() {
      thread.readAgain();
      instances?.readAgain();
    },
  };
}

function ownClassOf(value: unknown): string {
  const name = isObject(value) && !isProxy(value) ? classNameOf(value) : '';
  return name === 'Object' ? '' : name;
}
