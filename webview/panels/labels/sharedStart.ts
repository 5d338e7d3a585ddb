// Finds the start that a name shares with similar names nearby. A name without room loses that part first.
//
//   GET /api/customers/2/orders   →   GET /api/cu…2/orders
//   GET /api/customers/5/orders   →   GET /api/cu…5/orders

/** Leaving out fewer letters gains no room. */
const minSharedLetters = 8;
/** What the default label column can show after a shortened start. */
const maxKeptLetters = 22;

/** The number of letters before the word that tells `name` from the others; 0 if its start already does. */
export function sharedStartOf(name: string, others: readonly string[]): number {
  const stem = withoutOrdinal(name);
  const lengths = others
    .map(withoutOrdinal)
    .filter((other) => other !== stem)
    .map((other) => startOfWord(stem, firstDifference(stem, other)))
    .filter((length) => length >= minSharedLetters);
  // The earliest difference keeps the later ones in sight too.
  const fitting = lengths.filter((length) => stem.length - length <= maxKeptLetters);
  return fitting.length > 0 ? Math.min(...fitting) : Math.max(0, ...lengths);
}

/** A label always shows it. */
function withoutOrdinal(name: string): string {
  return name.replace(/ #\d+$/, '');
}

/** The last letter if `name` is the start of `other`. */
function firstDifference(name: string, other: string): number {
  let at = 0;
  while (at < name.length - 1 && name[at] === other[at]) at++;
  return at;
}

function startOfWord(name: string, at: number): number {
  const words = name.slice(0, at + 1).matchAll(/\p{Lu}+[\p{Ll}\d]*|[\p{L}\d]+?(?![\p{Ll}\p{Lo}\d])/gu);
  return [...words].at(-1)?.index ?? 0;
}
