// The assertion runs before the item is added.
import assert from 'node:assert/strict';
import { test } from 'node:test';

test('adds an item', () => {
  const cart: string[] = [];
  setImmediate(() => cart.push('book'));
  assert.equal(cart.length, 1); // finds: test-failed: Test "adds an item" failed: …
});
