// Runs the programs that its arguments name in one process, one after the other. Unlike inTurn.cjs, it prints nothing between them.
const { pathToFileURL } = require('node:url');
const files = process.argv.splice(2);

(function next() {
  const file = files.shift();
  if (files.length > 0) process.once('beforeExit', () => setImmediate(next));
  import(pathToFileURL(file));
})();
