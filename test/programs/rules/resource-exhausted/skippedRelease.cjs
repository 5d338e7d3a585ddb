// A callback returns without giving its connection back, and a later request gives up.
const pool = {
  free: 1,
  connect(callback) {
    if (this.free === 0) return void setTimeout(() => callback(new Error('no connection')), 100);
    this.free--;
    setImmediate(() => callback(null, {}, () => this.free++));
  },
};

function load(isAllowed, next) {
  pool.connect((error, _client, done) => {
    if (error) return next();
    if (!isAllowed) return next(); // finds: resource-exhausted: This path does not call done, so it never releases the resource from pool.connect(), and a later call gave up waiting.
    done();
    next();
  });
}

load(true, () => load(false, () => load(true, () => {})));
