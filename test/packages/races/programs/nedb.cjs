// Two loads of one database rename the same temporary file: https://github.com/louischatriot/nedb/issues/534
const { promisify } = require('node:util');
const { assertNoError, folderWith, startApart } = require('./parts/setup.cjs');
const Datastore = require('nedb');

const filename = folderWith({ 'users.db': '{"_id":"1","name":"Ada"}\n' })('users.db');

function load() {
  const database = new Datastore({ filename });
  return promisify(database.loadDatabase).call(database);
}

assertNoError('ENOENT', 'the temporary file of a load was gone', startApart(load, load));
