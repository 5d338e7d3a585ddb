// A script forgets to await a pause, its own method, and a function of Node.js.
import { writeFile } from 'node:fs/promises';
import { setTimeout as sleep } from 'node:timers/promises';

const journal = {
  async save() {
    await sleep(1);
  },
};

async function record() {
  journal.save(); // finds: not-awaited: journal.save() is not awaited: record continued…
}

async function main() {
  sleep(1); // finds: not-awaited: sleep() is not awaited, so main did not pause.
  await record();
  await sleep(1);
  writeFile('report.txt', 'done'); // finds: not-awaited: writeFile() is not awaited: process.exit ended the program…
}

main().then(() => process.exit(0));
