// Reads the shape of a command of MongoDB. A document is a row, and its top-level fields are the columns.

import { attempt } from '../../../model/attempt.ts';
import { createStatement, type Operand, operandOf, type Reading, type Statement } from './statement.ts';

type Document = Readonly<Record<string, unknown>>;

/** Repeating these changes nothing. */
const idempotent: ReadonlySet<string> = new Set(['$setOnInsert', '$addToSet', '$pull', '$pullAll', '$min', '$max', '$currentDate']);

export function readMongo(shape: string): Reading {
  const command = documentOf(attempt(() => JSON.parse(shape)));
  const [name] = Object.keys(command);
  // The end of a transaction is not followed, and a field whose name may be data has no name in the shape.
  if (name === undefined || 'autocommit' in command || /"\?\d+":/.test(shape)) return 'not understood';
  const table = String(command[name]);
  switch (name) {
    case 'find':
      return createStatement({ verb: 'read', table, ...readFilter(command.filter) });
    case 'count':
      return createStatement({ verb: 'read', table, ...readFilter(command.query), isAggregate: true });
    case 'aggregate':
      return createStatement({ verb: 'read', table, ...readFilter(documentOf(command.pipeline).$match), isAggregate: true });
    case 'insert':
      return createStatement({ verb: 'insert', table, ...readChanges(documentOf(command.documents)) });
    case 'update':
      return readUpdate(table, documentOf(command.updates).q, documentOf(command.updates).u);
    case 'delete':
      return createStatement({ verb: 'delete', table, ...readFilter(documentOf(command.deletes).q) });
    case 'findAndModify':
      if (command.update !== undefined) return readUpdate(table, command.query, command.update);
      return createStatement({ verb: 'delete', table, ...readFilter(command.query) });
    default:
      return 'no data';
  }
}

function readUpdate(table: string, filter: unknown, changes: unknown): Reading {
  const isPipeline = Array.isArray(changes);
  return isPipeline
    ? 'not understood'
    : createStatement({ verb: 'update', table, ...readFilter(filter), ...readChanges(documentOf(changes)) });
}

function readFilter(filter: unknown): Pick<Statement, 'keys' | 'tested' | 'isConditional'> {
  const keys = new Map<string, Operand>();
  const fields = Object.entries(documentOf(filter));
  for (const [name, condition] of fields) {
    const value = readValue(documentOf(condition).$eq ?? condition);
    if (value !== 'server') keys.set(name.toLowerCase(), value);
  }
  const tested = new Set(fields.map(([name]) => name.toLowerCase().split('.')[0]));
  return { keys, tested, isConditional: fields.some(([name]) => name.startsWith('$')) };
}

function readChanges(changes: Document): Pick<Statement, 'assigned' | 'relative'> {
  const assigned = new Map<string, Operand>();
  const relative = new Set<string>();
  const isWholeDocument = !Object.keys(changes)[0]?.startsWith('$');
  for (const [operator, fields] of Object.entries(isWholeDocument ? { $set: changes } : changes)) {
    if (idempotent.has(operator)) continue;
    for (const [field, value] of Object.entries(documentOf(fields))) {
      const name = field.toLowerCase();
      assigned.set(name, operator === '$set' ? readValue(value) : operator === '$unset' ? 'null' : 'server');
      if (operator !== '$set' && operator !== '$unset') relative.add(name);
    }
  }
  return { assigned, relative };
}

function readValue(value: unknown): Operand {
  return value === null ? 'null' : operandOf(value);
}

/** Of a list, its first document. */
function documentOf(value: unknown): Document {
  const first: unknown = Array.isArray(value) ? value[0] : value;
  return typeof first === 'object' && first !== null ? (first as Document) : {};
}
