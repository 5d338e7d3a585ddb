// What a step calls the lock that it wants or gets.

import { expect, it } from 'vitest';
import { describeLock, lockLabelOf } from '../../../src/analysis/steps/lockNames.ts';
import { translateText } from '../../../src/text/translate.ts';

it.each([
  ['mutex.acquire()', true, 'mutex'],
  ['acquire()', true, 'the lock'],
  ['takeLeft()', false, 'the lock of takeLeft()'],
])('the call %s, of the only lock: %s, gets %s', (call, isOnlyLock, expected) => {
  expect(translateText(describeLock(lockLabelOf(call, isOnlyLock)))).toBe(expected);
});
