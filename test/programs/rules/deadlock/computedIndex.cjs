// The second lock has a computed index, and an assertion at the exit notices that nobody has finished.
const assert = require('node:assert');
const { Mutex } = require('../../locks/locks.ts');

const seats = [new Mutex(), new Mutex(), new Mutex()];
let moved = 0;

async function moveOn(seat) {
  await seats[seat].acquire();
  await seats[(seat + 1) % seats.length].acquire(); // finds: deadlock: Deadlock: 3 calls of moveOn wait for each other at seats[…].acquire().
  moved++;
  seats[(seat + 1) % seats.length].release();
  seats[seat].release();
}

void Promise.all([0, 1, 2].map(moveOn));
process.on('exit', () => assert.equal(moved, 3)); // finds: uncaught-exception: Uncaught error: AssertionError: …
