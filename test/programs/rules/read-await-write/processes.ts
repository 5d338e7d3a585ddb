// A child process updates a file while its parent does.
import { fork } from 'node:child_process';
import { once } from 'node:events';
import { readFile, writeFile } from 'node:fs/promises';

async function increment(meanwhile: () => unknown) {
  const count = Number(await readFile('count.txt', 'utf8'));
  await meanwhile();
  await writeFile('count.txt', String(count + 1)); // finds: read-await-write: Updates of count.txt can be lost: another process…
}

if (process.send === undefined) {
  await writeFile('count.txt', '0');
  await increment(() => once(fork(import.meta.filename), 'exit'));
} else await increment(() => {});
