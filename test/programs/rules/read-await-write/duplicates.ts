// Two calls find no entry, and both add one. A check that an entry exists is not affected.
import { setImmediate as pause } from 'node:timers/promises';

const users: { email: string }[] = [];
async function register(email: string) {
  if (users.some((user) => user.email === email)) return;
  await pause();
  users.push({ email }); // finds: read-await-write: …the check of users.some(…)…
}

const orders = { findOne: ({ id }: { id: string }) => pause(id === 'known'), insert: (order: object) => pause(order) };
async function place(id: string) {
  if (await orders.findOne({ id })) return;
  await orders.insert({ id }); // finds: read-await-write: …the check of orders.findOne(…)…
}

async function repeat(id: string) {
  if (!(await orders.findOne({ id }))) return;
  await orders.insert({ copyOf: id });
}

await Promise.all([register('a'), register('a'), place('new'), place('new'), repeat('known'), repeat('known')]);
