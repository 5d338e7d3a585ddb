// Identifiers are split into words, and lists match only whole words.

import { expect, it } from 'vitest';
import { hasWord, hasWordPart, purposeOf, wordsOf } from '../../../src/model/words.ts';

it.each([
  ['#db.findHTTPUser2', 'db find http user'],
  ['MAX_RETRY_count', 'max retry count'],
  ['últimaSesión', 'ultima sesion'],
  ['получитьИмя', 'получить имя'],
  ['$1', ''],
])('splits %s', (name, words) => expect(wordsOf(name).join(' ')).toBe(words));

it('matches whole words', () => {
  const names = ['lastError', 'últimoValor', 'currentReferrer', 'elastic', 'runtime'];
  expect(names.filter((name) => hasWord(name, 'lastWins'))).toEqual(['lastError', 'últimoValor']);
});

it('matches the start and the end of words for the lists that silence a rule', () => {
  expect(['lastrun', 'uptime', 'currentReferrer', 'elastic'].filter((name) => hasWordPart(name, 'lastWins'))).toEqual([
    'lastrun',
    'uptime',
  ]);
});

it.each([
  ['guardarFila', 'change'],
  ['saveNextRow', 'background'],
  ['updateMetrics', 'background'],
  ['saveInBackground', 'background'],
  ['ejecutarPago', 'unknown'],
  ['fs.writeFile', 'change'],
  ['userDb.flush', 'change'],
  ['savedItems.flush', 'unknown'],
  ['assert.doesNotReject', 'assertion'],
  ['waitForUser', 'unknown'],
])('the purpose of %s is %s', (name, purpose) => expect(purposeOf(name)).toBe(purpose));
