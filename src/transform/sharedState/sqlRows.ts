// Recognizes the SQL statements that insert a row, or read or overwrite it by its key, as in `query('SELECT … WHERE id = ?', [id])`.

import { is, type Node, type NodeOf } from '../syntax.ts';

interface RowAccess {
  readonly table: string;
  /** `select`, `update` or `insert`. */
  readonly operator: string;
  readonly keys: readonly Node[];
  /** Of an update: the first column that it sets. */
  readonly column?: string | undefined;
  readonly value: Node | undefined;
}

/** Further conditions and `FOR UPDATE` can protect the row, so they don't match. */
const statement =
  /^(?:select .+ from (?<read>\w+)|update (?<written>\w+) set (?<column>\w+) ?= ?(?:\?|\$(?<value>\d))(?:,.*)?) where \w+ ?= ?(?:\?|\$(?<key>\d))(?: limit 1)?;?$/i;
const insertion = /^insert into (\w+) ?\([^()]*\) values ?\([^()]*\)(?: returning .*|;)?$/i;
const maxLength = 500;

export function sqlRowOf({ arguments: args }: NodeOf<'CallExpression'>): RowAccess | undefined {
  const text = args.length > 1 ? textOf(args[0]).trim().replace(/\s+/g, ' ') : '';
  if (text === '' || text.length > maxLength) return undefined;
  const table = insertion.exec(text)?.[1];
  if (table !== undefined) return { table, operator: 'insert', keys: [], value: undefined };
  const parts = statement.exec(text)?.groups;
  if (parts === undefined) return undefined;
  const values = is(args[1], 'ArrayExpression') ? args[1].elements : args.slice(1);
  const key = values[Number(parts.key ?? text.split('?').length - 1) - 1];
  const value = values[Number(parts.value ?? 1) - 1] ?? undefined;
  return key
    ? { table: (parts.read ?? parts.written)!, operator: parts.read ? 'select' : 'update', keys: [key], column: parts.column, value }
    : undefined;
}

function textOf(node: Node | undefined): string {
  if (is(node, 'StringLiteral')) return node.value;
  return is(node, 'TemplateLiteral') && node.expressions.length === 0 ? node.quasis[0]!.value.cooked : '';
}
