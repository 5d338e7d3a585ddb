// A finding spells a column as the program does.

import { expect, it } from 'vitest';
import { spellColumn } from '../../../src/analysis/rules/read-await-write/databaseTexts.ts';

it.each([
  ['a field of MongoDB', '{"update":"tins","updates":[{"q":{"_id":"?1"},"u":{"$set":{"createdAt":"?2"}}}]}', 'createdAt'],
  ['a quoted column', 'UPDATE "tins" SET "createdAt" = $1', 'createdAt'],
  ['a column without quotes, whose case means nothing', 'UPDATE tins SET CREATEDAT = $1', 'createdat'],
])('spells %s', (_, shape, expected) => expect(spellColumn('createdat', ['SELECT 1', shape])).toBe(expected));
