// The source of three philosophers who take their forks in a cycle.

export const mutexes = `class Mutex {
  #line = [];
  #isTaken = false;
  async acquire(timeoutMs) {
    if (this.#isTaken) await new Promise((pass, fail) => { this.#line.push(pass); if (timeoutMs) setTimeout(fail, timeoutMs); });
    this.#isTaken = true;
  }
  release() { const pass = this.#line.shift(); if (pass) pass(); else this.#isTaken = false; }
  runExclusive(job) { return this.acquire.call(this).then(job).finally(() => this.release()); }
}
const forks = [new Mutex(), new Mutex(), new Mutex()];
let calls = 0;
let turn = 0;
const right = (i) => (calls++, (i + 1) % 3);
const rightFork = (i) => forks[right(i)];
const nextFork = () => rightFork(turn++);
const handleOf = (i) => ({ acquire: () => forks[i % 3].acquire(), release() {} });
process.on('exit', () => console.log(calls));
`;

export function meal(second: string, { first = 'forks[i]', timeout = '' } = {}): string {
  return `async function eat(i) {
    await ${first}.acquire();
    await ${second}.acquire(${timeout});
    ${second}.release();
    ${first}.release();
  }
  [0, 1, 2].forEach((i) => eat(i));`;
}
