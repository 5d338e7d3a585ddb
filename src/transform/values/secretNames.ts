// Remembers which names are those of secrets, because the planner asks about the same few for each expression.

import { entryOf } from '../../model/entryOf.ts';
import { namesSecretValue } from '../../model/texts/secretNames.ts';

const maxNames = 10_000;
const answers = new Map<string, boolean>();

export function isSecretName(name: string): boolean {
  if (answers.size >= maxNames) answers.clear();
  return entryOf(answers, name, () => namesSecretValue(name));
}
