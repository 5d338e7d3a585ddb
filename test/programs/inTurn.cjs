// Runs the programs that its arguments name in one process. Each starts when the one before has left the event loop empty.
const { writeSync } = require('node:fs');
const { resolve } = require('node:path');
const { pathToFileURL } = require('node:url');

const files = process.argv.splice(2);
const { prepareStackTrace, stackTraceLimit } = Error;

function start(file) {
  for (const event of ['uncaughtException', 'unhandledRejection']) process.removeAllListeners(event);
  Object.assign(Error, { prepareStackTrace, stackTraceLimit });
  for (const descriptor of [2, 1]) writeSync(descriptor, '<next program>\n');
  if (files.length > 0) process.once('beforeExit', () => setImmediate(start, files.shift()));
  if (/\.c[jt]s$/.test(file)) require(resolve(file));
  else import(pathToFileURL(file).href);
}
setImmediate(start, files.shift());
