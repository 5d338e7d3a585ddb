// Leaves named cases of a table out of `npm test`.

/**
 * Returns the cases without those in `names`. Each name must belong to a case.
 * @param names - `byEffort([…], [])`, written in the test file, because the soak test looks for that import
 * @param nameOf - by default a case is its own name, or an array that starts with its name
 */
export function without<Case>(
  cases: readonly Case[],
  names: readonly string[],
  nameOf = (each: Case): string => String(Array.isArray(each) ? each[0] : each),
): readonly Case[] {
  const unknown = names.filter((name) => !cases.some((each) => nameOf(each) === name));
  if (unknown.length > 0) throw new Error(`expected names of cases, found: ${unknown.join(', ')}`);
  return cases.filter((each) => !names.includes(nameOf(each)));
}
