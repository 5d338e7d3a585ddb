// Rewrites the clauses that the parser lacks to equivalents that it knows. A shape has no literals, so no text can be mistaken for one.

const rewrites: readonly (readonly [RegExp, string])[] = [
  [/`/g, '"'],
  [/\bLIMIT \$\d+ ?, ?(\$\d+)/gi, 'LIMIT $1'],
  [/\b(?:INTERVAL|DATE|TIMESTAMP) (\$\d+)(?: (?:SECOND|MINUTE|HOUR|DAY|WEEK|MONTH|YEAR)\b)?/gi, '$1'],
  [/\b(FOR (?:NO KEY )?(?:UPDATE|SHARE)) OF [\w".]+(?:, ?[\w".]+)*/gi, '$1'],
  [/\bLOCK IN SHARE MODE\b/gi, 'FOR SHARE'],
  [/\bIS NOT DISTINCT FROM\b|<=>|==/gi, '='],
  [/\bIS DISTINCT FROM\b/gi, '<>'],
  [/^(?:INSERT (?:OR \w+|IGNORE)|REPLACE) INTO\b/i, 'INSERT INTO'],
  [/\bON DUPLICATE KEY UPDATE\b/i, 'ON CONFLICT DO UPDATE SET'],
  [/(?<=[=+-] ?)VALUES ?\(([\w"]+)\)/gi, 'excluded.$1'],
  [/^((?:UPDATE|DELETE)\b.*) LIMIT \$\d+;?$/i, '$1'],
];

export function toParsedDialect(shape: string): string {
  return rewrites.reduce((text, [pattern, replacement]) => text.replace(pattern, replacement), shape.replace(/\s+/g, ' ').trim());
}
