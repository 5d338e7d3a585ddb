// The message of an error keeps only what code has as a literal.

import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { keepLiterals } from '../../../src/tracer/features/errors/literals/keepLiterals.ts';
import { LiteralIndex } from '../../../src/tracer/features/errors/literals/literalIndex.ts';
import { ProgramSource } from '../../../src/tracer/features/messages/names/programSource.ts';

const ownCode = [
  '// Ada said: "please keep this comment out"',
  "const quote = /['`]/; const half = total / 2; const other = 'after a division' / 1;",
  "throw new Error('unknown reset code ' + code);",
  "throw new Error(`Customer ${names.map((name) => `${name}`)} has no plan after ${count} attempts`, { cause: 'Long' });",
  "throw new Error(`Import of ${row} failed`, 'can\\'t be \\u00e9mpty here');",
  'throw new Error(`用户${name}不存在`);',
  "cart.addItem(order.address, 'select surname from members');",
].join('\n');
const packageCode =
  "module.exports = ['Rose', 'Hill', '{{#label}} is not allowed', 'The value %s exceeds the quota', `expected ${a}, received ${b}`];";

function createIndex(portion) {
  const source = new ProgramSource('/tracer');
  source.addModule('/app/main.js', ownCode);
  source.addModule('/app/node_modules/rules/index.js', packageCode);
  source.addModule('/app/people.json', '["Grace Brewster Hopper"]');
  const index = new LiteralIndex(source, 'src/tracer/features/errors/literals');
  do index.advance(portion);
  while (!index.isComplete);
  return index;
}

const index = createIndex(5000);
const reduce = (message, recorded = {}) => keepLiterals(message, index, { fields: [], printedLength: 0, ...recorded });

it.each([
  ['unknown reset code k3Jx9Qw2', 'unknown reset code …'],
  ['Customer Rose Long has no plan after 3 attempts', 'Customer … has no plan after 3 attempts'],
  ['Import of ada@example.com failed', 'Import of … failed'],
  ["can't be émpty here: after a division", "can't be émpty here: after a division"],
  ['用户张伟不存在', '用户…不存在'],
  ['"Rose" is not allowed', '"…" is not allowed'],
  ['The value {"a":[1,{"b":"x"}],"c":[2,3,4]} exceeds the quota', 'The value {"…]} exceeds the quota'],
  ['please keep this comment out', '…'],
  ['Grace Brewster Hopper', '…'],
])('keeps the literal parts of the loaded code in %j', (message, reduced) => {
  expect(reduce(message)).toBe(reduced);
});

it.each([
  ['V8', 'Cannot add property k3Jx9Qw2, object is not extensible', 'Cannot add property …, object is not extensible'],
  ['V8', "Cannot read properties of undefined (reading 'address')", "Cannot read properties of undefined (reading 'address')"],
  ['V8', 'cart.addItem is not a function', 'cart.addItem is not a function'],
  ['V8', `Unexpected token 'a', "ada}" is not valid JSON`, `Unexpected token '…', "…}" is not valid JSON`],
  ['Node.js', 'Unknown encoding: Ada Lovelace', 'Unknown encoding: …'],
  ['libuv', "no such file or directory, open 'Ada Lovelace.pdf'", "no such file or directory, open '…'"],
  ['Postgres', 'invalid input syntax for type address: "Ada"', 'invalid input syntax for type address: "…"'],
  ['Postgres', 'column "surname" does not exist', 'column "surname" does not exist'],
  ['MySQL', "Duplicate entry 'O'Brien' for key 'members.surname'", "Duplicate entry '…' for key 'members.surname'"],
  ['SQLite', 'no such column: Lovelace', 'no such column: …'],
  ['Redis', "unknown command 'Ada', with args beginning with: 'Byron'", "unknown command '…', with args beginning with: '…'"],
  ['MongoDB', 'E11000 duplicate key error collection: zq.zq', 'E11000 duplicate key error collection: …'],
])('keeps the fixed text of %s in %j', (_author, message, reduced) => {
  expect(reduce(message)).toBe(reduced);
});

it.each(['4711', '555-555-0123', '+1 202 555 0123', '12,345', '221 Baker Street', '12:30'])('omits the number in %j', (input) => {
  expect(reduce(`unknown reset code ${input}`)).not.toMatch(/\d/);
});

it('keeps what the trace has anyway', () => {
  expect(reduce('E_ZQ7 zq7 10.0.0.7:5432', { fields: ['E_ZQ7', '10.0.0.7:5432'] })).toBe('E_ZQ7 … 10.0.0.7:5432');
  expect(reduce('Zq one\n  Zq two Zq three', { printedLength: 'Zq one Zq two Z'.length })).toBe('Zq one\n  Zq two …');
});

it('keeps no piece of a random token, wherever it stands', () => {
  const around = fc.constantFrom('', ' ', '"', "' ", ': ', '/', 'unknown reset code ', ' is not allowed', '\n');
  fc.assert(
    fc.property(around, fc.stringMatching(/^Zq[A-Za-z\d]{6,30}$/), around, (before, token, after) => {
      expect(reduce(before + token + after)).not.toContain(token.slice(0, 3));
    }),
  );
});

it('scans no more than a portion at a time, and the code of the user first', () => {
  const source = new ProgramSource('/tracer');
  source.addModule('/app/node_modules/large/index.js', `${"use('a text');\n".repeat(100_000)} use('the very last text');`);
  source.addModule('/app/main.js', ownCode);
  const partial = new LiteralIndex(source, 'absent');
  partial.advance(200_000);
  const kept = keepLiterals('unknown reset code (the very last text)', partial, { fields: [], printedLength: 0 });
  expect(kept).toBe('unknown reset code (…)');
});
