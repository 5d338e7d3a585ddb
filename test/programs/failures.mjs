// Errors that reach the top through other functions, and one that a callback throws.

import { setTimeout as sleep } from 'node:timers/promises';

async function part(index) {
  await sleep(index);
  if (index === 2) throw new Error('member');
}

async function together() {
  await Promise.all([part(1), part(2), part(3)]);
}

async function guarded() {
  await sleep(1);
  throw new Error('finally');
}

async function cleanUp() {
  try {
    await guarded();
  } finally {
    await sleep(1);
  }
}

function check() {
  throw new Error('helper');
}

async function checked() {
  await sleep(1);
  check();
}

async function outer() {
  await checked();
}

process.on('unhandledRejection', () => undefined);
process.on('uncaughtException', () => undefined);
together();
cleanUp();
outer();
setTimeout(() => {
  throw new Error('callback');
}, 20);
