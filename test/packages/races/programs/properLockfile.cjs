// Two callers find a lock stale, and one removes the other's new lock: https://github.com/moxystudio/node-proper-lockfile/issues/121
const { mkdirSync, utimesSync } = require('node:fs');
const { assertNoRace, folderWith, startApart } = require('./parts/setup.cjs');
const { lock } = require('proper-lockfile');

const file = folderWith({ data: '' })('data');

async function tryLock() {
  try {
    await lock(file, { stale: 600_000 });
    return true;
  } catch (error) {
    // ENOENT: the other caller has removed this one's lock before it was complete.
    if (error.code !== 'ELOCKED' && error.code !== 'ENOENT') throw error;
    return false;
  }
}

async function main() {
  // What a process that crashed long ago has left behind.
  mkdirSync(`${file}.lock`);
  utimesSync(`${file}.lock`, new Date('2020-01-01'), new Date('2020-01-01'));
  const [first, second] = await startApart(tryLock, tryLock);
  assertNoRace(!(first && second), 'two callers hold the lock');
}

main();
