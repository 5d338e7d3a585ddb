// Two copies into one new folder both try to create it: https://github.com/jprichardson/node-fs-extra/issues/967
const { assertNoError, folderWith, startApart } = require('./parts/setup.cjs');
const { copy } = require('fs-extra');

const path = folderWith({ 'public/index.html': 'page', 'assets/logo.svg': 'logo' });
const copies = startApart(
  () => copy(path('public'), path('site')),
  () => copy(path('assets'), path('site')),
);
assertNoError('EEXIST', 'a copy failed because the other one had created the folder', copies);
