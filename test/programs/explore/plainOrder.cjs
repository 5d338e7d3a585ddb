// A preload that runs a generated program in one given order, without Trace Concurrency. Its last line has the number of options at each choice.
//
// ORDER has the index of the option for each choice. A timer of 100 ms or more belongs to a loop that polls. If firing it only starts it
// again, nothing has changed, so it waits for another step. The clocks advance by TICK_MS at each reading.

const fs = require('node:fs');
const order = JSON.parse(process.env.ORDER);
const options = [];
const pending = new Set();
const nextTurn = setImmediate;
let isLivelock = false;
let last;

globalThis.setTimeout = (run, ms) => {
  const isIdle = ms >= 100 && last?.ms === ms;
  const timer = { run, ms, isIdle };
  if (isIdle) last.wasIdle = true;
  pending.add(timer);
  return timer;
};
globalThis.clearTimeout = (timer) => pending.delete(timer);

let nowMs = 1000;
const readClock = () => (nowMs += Number(process.env.TICK_MS));
performance.now = readClock;
globalThis.Date = class extends Date {
  static now = readClock;
  constructor() {
    super(readClock());
  }
};

// An operation takes place in one step, and completes in a later one.
for (const name of ['mkdir', 'rmdir', 'readdir', 'rename'])
  fs.promises[name] = (...args) =>
    new Promise((resolve, reject) => {
      const run = () => {
        try {
          const result = fs[`${name}Sync`](...args);
          pending.add({ run: () => resolve(result) });
        } catch (error) {
          pending.add({ run: () => reject(error) });
        }
      };
      pending.add({ run });
    });

function turn() {
  if (last !== undefined && !last.wasIdle) for (const each of pending) each.isIdle = false;
  const awake = [...pending].filter(({ isIdle }) => !isIdle);
  isLivelock = awake.length === 0 && pending.size > 0;
  if (awake.length === 0) return;
  last = awake[order[options.length] ?? 0];
  options.push(awake.length);
  pending.delete(last);
  nextTurn(turn);
  last.run();
}

globalThis.startOrder = () => nextTurn(turn);
process.on('exit', () => fs.writeSync(2, `\n${JSON.stringify({ options, isLivelock })}`));
