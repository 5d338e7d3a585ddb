// The messages of errors lose mail addresses, and those of databases the values that they quote.

import { expect, it } from 'vitest';
import { maskDatabaseMessage, maskRepeatedMessages } from '../../../src/model/texts/databaseMessages.ts';
import { maskMessage } from '../../../src/model/texts/secrets.ts';

it.each([
  ['invalid input syntax for type integer: "abc"', 'invalid input syntax for type integer: "***"'],
  ['invalid input syntax for type uuid: "a" or "b"', 'invalid input syntax for type uuid: "***"'],
  ["Duplicate entry 'O'Brien' for key 'users.name'", "Duplicate entry '***' for key 'users.name'"],
  ["Incorrect integer value: 'abc' for column 'age' at row 1", "Incorrect integer value: '***' for column 'age' at row 1"],
  ["Duplicate entry 'cut off", "Duplicate entry '***"],
  ['E11000 duplicate key error index: name_1 dup key: { age: 42 }', 'E11000 duplicate key error index: name_1 dup key: {***'],
  ['no such column: ada', 'no such column: ***'],
  ['column "ada" does not exist', 'column "***" does not exist'],
  ['Key (name)=(ada) already exists.', 'Key (name)=(***'],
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
])('keeps the names in %j', (message) => {
  expect(maskDatabaseMessage(message)).toBe(message);
});

it('masks the message of a database within another message', () => {
  maskDatabaseMessage("Duplicate entry 'grace'");
  expect(maskRepeatedMessages("Could not save 'user': Duplicate entry 'grace'")).toBe("Could not save 'user': Duplicate entry '***'");
});

it('masks mail addresses in any message, but no version', () => {
  expect(maskMessage("no account for 'ada@example.com' in lodash@4.17.21")).toBe("no account for '***' in lodash@4.17.21");
});
