// Parses the value of `--save-on`, such as `error,slow-request=500ms`.

import { parseDuration } from '../../model/texts/quantities.ts';
import { type SaveTriggers, type TriggerKind, triggerKinds, triggerTraits } from '../../model/contract/triggers.ts';
import { UsageError } from './usageError.ts';

const kinds = triggerKinds.filter((kind) => triggerTraits[kind].option !== 'never');

/** @throws UsageError */
export function parseSaveOn(text: string): SaveTriggers {
  return Object.fromEntries(text.split(',').map(parseTrigger));
}

function parseTrigger(text: string): [TriggerKind, number] {
  const [, name, value] = /^([^=]*)(?:=(.*))?$/s.exec(text.trim())!;
  const kind = kinds.find((known) => known === name);
  if (kind === undefined) throw unexpected(`one of ${kinds.map(exampleOf).join(', ')}`, text);
  const plain = value === undefined ? 0 : null;
  const thresholdNs = triggerTraits[kind].option === 'duration' ? parseDuration(value ?? '') : plain;
  if (thresholdNs === null) throw unexpected(exampleOf(kind), text);
  return [kind, thresholdNs];
}

function exampleOf(kind: TriggerKind): string {
  return triggerTraits[kind].option === 'duration' ? `${kind}=DURATION` : kind;
}

function unexpected(expected: string, found: string): UsageError {
  return new UsageError(`--save-on: expected ${expected}, found ${JSON.stringify(found)}`);
}
