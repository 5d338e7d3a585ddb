// A folder is removed between the mkdir that finds it and the stat that checks it: https://github.com/substack/node-mkdirp/pull/92
const { mkdirSync } = require('node:fs');
const { rm } = require('node:fs/promises');
const { promisify } = require('node:util');
const { assertNoError, folderWith, startApart } = require('./parts/setup.cjs');
const mkdirp = promisify(require('mkdirp'));

const cache = folderWith()('cache');
mkdirSync(cache);
startApart(
  () => assertNoError('EEXIST', 'mkdirp reported EEXIST for a folder', mkdirp(cache)),
  () => rm(cache, { recursive: true }),
);
