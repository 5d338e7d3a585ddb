// A chain of `then` starts at a promise that no line of the program has created.
const { PassThrough } = require('node:stream');

const rows = new PassThrough({ objectMode: true });
rows.write('first');
rows
  .toArray() // The stream never ends.
  .then(console.log); // finds: never-settled: This callback never ran: it was still waiting for the promise that rows.toArray returned at libraryChain.cjs:7.
