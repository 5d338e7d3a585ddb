// Of two saves of one object, the earlier one can rename its file last: https://github.com/flosse/json-file-store/issues/22
const { promisify } = require('node:util');
const { assertNoRace, folderWith, startApart } = require('./parts/setup.cjs');
const Store = require('jfs');

async function main() {
  const store = new Store(folderWith()('store'));
  let version = 0;
  const save = () => promisify(store.save).call(store, 'document', { version: ++version });
  await startApart(save, save);
  assertNoRace(store.getSync('document').version === 2, 'the older version has replaced the newer one');
}

main();
