// Reads the groups of nodes that a partition annotation names.

import { attempt } from '../attempt.ts';
import { parseCleanJson } from '../texts/cleanText.ts';

const listOf = (value: unknown): readonly unknown[] => (Array.isArray(value) ? value : []);

/** `json`: the text of the annotation. Empty if it is malformed. */
export function partitionGroups(json: string): readonly (readonly string[])[] {
  return attempt(() => listOf(parseCleanJson(json)).map((group) => listOf(group).map(String))) ?? [];
}
