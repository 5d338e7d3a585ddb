// Sends commands that succeed, fail, block, wait behind another one, or are answered while the thread is busy.
const { send, disconnect } = require('./redis.cjs');
const secret = ['hu', 'sh'].join('');

const save = async () => await send('SET', secret, secret);
const count = async () => await send('INCR', secret);
const consume = async () => await send('BLPOP', secret, 1);
const read = async () => await send('GET', secret);
async function pingWhileBusy() {
  process.nextTick(() => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 100));
  await send('PING');
}

(async () => {
  await save();
  await count();
  await Promise.all([consume(), read()]);
  await pingWhileBusy();
  disconnect();
})();
