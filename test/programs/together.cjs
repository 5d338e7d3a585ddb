// Runs the programs that its arguments name in one process, all at once.
const { pathToFileURL } = require('node:url');

for (const file of process.argv.splice(2)) import(pathToFileURL(file));
