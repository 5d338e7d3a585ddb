// Reads the condition of a SQL statement as terms about one of its tables.
//
//     FROM users u JOIN likes l ON l.fan = u.id WHERE u.id = $1 AND l.at > $2
//
//     users     id is one of $1
//     likes     fan is one of $1, because it equals u.id, and a lower bound of at

import {
  type Column,
  canBeOf,
  columnsIn,
  type Expression,
  nodesIn,
  operandsOf,
  operation,
  readValue,
  type Selection,
  type Source,
  subqueriesIn,
} from './sqlTree.ts';
import { createOpaqueTerm, type Statement, type Term } from './statement.ts';

/** For a statement that uses only some of the rows that its other terms select. */
export const someOfTheRows: Term = createOpaqueTerm('subquery', '', []);
const byOtherTables: Term = createOpaqueTerm('join', '', []);

export function readCondition(
  { sources, where }: Selection,
  source: Source,
): { readonly condition: readonly Term[] } & Pick<Statement, 'tested' | 'isConditional'> {
  const { name } = source;
  const ofWhere = where ? conjunctsOf(where) : [];
  const direct = [...source.on.flatMap(conjunctsOf), ...ofWhere];
  const ofOtherJoins = sources
    .filter((other) => other !== source && isRequired(other, ofWhere))
    .flatMap(({ on }) => on.flatMap(conjunctsOf));
  const all = [...direct, ...ofOtherJoins];
  const about = (parts: readonly Expression[]): readonly Expression[] =>
    parts.map((part) => withJoinedValue(part, all, name)).filter((part) => isAbout(part, name));
  const own = [...about(direct), ...about(ofOtherJoins).filter((part) => isOnlyAbout(part, name))];
  const terms = own.map((part) => readTerm(part, name));

  // The terms must not pass for the whole condition if other tables narrow it.
  const hasUnsureColumn = sources.length > 1 && own.flatMap(columnsIn).some(({ table }) => table === '');
  const filters = all.filter((part) => columnsIn(part).length > 0);
  const ownNodes = new Set(own.flatMap(nodesIn));
  const hasFurtherInput = filters.flatMap(nodesIn).some((node) => node.kind === 'input' && !ownNodes.has(node));
  const isNarrowed = hasUnsureColumn || hasFurtherInput || (terms.length === 0 && filters.length > 0);
  return {
    condition: isNarrowed && !terms.some(({ kind }) => kind === 'join') ? [...terms, byOtherTables] : terms,
    tested: new Set(own.flatMap((part) => ownColumnsIn(part, name))),
    isConditional: direct.some(hasSubquery),
  };
}

/** Whether each row of the result has a row of this source. A `LEFT JOIN` has one if `WHERE` asks for a value in it. */
function isRequired({ name, isOuter }: Source, ofWhere: readonly Expression[]): boolean {
  const hasValue = (part: Expression): boolean =>
    columnsIn(part).some((each) => each.table === name && valueOfColumn(each, part) !== undefined);
  return !isOuter || ofWhere.some(hasValue);
}

function conjunctsOf(condition: Expression): readonly Expression[] {
  const [left = [], right = []] = operandsOf(condition, '=').map((side) => operandsOf(side, 'list'));
  if (left.length > 0 && left.length === right.length) return left.map((each, at) => operation('=', each, right[at]));
  const parts = operandsOf(condition, 'and');
  return parts.length > 0 ? parts.flatMap(conjunctsOf) : [condition];
}

function alternativesOf(condition: Expression): readonly Expression[] {
  const parts = operandsOf(condition, 'or');
  return parts.length > 0 ? parts.flatMap(alternativesOf) : [condition];
}

/** Mappers add parts without any column, such as `1 = 1`. */
function isAbout(part: Expression, source: string): boolean {
  return hasSubquery(part) || ownColumnsIn(part, source).length > 0;
}

function isOnlyAbout(part: Expression, source: string): boolean {
  return columnsIn(part).every((column) => canBeOf(column, source));
}

/** Turns `own = other` into `own = $1`, if another part says `other = $1`. */
function withJoinedValue(part: Expression, parts: readonly Expression[], source: string): Expression {
  const [left, right] = operandsOf(part, '=');
  if (left?.kind !== 'column' || right.kind !== 'column') return part;
  const [own, other] = canBeOf(left, source) && right.table !== source ? [left, right] : [right, left];
  if (!canBeOf(own, source)) return part;
  const value = parts.map((each) => valueOfColumn(other, each)).find((each) => each !== undefined);
  return value === undefined ? part : operation('=', own, value);
}

function valueOfColumn(column: Column, part: Expression): Expression | undefined {
  const [left, right] = operandsOf(part, '=');
  const isColumn = left?.kind === 'column' && left.table === column.table && left.name === column.name;
  return isColumn && typeof readValue(right) === 'number' ? right : undefined;
}

function readTerm(part: Expression, source: string): Term {
  const columns = ownColumnsIn(part, source);
  if (hasSubquery(part)) return createOpaqueTerm('subquery', '', columns);
  if (!isOnlyAbout(part, source)) return createOpaqueTerm('join', JSON.stringify(part), columns);
  const alternatives = alternativesOf(part);
  if (alternatives.length > 1)
    return { kind: 'either', branches: alternatives.map((branch) => conjunctsOf(branch).map((each) => readTerm(each, source))) };
  const [bounded] = [...operandsOf(part, '>'), ...operandsOf(part, '>=')];
  return readComparison(part) ?? createOpaqueTerm(bounded?.kind === 'column' ? 'lower bound' : 'other', textOf(part), columns);
}

const kindsOfOperators: ReadonlyMap<string, 'one of' | 'none of'> = new Map([
  ['=', 'one of'],
  ['in', 'one of'],
  ['!=', 'none of'],
  ['not in', 'none of'],
]);

/** Undefined unless it compares a column with inputs. */
function readComparison(part: Expression): Term | undefined {
  if (part.kind !== 'operation') return undefined;
  const kind = kindsOfOperators.get(part.name);
  if (kind === undefined) return undefined;

  const [subject, other] = readValue(part.operands[0]) === 'server' ? part.operands : part.operands.toReversed();
  const listed = part.name === '=' ? itemsOfAny(other) : operandsOf(other, 'list');
  const values = (listed.length > 0 ? listed : [other]).map(readValue);
  if (values.includes('server') || !isKey(subject)) return undefined;
  return { kind, column: subject.kind === 'column' ? subject.name : textOf(subject), values };
}

/** For `ANY(ARRAY[$1])`, also with a cast. */
function itemsOfAny(expression: Expression): readonly Expression[] {
  const [argument] = operandsOf(expression, 'any()');
  if (argument?.kind !== 'operation') return [];
  return operandsOf(argument.name.startsWith('cast ') ? argument.operands[0] : argument, 'array');
}

/** Whether the hashes of two values that are compared with it show if they select the same rows. */
function isKey(subject: Expression): boolean {
  return nodesIn(subject).every((node) => node.kind === 'column' || (node.kind === 'operation' && !/^(?:collate |list$)/.test(node.name)));
}

/** Equal for equal expressions, whatever the statement calls its table. */
function textOf(expression: Expression): string {
  return JSON.stringify(expression, (key, value) => (key === 'table' ? undefined : value));
}

function hasSubquery(part: Expression): boolean {
  return subqueriesIn(part).length > 0;
}

function ownColumnsIn(part: Expression, source: string): readonly string[] {
  return columnsIn(part).flatMap((column) => (canBeOf(column, source) ? column.name : []));
}
