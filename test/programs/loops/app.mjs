// Each loop runs beside some work, whose end changes its condition. The program then goes on to the next one.
import { setInterval as ticks, setTimeout as sleep, setImmediate as turn } from 'node:timers/promises';
import { isStopped, stop } from './flag.mjs';

const pause = (ms) => new Promise((resolve) => setTimeout(resolve, ms));
let isDone = false;

class Service {
  #isRunning = true;
  async run() {
    while (this.#isRunning) await pause(10);
  }
  stop() {
    this.#isRunning = false;
  }
}

const service = new Service();
const controller = new AbortController();
const pending = new Set([1]);
const loops = {
  async variable() {
    while (!isDone) await sleep(10);
  },
  async breaking(state) {
    for (;;) {
      await sleep(10);
      if (state.isDone) break;
    }
  },
  async computing(state) {
    do {
      for (const end = performance.now() + 2; performance.now() < end; );
      await turn();
    } while (!state.isDone);
  },
  async signal() {
    while (!controller.signal.aborted) await sleep(10);
  },
  field: () => service.run(),
  async imported() {
    while (!isStopped) await sleep(10);
  },
  async set() {
    for (let tries = 0; tries < 1000; tries++) {
      if (pending.size === 0) return;
      await sleep(10);
    }
  },
  async iterating(state) {
    for await (const _ of ticks(10)) if (state.isDone) break;
  },
  interval: (state) =>
    new Promise((resolve) => {
      const timer = setInterval(() => {
        if (!state.isDone) return;
        clearInterval(timer);
        resolve();
      }, 10);
    }),
  restarting: (state) =>
    new Promise(function poll(resolve) {
      if (state.isDone) resolve();
      else setTimeout(() => poll(resolve), 10);
    }),
};
const ends = {
  variable: () => (isDone = true),
  signal: () => controller.abort(),
  field: () => service.stop(),
  imported: stop,
  set: () => pending.clear(),
};

async function work(state, end) {
  await sleep(200);
  state.isDone = true;
  end?.();
}

for (const [name, loop] of Object.entries(loops)) {
  const state = { isDone: false };
  performance.mark(name);
  void work(state, ends[name]);
  await loop(state);
}
performance.mark('end');
