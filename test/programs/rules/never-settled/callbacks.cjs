// Paths that skip a completion callback, in code without promises. The last functions skip theirs on purpose.
const { stat } = require('node:fs');

function measure(file, done) {
  stat(file, (error, stats) => {
    if (error) return; // finds: never-settled: 2 calls of measure returned here without calling done.
    done(null, stats.size);
  });
}

function parse(text, done) {
  setImmediate(() => {
    try {
      done(null, JSON.parse(text));
      // biome-ignore format: the comment must stay on this line
    } catch { /* The error is dropped. */ } // finds: never-settled: A call of parse caught an error here, and did not call done.
  });
}

function look(id, done) {
  Promise.reject(id)
    .then((row) => done(null, row))
    .catch(() => {}); // finds: never-settled: A call of look caught an error here, and did not call done.
}

async function store(row, done) {
  await Promise.reject(row); // finds: never-settled: A call of store threw here before calling done.
  done();
}

function measureAll(files, done) {
  let left = files.length;
  for (const file of files)
    stat(file, () => {
      if (--left === 0) done(null);
    });
}

let isClosed = false;
function later(done) {
  setImmediate(() => {
    if (isClosed) return;
    done();
  });
}

function runIf(condition, action) {
  if (condition) action();
}

function admit(socket, next) {
  if (!socket.token) return socket.close();
  next(null);
}

const done = () => {};
for (const file of [__filename, 'missing', 'gone']) measure(file, done);
parse('{', done);
look(1, done);
store(1, done).catch(done);
measureAll([__filename, __dirname], done);
later(done);
isClosed = true;
runIf(false, done);
admit({ close() {} }, done);
