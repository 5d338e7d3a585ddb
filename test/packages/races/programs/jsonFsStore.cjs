// A load reads the file that an add has truncated and not yet written: https://github.com/alexkwolfe/json-fs-store/issues/12
const { promisify } = require('node:util');
const { assertNoRace, folderWith, startApart } = require('./parts/setup.cjs');
const createStore = require('json-fs-store');

async function main() {
  const store = createStore(folderWith()('store'));
  const add = promisify(store.add);
  await add({ id: 'user', name: 'Ada' });
  await startApart(
    () => add({ id: 'user', name: 'Grace' }),
    () => store.load('user', (_, user) => assertNoRace(user, 'neither the old nor the new object was loaded')),
  );
}

main();
