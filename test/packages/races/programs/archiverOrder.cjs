// Entries are archived in the order in which their lstat calls finish: https://github.com/archiverjs/node-archiver/issues/397
const { buffer } = require('node:stream/consumers');
const { assertNoRace, folderWith } = require('./parts/setup.cjs');
const archiver = require('archiver');

async function main() {
  const path = folderWith({ first: 'one', second: 'two' });
  const archive = archiver('tar');
  archive.file(path('first'), { name: 'first.txt' }).file(path('second'), { name: 'second.txt' }).finalize();
  const tar = await buffer(archive);
  assertNoRace(tar.indexOf('first.txt') < tar.indexOf('second.txt'), 'the entries have changed places');
}

main();
