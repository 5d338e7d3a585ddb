// Calls that print, depend on shared state, or pause between their reads.
import { readFile } from 'node:fs/promises';
import { setTimeout as sleep } from 'node:timers/promises';

let stage = 0;

async function typeLine(line) {
  await sleep(30);
  console.log(line);
  return line;
}

async function sample(id) {
  await sleep(30);
  return [id, stage];
}

async function politely(id) {
  await sleep(30);
  return [id, await readFile(import.meta.filename)];
}

const results = [];
setTimeout(() => stage++, 100);
for (const id of [1, 2, 3]) results.push(await typeLine(id));
for (const id of [1, 2, 3]) results.push(await sample(id));
for (const id of [1, 2, 3]) results.push(await politely(id));
