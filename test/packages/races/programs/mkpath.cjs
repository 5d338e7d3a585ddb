// Two paths with a common parent both find it missing, and both create it: https://github.com/jonvuri/mkpath/issues/1
const { promisify } = require('node:util');
const { assertNoError, folderWith, startApart } = require('./parts/setup.cjs');
const mkpath = promisify(require('mkpath'));

const path = folderWith();
const made = startApart(
  () => mkpath(path('build/scripts')),
  () => mkpath(path('build/styles')),
);
assertNoError('EEXIST', 'a path was not created because its parent appeared meanwhile', made);
