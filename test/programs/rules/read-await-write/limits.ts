// Concurrent calls can defeat an upper limit, but not a lower one.
import { setImmediate as pause } from 'node:timers/promises';

const guests = ['host'];
async function join(name: string) {
  if (guests.length >= 2) return;
  await pause();
  guests.push(name); // finds: read-await-write: Several concurrent calls passed the check of guests.length…
}

const posts = ['first'];
async function reply(text: string) {
  if (posts.length < 1) return;
  await pause();
  posts.push(text);
}

await Promise.all([join('ada'), join('eve'), reply('yes'), reply('no')]);
