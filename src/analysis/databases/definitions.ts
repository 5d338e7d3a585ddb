// Tells from the recorded definition of a table whether the server can refuse a value of a column.
//
//     CREATE TABLE a (id int, n int)                     no constraint limits n
//     CREATE TABLE b (id int, n int CHECK (n >= $1))     one does
//     a table that was created before the run            unknown

import { entryOf } from '../../model/entryOf.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { commandsOf, hasFailed } from '../attribution/commandFacts.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import { identifyTable, type RowAccess } from './rowAccesses.ts';

const definesAnything = /(?:^|; ?)(?:CREATE|ALTER) /i;
const definition = /^(?:create (?:\w+ ){0,2}|alter )table (?:if (?:not )?exists )?(?:only )?(?:[\w$]+\.)?([\w$]+)(.*)/;
const borrowsConstraints = /^ ?\(? ?like |\b(?:inherits?|partition of)\b/;
/** Any other type can be a domain with a constraint. */
const plainNumber = /^(?:(?:tiny|small|medium|big)?int(?:eger|\d)?|numeric|decimal|number|real|double|float\d?|money)\b(?!.*\bunsigned\b)/;

/** By table: the rest of each `CREATE TABLE` and `ALTER TABLE`, in lower case and without quotes. */
const definitionsOf = oncePerTrace((trace): ReadonlyMap<string, ReadonlySet<string>> => {
  const definitions = new Map<string, Set<string>>();
  for (const command of commandsOf(trace)) {
    const shape = command.content?.shape ?? '';
    if (!definesAnything.test(shape) || hasFailed(trace, command)) continue;
    for (const statement of shape.toLowerCase().replaceAll(/["`]/g, '').split(/ ?; ?/)) {
      const [, table, rest] = definition.exec(statement) ?? [];
      if (table !== undefined) entryOf(definitions, identifyTable(trace, command, table), () => new Set<string>()).add(rest);
    }
  }
  return definitions;
});

/** Whether a constraint limits a number. */
export type Constraint = 'present' | 'absent' | 'unknown';

const answersOf = oncePerTrace(() => new Map<string, Constraint>());

export function constraintOn(trace: Trace, { table, command }: RowAccess, column: string): Constraint {
  if (command.service === 'Redis' || command.service === 'MongoDB') return 'absent';
  return entryOf(answersOf(trace), `${table} ${column}`, () => findConstraint([...(definitionsOf(trace).get(table) ?? [])], column));
}

function findConstraint(texts: readonly string[], column: string): Constraint {
  const parts = texts.flatMap(partsOf);
  const types = parts.flatMap((part) => (part.startsWith(`${column} `) ? part.slice(column.length + 1) : []));
  const isChecked = parts.some((part) => /\bcheck\b/.test(part) && part.split(/[^\w$]+/).includes(column));
  if (isChecked) return 'present';
  if (texts.some((text) => borrowsConstraints.test(text))) return 'unknown';
  return types.length > 0 && types.every((type) => plainNumber.test(type)) ? 'absent' : 'unknown';
}

/** The columns and the constraints, each without a leading `ADD COLUMN`. */
function partsOf(text: string): readonly string[] {
  const list = text.trim().replace(/^\(/, '');
  const parts = [''];
  let depth = 0;
  for (const character of list) {
    if (character === '(') depth++;
    if (character === ')') depth--;
    if (character === ',' && depth === 0) parts.push('');
    else parts[parts.length - 1] += character;
  }
  return parts.map((part) => part.trim().replace(/^(?:add|modify) (?:column )?(?:if not exists )?/, ''));
}
