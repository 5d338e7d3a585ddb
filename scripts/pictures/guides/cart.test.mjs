// The tests of the guide "My test fails or times out". The second one does not wait for its item.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { setTimeout as save } from 'node:timers/promises';

async function add(cart, item) {
  await save(20);
  cart.push(item);
}

test('adds an item', async () => {
  const cart = [];
  await add(cart, 'lamp');
  assert.equal(cart.length, 1);
});

test('adds two items', async () => {
  const cart = [];
  await add(cart, 'lamp');
  add(cart, 'desk');
  assert.equal(cart.length, 2);
});
