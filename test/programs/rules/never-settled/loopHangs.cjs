// A loop over a list that hangs in one of its rounds.
const { setTimeout: sleep } = require('node:timers/promises');

async function load(page) {
  await sleep(1);
  if (page === 3) await new Promise(() => {}); // finds: never-settled: load never settled…
}

async function main() {
  for (const page of [1, 2, 3, 4]) await load(page);
}

void main();
