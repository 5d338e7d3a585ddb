// Divides the failures of one line into those that are equal but for ids and numbers.

export interface Alike<Item> {
  /** The same in every run. */
  readonly key: string;
  readonly items: readonly Item[];
  /** Set for the last group of a line that has too many kinds. It has all the rarer ones. */
  readonly isRest: boolean;
}

/** A message can contain a name, so that each request has another one. */
const maxGroups = 5;

/** `order # not found` for `order 17 not found`, and for `order 9f8e-abcd not found`. */
export function withoutIds(text: string): string {
  return text.replaceAll(/[\w*-]+/g, (word) => (/[\d*]/.test(word) ? '#' : word));
}

/** The most frequent first. */
export function groupAlike<Item>(items: readonly Item[], keyOf: (item: Item) => string): readonly Alike<Item>[] {
  const groups = Array.from(Map.groupBy(items, keyOf), ([key, alike]) => ({ key, items: alike, isRest: false }));
  groups.sort((a, b) => b.items.length - a.items.length);
  if (groups.length <= maxGroups) return groups;
  const rest = groups.splice(maxGroups - 1).flatMap((group) => group.items);
  return [...groups, { key: 'others', items: rest, isRest: true }];
}
