// Splits identifiers into words, for guesses about what a function does.

/** `db find user` for `db.findUser` or `#db.find_user`. */
export function wordsOf(name: string): string {
  return (name.match(/[A-Z]?[a-z]+|[A-Z]+/g) ?? []).join(' ').toLowerCase();
}
