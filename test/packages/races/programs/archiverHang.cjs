// An archive never ends if the lstat of a missing file finishes after all other work: https://github.com/archiverjs/node-archiver/pull/388
const { assertNoRace, folderWith } = require('./parts/setup.cjs');
const archiver = require('archiver');

const path = folderWith({ first: 'one', last: 'two' });
const archive = archiver('tar');
let hasEnded = false;
archive.on('end', () => {
  hasEnded = true;
});
for (const name of ['first', 'missing', 'last']) archive.file(path(name), { name });
archive.resume().finalize();
process.once('beforeExit', () => assertNoRace(hasEnded, 'the archive never ended'));
