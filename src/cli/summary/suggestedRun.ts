// The command that repeats a run with the nodes that `--instances auto` has found, or with `auto` if a thread has several peers.

import { presumedPortsOf } from '../../analysis/nodes/presumedPorts.ts';
import type { Ranking } from '../../host/survey/chooseNodes.ts';
import { isRoleName } from '../../model/source/factProbes.ts';
import { maskCommand } from '../../model/texts/secrets.ts';
import { autoInstances, isAuto, type NodeChoice } from '../../model/trace/survey.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { optionsOf } from '../findNodes.ts';
import { commandOf } from './nextStep.ts';

export interface SuggestedRun extends NodeChoice {
  /** The public fields that have changed in the nodes, the role first. Empty if the run has had states. */
  readonly state: readonly string[];
  readonly runnersUp: readonly NodeChoice[];
  readonly command: string;
}

/** More values would not fit beside the line of a node. */
const maxStates = 3;
const search: NodeChoice = { instances: [autoInstances], include: [] };

/** `given`: the arguments after `run`. The last `programWords` are the program's. Secrets are masked, because reports get into logs. */
export function suggestRun(
  trace: Trace,
  found: Ranking | undefined,
  given: readonly string[],
  programWords: number,
): SuggestedRun | undefined {
  const { changedFields = [], stateFields, gaps } = trace.header;
  const { chosen, runnersUp } = found ?? { chosen: presumedPortsOf(trace).ports.size > 0 ? search : undefined, runnersUp: [] };
  const isUnmatched = (name: string): boolean => gaps.some((gap) => gap.startsWith(`--instances ${name} matched nothing`));
  if (chosen === undefined || chosen.instances.some(isUnmatched)) return undefined;
  const byRole = changedFields.filter((name) => !name.startsWith('_')).toSorted((a, b) => Number(isRoleName(b)) - Number(isRoleName(a)));
  const state = stateFields === undefined ? byRole.slice(0, maxStates) : [];
  const own = given.slice(0, given.length - programWords);
  const kept = own.filter((word, at) => word.split('=')[0] !== '--instances' && own[at - 1] !== '--instances');
  const added = [...optionsOf(chosen), ...(state.length === 0 ? [] : ['--node-state', state.join()])];
  const words = ['run', ...added, ...maskCommand([...kept, ...given.slice(own.length)])];
  return { ...chosen, state, runnersUp, command: commandOf(words) };
}

/** Says what the command is for, with which the report ends. */
export function describeSuggestion({ instances, state }: SuggestedRun): string {
  if (isAuto(instances))
    return 'Several peers share a thread, so their senders are only presumed. To record them, in two runs of the program:';
  return `Each ${instances.join(' and each ')} is a node. To record them in one run${state.length === 0 ? '' : ', with their states'}:`;
}
