// Describes the hooks and suites that failed outside of any test.

import type { Observation } from '../../../model/facts/observations.ts';
import { type TranslatableText, translatableText } from '../../../model/texts/translatableText.ts';
import { sourceLocation } from '../../../model/trace/sourceLocation.ts';
import type { Trace } from '../../../model/trace/trace.ts';
import { findingId } from '../../findings/finding.ts';
import type { Found } from '../../findings/rule.ts';
import { observationsOf } from '../../observations.ts';

export function findFailedSuites(trace: Trace): readonly Found[] {
  const idOf = ({ source, name }: Observation<'suiteFailed'>): string => findingId('suite', sourceLocation(trace, source), name);
  return Array.from(Map.groupBy(observationsOf(trace, 'suiteFailed'), idOf), ([id, alike]) => ({
    id,
    severity: 'error',
    name: alike[0].name,
    location: sourceLocation(trace, alike[0].source),
    count: alike.length,
    evidence: alike.map(({ task }) => ({ kind: 'task', index: task })),
    message: messageOf(alike[0]),
    related: [],
  }));
}

function messageOf({ name, isHook, error }: Observation<'suiteFailed'>): TranslatableText {
  if (error === '') return isHook ? translatableText('Hook "{0}" failed.', name) : translatableText('Suite "{0}" failed.', name);
  return isHook ? translatableText('Hook "{0}" failed: {1}', name, error) : translatableText('Suite "{0}" failed: {1}', name, error);
}
