// The messages of errors lose the input that Node.js, V8 or a database has quoted, and personal data.

import { expect, it } from 'vitest';
import { maskErrorMessage as maskWithSource } from '../../../src/model/texts/errorMessages.ts';
import { maskMessage } from '../../../src/model/texts/secrets.ts';

const spells = (word) => ['nmae', 'form', 'total', 'users'].includes(word);
const maskErrorMessage = (message) => maskWithSource(message, { spells, userSpells: spells });
const maskDatabaseMessage = (text) => maskErrorMessage({ text, author: 'database' });

it.each([
  ['invalid input syntax for type integer: "abc"', 'invalid input syntax for type integer: "***"'],
  ['invalid input syntax for type uuid: "a" or "b"', 'invalid input syntax for type uuid: "***"'],
  ["Duplicate entry 'O'Brien' for key 'users.name'", "Duplicate entry '***' for key 'users.name'"],
  ["Incorrect integer value: 'abc' for column 'age' at row 1", "Incorrect integer value: '***' for column 'age' at row 1"],
  ["Duplicate entry 'cut off", "Duplicate entry '***"],
  ['E11000 duplicate key error index: name_1 dup key: { age: 42 }', 'E11000 duplicate key error index: name_1 dup key: {***'],
  ['no such column: ada', 'no such column: ***'],
  ['column "ada" does not exist', 'column "***" does not exist'],
  ['Key (name)=(ada) already exists.', 'Key (name)=(***) already exists.'],
  ['Failing row contains (7, ada (x), null).', 'Failing row contains (***).'],
  ['syntax error at or near "ada"', 'syntax error at or near "***"'],
  ["Duplicate entry 'total'", "Duplicate entry '***'"],
  ['insert into `users` (`age`) values (42) - Deadlock found', '*** Deadlock found'],
  ['Failed query: select 42\nparams: ada', 'Failed query: ***'],
  ["ERR unknown command 'SETT', with args beginning with: 'name' 'ada'", "ERR unknown command '***'"],
  [
    '\nInvalid `prisma.user.create()` invocation:\n{ name: "ada" }\nUnique constraint failed on the fields: (`name`)',
    'Unique constraint failed on the fields: (`name`)',
  ],
])('masks the values in %j', (message, masked) => {
  expect(maskDatabaseMessage(message)).toBe(masked);
});

it.each([
  'duplicate key value violates unique constraint "users_name_key"',
  'null value in column "name" of relation "users" violates not-null constraint',
  "Table 'shop.users' doesn't exist",
  'UNIQUE constraint failed: users.name',
  'column "nmae" does not exist',
  'no such column: users.nmae',
  'syntax error at or near "form"',
])('keeps the names in %j', (message) => {
  expect(maskDatabaseMessage(message)).toBe(message);
});

it.each([
  [`Unexpected token 'a', ..."ssword": ada"}" is not valid JSON`, `Unexpected token '***', ..."***" is not valid JSON`],
  [`Unexpected token '<', "<p>total"... is not valid JSON`, `Unexpected token '<', "***"... is not valid JSON`],
  ['Headers.append: "a"da" is an invalid header value.', 'Headers.append: "***" is an invalid header value.'],
  [
    `The "size" argument must be of type number. Received type string ('ada')`,
    'The "size" argument must be of type number. Received type string (***)',
  ],
  [`The argument 'flags' is invalid. Received 'total'`, `The argument 'flags' is invalid. Received ***`],
  ['Cannot convert ada to a BigInt', 'Cannot convert *** to a BigInt'],
  ['Unknown encoding: ada', 'Unknown encoding: ***'],
  [`Cannot read properties of null (reading 'ada')`, `Cannot read properties of null (reading '***')`],
  [`Expected values to be strictly equal:\n\n'ada' !== 'grace'\n`, `Expected values to be strictly equal:\n\n'***'\n`],
])('masks the input that the platform quotes in %j', (text, masked) => {
  expect(maskErrorMessage({ text, author: 'platform' })).toBe(masked);
});

it.each([
  [`Cannot read properties of null (reading 'total')`, 'platform'],
  [`Cannot find package '@scope/pg8' imported from /app/main.js`, 'platform'],
  [`Invalid package config '/app/package.json'`, 'platform'],
  ['"undefined" is not valid JSON', 'platform'],
  ['null is not iterable (cannot read property Symbol(Symbol.iterator))', 'platform'],
  ['The "path" argument must be of type string. Received undefined', 'platform'],
  ['order "ada" not found', 'program'],
  [`'ada' !== 'grace'`, 'test'],
])('keeps %j', (text, author) => {
  expect(maskErrorMessage({ text, author })).toBe(text);
});

it.each([
  ['mysqldump -uroot -pa;b shop', '', 'mysqldump -u*** -p*** ***'],
  ['PIN=4711 node pay.js && curl -u svc:ada', '', 'PIN=*** node pay.js *** *** -u ***'],
  ['psql -c a\nada', '', 'psql -c ***'],
  ['git push ada:swordfish', '\nfatal: swordfish is wrong', 'git push ***\nfatal: *** is wrong'],
])('masks the command line %j, also in its error output', (line, output, masked) => {
  const start = `Command failed: ${line}`;
  expect(maskErrorMessage({ text: start + output, author: 'program', commandEnd: start.length })).toBe(`Command failed: ${masked}`);
});

it('masks all lines of a failed command if its end is unknown', () => {
  expect(maskErrorMessage({ text: 'Backup: Command failed: psql -c a\nada', author: 'program' })).toBe(
    'Backup: Command failed: psql -c ***\n***',
  );
});

it.each([
  ["Could not save 'user': Duplicate entry 'grace'", "Could not save 'user': Duplicate entry '***'"],
  ['Ada Lovelace has an account in "shop"', '*** has an account in "shop"'],
  ['a disgrace', 'a disgrace'],
])('masks the input that %j repeats', (text, masked) => {
  const earlier = ["Duplicate entry 'grace'", 'Key (name)=(Ada Lovelace) already exists.'].map((text) => ({ text, author: 'database' }));
  expect(maskErrorMessage({ text, author: 'program', earlier })).toBe(masked);
});

it('masks the number of a card, but no other long number', () => {
  expect(maskMessage('4111 1111 1111 1111 or 4111111111111112 at 1736400000000')).toBe('*** or 4111111111111112 at 1736400000000');
});

it('masks mail addresses in any message, but no version', () => {
  expect(maskMessage("no account for 'ada@example.com' in lodash@4.17.21")).toBe("no account for '***' in lodash@4.17.21");
});

it.each([
  ['Enum "Role" cannot represent value: "ada"', 'Enum "Role" cannot represent value: ***'],
  ['Int cannot represent non 32-bit signed integer value: 4915112345', 'Int cannot represent non 32-bit signed integer value: ***'],
  ['Expected value of type "User" but got: { name: "ada" }.', 'Expected value of type "User" but got: ***'],
  ['Abstract type "Pet" was resolved to a type "ada" that does not exist.', 'Abstract type "Pet" was resolved to a type ***'],
  ['Unexpected error value: "ada"', 'Unexpected error value: ***'],
  ['Expected `Day.serialize("ada")` to return non-nullable value, returned: null', 'Expected `Day.serialize(***'],
])('masks the value that GraphQL quotes in %j', (text, masked) => {
  expect(maskErrorMessage({ text, author: 'program' })).toBe(masked);
});
