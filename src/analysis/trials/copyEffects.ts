// Lists the effects of a copy besides its changes of rows, and finds those that both concurrent copies have had, but not the repetition.

import type { Observation } from '../../model/facts/observations.ts';
import { describeOutsideEffect, outsideEffectKinds } from '../../model/schedule/outsideEffects.ts';
import { type TextValue, translatableText } from '../../model/texts/translatableText.ts';
import type { SpanIndex } from '../../model/trace/indexes.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { type Lines, linesOfFact } from '../attempts/effectLines.ts';
import { effectsOf } from '../attempts/effects.ts';
import { accessesByCommand, isWrite } from '../databases/rowAccesses.ts';

export interface CopyEffect {
  /** Effects are compared by their number in each group, because their ports and files can differ between copies. */
  readonly group: string;
  readonly name: TextValue;
  readonly lines: Lines;
}

export const httpGroup = 'called';

/** `steps` and `requests`: those of one copy. */
export function listCopyEffects(
  trace: Trace,
  steps: readonly Observation<'trialStep'>[],
  requests: readonly SpanIndex[],
): readonly CopyEffect[] {
  const ofSteps = steps.flatMap((fact) => {
    const name = nameOfEffect(fact);
    return name === undefined ? [] : [{ group: fact.step, name, lines: linesOfFact(trace, fact) }];
  });
  const actions = requests.flatMap((request) => effectsOf(trace, request));
  const withoutRows = actions.filter(({ command }) => command !== undefined && !accessesByCommand(trace).get(command)?.some(isWrite));
  return [...ofSteps, ...withoutRows.map(({ shape, name, lines }) => ({ group: shape, name, lines }))];
}

function nameOfEffect({ step, route }: Observation<'trialStep'>): TextValue | undefined {
  if (step === httpGroup) return translatableText('a call of HTTP');
  const kind = outsideEffectKinds.find((each) => each === step);
  return kind && describeOutsideEffect({ kind, target: route });
}

type Copies = Readonly<Record<'first' | 'second' | 'repetition', { readonly effects: readonly CopyEffect[] }>>;

export function findDoubledEffects({ first, second, repetition }: Copies): readonly CopyEffect[] {
  const countIn = ({ effects }: Copies['first'], group: string): number => effects.filter((each) => each.group === group).length;
  const groups = [...Map.groupBy(first.effects, ({ group }) => group)];
  return groups.flatMap(([group, own]) => (Math.min(own.length, countIn(second, group)) > countIn(repetition, group) ? own : []));
}
