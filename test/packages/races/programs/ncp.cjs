// Two copies over the same file both find it, and both delete it: https://github.com/AvianFlu/ncp/issues/142
const { assertNoRace, folderWith, startApart } = require('./parts/setup.cjs');
const { ncp } = require('ncp');

const path = folderWith({ 'source/index.html': 'new', 'site/index.html': 'old' });
const isSecondDeletion = (error) => error?.code === 'ENOENT' && error.syscall === 'unlink';

// ncp can call back more than once, so a promise would hide the error.
function copy() {
  ncp(path('source'), path('site'), { stopOnError: true }, (error) => assertNoRace(!isSecondDeletion(error), 'a file was deleted twice'));
}

startApart(copy, copy);
