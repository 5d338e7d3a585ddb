// Reads the condition of a SQL statement as terms about one of its tables.
//
//     FROM users u JOIN likes l ON l.fan = u.id WHERE u.id = $1 AND l.at > $2
//
//     users     id is one of $1, and a join
//     likes     fan is one of $1, because it equals u.id, and a lower bound of at

import type { Expr, ExprBinary } from 'pgsql-ast-parser';
import { columnsIn, nameOf, nodesIn, readValue } from './sqlTree.ts';
import { createOpaqueTerm, type Statement, type Term } from './statement.ts';

/** `table`: its name within a statement that joins others. */
export function readCondition(where: Expr | null | undefined, table?: string): Pick<Statement, 'condition' | 'tested' | 'isConditional'> {
  const parts = where ? partsOf(where, 'AND') : [];
  const own = parts.map((part) => withJoinedValue(part, parts, table)).filter((part) => isAbout(part, table));
  return {
    condition: own.map((part) => readTerm(part, table)),
    tested: new Set(columnsIn(referencesIn(own).filter((column) => isOwn(column, table)))),
    isConditional: hasSubquery(where),
  };
}

function partsOf(condition: Expr, operator: 'AND' | 'OR'): readonly Expr[] {
  const isList = condition.type === 'binary' && condition.op === operator;
  return isList ? [...partsOf(condition.left, operator), ...partsOf(condition.right, operator)] : [condition];
}

/** Mappers add parts without any column, such as `1 = 1`. */
function isAbout(part: Expr, table: string | undefined): boolean {
  return hasSubquery(part) || referencesIn(part).some((column) => isOwn(column, table));
}

/** Turns `own = other` into `own = $1`, if another part says `other = $1`. */
function withJoinedValue(part: Expr, parts: readonly Expr[], table: string | undefined): Expr {
  if (!isEquality(part) || part.left.type !== 'ref' || part.right.type !== 'ref') return part;
  const own = isOwn(part.left, table) ? part.left : part.right;
  const other = JSON.stringify(own === part.left ? part.right : part.left);
  const key = parts.filter(isEquality).find(({ left, right }) => JSON.stringify(left) === other && readValue(right) !== 'server');
  return key === undefined ? part : { ...key, left: own };
}

function readTerm(part: Expr, table: string | undefined): Term {
  const columns = columnsIn(referencesIn(part).filter((column) => isOwn(column, table)));
  if (hasSubquery(part)) return createOpaqueTerm('subquery', '', columns);
  if (!referencesIn(part).every((column) => isOwn(column, table))) return createOpaqueTerm('join', JSON.stringify(part), columns);
  if (part.type === 'binary' && part.op === 'OR') {
    const branches = partsOf(part, 'OR').map((branch) => partsOf(branch, 'AND').map((each) => readTerm(each, table)));
    return { kind: 'either', branches };
  }
  const isLowerBound = part.type === 'binary' && (part.op === '>' || part.op === '>=') && part.left.type === 'ref';
  return readComparison(part) ?? createOpaqueTerm(isLowerBound ? 'lower bound' : 'other', textOf(part), columns);
}

const kindsOfOperators: Partial<Record<string, 'one of' | 'none of'>> = {
  '=': 'one of',
  IN: 'one of',
  'IS NULL': 'one of',
  '!=': 'none of',
  'NOT IN': 'none of',
  'IS NOT NULL': 'none of',
};

/** Undefined unless it compares a column with inputs. */
function readComparison(part: Expr): Term | undefined {
  if (part.type !== 'binary' && part.type !== 'unary') return undefined;
  const kind = kindsOfOperators[part.op];
  if (kind === undefined) return undefined;
  if (part.type === 'unary') return compare(kind, part.operand, [{ type: 'null' }]);
  if (readValue(part.left) !== 'server') return compare(kind, part.right, [part.left]);
  return compare(kind, part.left, part.right.type === 'list' ? part.right.expressions : [part.right]);
}

function compare(kind: 'one of' | 'none of', subject: Expr, operands: readonly Expr[]): Term | undefined {
  const values = operands.map(readValue);
  const hasInputs = nodesIn(subject).some(({ type }) => type === 'parameter');
  if (hasInputs || values.includes('server')) return undefined;
  return { kind, column: subject.type === 'ref' ? nameOf(subject) : textOf(subject), values };
}

/** Equal for equal expressions, whatever the statement calls its table. */
function textOf(expression: Expr): string {
  return JSON.stringify(expression, (key, value) => (key === 'table' ? undefined : value)).toLowerCase();
}

function isEquality(part: Expr): part is ExprBinary {
  return part.type === 'binary' && part.op === '=';
}

function hasSubquery(tree: unknown): boolean {
  return nodesIn(tree).some(({ type }) => type === 'select');
}

function referencesIn(tree: unknown): readonly Expr[] {
  return nodesIn(tree).filter(({ type }) => type === 'ref');
}

function isOwn(column: Expr, table: string | undefined): boolean {
  return table === undefined || column.type !== 'ref' || (column.table?.name ?? table) === table;
}
