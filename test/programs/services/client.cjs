// Sends commands that succeed, fail, block, wait behind another one, or are answered while the thread is busy.
// The second argument is a folder that gets a file for each command that the server has answered.
const { existsSync } = require('node:fs');
const { send, disconnect } = require('./redis.cjs');
const secret = ['hu', 'sh'].join('');
const sleep = (ms) => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, ms);

const save = async () => await send('SET', secret, secret);
const count = async () => await send('INCR', secret);
const consume = async () => await send('BLPOP', secret, 1);
const read = async () => await send('GET', secret);
async function pingWhileBusy() {
  process.nextTick(() => {
    while (!existsSync(`${process.argv[3]}/PING`)) sleep(10);
    sleep(100);
  });
  await send('PING');
}

(async () => {
  await save();
  await count();
  await Promise.all([consume(), read()]);
  await pingWhileBusy();
  disconnect();
})();
