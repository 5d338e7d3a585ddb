// Reads the shape of a command of MongoDB. A document is a row, and its fields are the columns.

import { attempt } from '../../../model/attempt.ts';
import { createOpaqueTerm, createStatement, type Operand, operandOf, type Reading, type Statement, type Term } from './statement.ts';

/** The last stage of the pipeline that `countDocuments` sends. */
const countsDocuments = /^\{"\$group":\{"_id":"\$\d+","n":\{"\$sum":"\$\d+"\}\}\}$/;

type Document = Readonly<Record<string, unknown>>;

/** These set a field without regard to its old value. All other operators are relative. */
const absolute: ReadonlySet<string> = new Set(['$set', '$unset', '$currentDate']);
/** Repeating these changes nothing. */
const idempotent: ReadonlySet<string> = new Set(['$addToSet', '$pull', '$pullAll', '$min', '$max']);

export function readMongo(shape: string): Reading {
  const command = documentOf(attempt(() => JSON.parse(shape)));
  const [name] = Object.keys(command);
  // The end of a transaction is not followed, and a field whose name may be data has no name in the shape.
  if (name === undefined || 'autocommit' in command || /"\?\d+":/.test(shape)) return 'not understood';
  const table = String(command[name]);
  const readDelete = (filter: unknown): Statement => createStatement({ verb: 'delete', table, ...readFilter(filter) });
  switch (name) {
    case 'find':
      return [createStatement({ verb: 'read', table, ...readFilter(command.filter), returnsAll: !hasProjection(command) })];
    case 'count':
      return [createStatement({ verb: 'read', table, ...readFilter(command.query), isAggregate: true, isCount: true })];
    case 'aggregate': {
      const stages = documentsOf(command.pipeline);
      const isCount = countsDocuments.test(JSON.stringify(stages.at(-1)));
      return [createStatement({ verb: 'read', table, ...readFilter(stages[0]?.$match), isAggregate: true, isCount })];
    }
    case 'insert':
      return [createStatement({ verb: 'insert', table, condition: null, inserted: documentsOf(command.documents).map(readFields) })];
    case 'update':
      return readUpdates(table, documentsOf(command.updates));
    case 'delete':
      return documentsOf(command.deletes).map(({ q }) => readDelete(q));
    case 'findAndModify':
      if (command.update === undefined) return [readDelete(command.query)];
      return readUpdates(table, [{ q: command.query, u: command.update }]);
    default:
      return 'no data';
  }
}

function hasProjection({ projection }: Document): boolean {
  return Object.keys(documentOf(projection)).length > 0;
}

function readUpdates(table: string, updates: readonly Document[]): Reading {
  const hasPipeline = updates.some(({ u }) => Array.isArray(u));
  if (hasPipeline) return 'not understood';
  return updates.map(({ q, u }) => createStatement({ verb: 'update', table, ...readFilter(q), ...readChanges(documentOf(u)) }));
}

function readFilter(filter: unknown): Pick<Statement, 'condition' | 'isConditional'> {
  const document = documentOf(filter);
  return { condition: termsOf(document), isConditional: Object.keys(document).some((name) => name.startsWith('$') && name !== '$and') };
}

function termsOf(filter: Document): readonly Term[] {
  return Object.entries(filter).flatMap(([name, test]): readonly Term[] => {
    if (name === '$and') return documentsOf(test).flatMap(termsOf);
    if (name === '$or') return [{ kind: 'either', branches: documentsOf(test).map(termsOf) }];
    if (name.startsWith('$')) return [createOpaqueTerm('other', JSON.stringify([name, test]), [])];
    const operators = typeof test === 'object' && test !== null ? Object.entries(test) : [['$eq', test] as const];
    return operators.map(([operator, operand]) => readOperator(name.toLowerCase(), operator, operand));
  });
}

function readOperator(column: string, operator: string, operand: unknown): Term {
  const values = [operand].flat().map(readValue);
  if (operator === '$eq' || operator === '$in') return { kind: 'one of', column, values };
  if (operator === '$ne' || operator === '$nin') return { kind: 'none of', column, values };
  const kind = operator === '$gt' || operator === '$gte' ? 'lower bound' : 'other';
  return createOpaqueTerm(kind, JSON.stringify([column, operator, operand]), [column]);
}

function readChanges(changes: Document): Pick<Statement, 'assigned' | 'relative' | 'idempotent'> {
  const read = { assigned: new Map<string, Operand>(), relative: new Set<string>(), idempotent: new Set<string>() };
  const isWholeDocument = !Object.keys(changes)[0]?.startsWith('$');
  for (const [operator, fields] of Object.entries(isWholeDocument ? { $set: changes } : changes)) {
    if (operator === '$setOnInsert') continue;
    for (const [name, value] of readFields(documentOf(fields))) {
      read.assigned.set(name, operator === '$set' ? value : operator === '$unset' ? 'null' : 'server');
      if (!absolute.has(operator)) read.relative.add(name);
      if (idempotent.has(operator)) read.idempotent.add(name);
    }
  }
  return read;
}

function readFields(document: Document): ReadonlyMap<string, Operand> {
  return new Map(Object.entries(document).map(([name, value]) => [name.toLowerCase(), readValue(value)]));
}

function readValue(value: unknown): Operand {
  return value === null ? 'null' : operandOf(value);
}

function documentsOf(value: unknown): readonly Document[] {
  return Array.isArray(value) ? value.map(documentOf) : [];
}

function documentOf(value: unknown): Document {
  return typeof value === 'object' && value !== null ? (value as Document) : {};
}
