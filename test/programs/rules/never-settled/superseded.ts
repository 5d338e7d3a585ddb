// Calls that a newer call replaces, so that their promises never settle: nothing is wrong.
import { setTimeout as sleep } from 'node:timers/promises';

let latest = 0;

function search(text: string): Promise<string> {
  const id = ++latest;
  return new Promise((resolve) => setTimeout(() => id === latest && resolve(text), 30));
}

async function showHits(text: string): Promise<void> {
  await search(text);
}

let timer: NodeJS.Timeout;

function saveSoon(): Promise<void> {
  clearTimeout(timer);
  return new Promise((resolve) => {
    timer = setTimeout(resolve, 50);
  });
}

async function type(): Promise<void> {
  await saveSoon();
}

for (const text of ['a', 'ab', 'abc']) {
  void showHits(text);
  void type();
  await sleep(2);
}
