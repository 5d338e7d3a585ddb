// Generates programs in which two calls update or check one number, in many spellings, each with a correct twin.

const wait = 'const wait = () => new Promise((wake) => setImmediate(wake));';
const names = ['get', 'set', 'peek', 'book', 'level', 'apply', 'tally', 'note', 'zork', 'frob'];

/** Each has the number 1 under the key `id` at first. */
const stores = {
  variable: ['let held = 1;', 'held', 'held = value'],
  field: ['const held = { a: 1 };', 'held[id]', 'held[id] = value'],
  map: ["const held = new Map([['a', 1]]);", 'held.get(id)', 'held.set(id, value)'],
  guardedMap: ["const held = new Map([['a', 1]]);", 'held.get(id)', "if (held.size === 0) throw new Error('empty'); held.set(id, value)"],
  emptyMap: ['const held = new Map();', '(held.get(id) ?? 1)', 'held.set(id, value)'],
  row: ['const held = { a: { n: 1 } };', 'held[id].n', 'held[id].n = value'],
  replacedRow: ['const held = { a: { n: 1 } };', 'held[id].n', 'held[id] = { n: value }'],
  mergedRow: ['const held = { a: { n: 1 } };', 'held[id].n', 'const patch = { n: value }; held[id] = { ...held[id], ...patch }'],
  assignedRow: ['const held = { a: { n: 1 } };', 'held[id].n', 'Object.assign(held[id], { n: value })'],
};

/** How a function of the store waits and answers. */
const styles = {
  async: (head, body, result) => `async function ${head} { await wait(); ${body}; return ${result}; }`,
  reaction: (head, body, result) => `function ${head} { return wait().then(() => { ${body}; return ${result}; }); }`,
  executor: (head, body, result) => `function ${head} { return new Promise((done) => setImmediate(() => { ${body}; done(${result}); })); }`,
};

/** Each defines `job`. An update adds its amount. A check returns whether it has got the only item. */
const jobs = {
  update: (r, w) => `async function job(id, amount) { const old = await ${r}(id); await ${w}(id, old + amount); }`,
  updateInline: (r, w) => `const job = async (id, amount) => ${w}(id, amount + (await ${r}(id)));`,
  updateInChain: (r, w) => `const job = (id, amount) => ${r}(id).then((old) => ${w}(id, old + amount));`,
  updateInLoop: (r, w) =>
    `async function job(id, amount) { let sum = await ${r}(id); for (let i = 0; i < amount; i++) sum++; await ${w}(id, sum); }`,
  updateInLayers: (r, w) => `
    async function plan(id, amount) { return { id, sum: (await ${r}(id)) + amount }; }
    async function carryOut({ id, sum }) { await ${w}(id, sum); }
    async function job(id, amount) { await carryOut(await plan(id, amount)); }`,
  check: (r, w) => `async function job(id) { if ((await ${r}(id)) > 0) { await ${w}(id, 0); return true; } return false; }`,
  checkWithReturn: (r, w) =>
    `async function job(id) { const left = await ${r}(id); if (!left) return false; await ${w}(id, 0); return true; }`,
  checkInPredicate: (r, w) => `
    async function isGone(id) { const isZero = (await ${r}(id)) === 0; return isZero; }
    async function job(id) { if (await isGone(id)) return false; await ${w}(id, 0); return true; }`,
  checkThatThrows: (r, w) => `
    async function demand(id) { if ((await ${r}(id)) < 1) throw new Error('gone'); }
    async function job(id) { try { await demand(id); } catch { return false; } await ${w}(id, 0); return true; }`,
};

const together = [
  "await Promise.all([job('a', 1), job('a', 2)])",
  "await Promise.all([1, 2].map((amount) => job('a', amount)))",
  "await (async () => { const first = job('a', 1); const second = job('a', 2); return [await first, await second]; })()",
];
const inTurn = [
  "[await job('a', 1), await job('a', 2)]",
  "await Promise.all([1, 2].map((amount) => (tail = tail.then(() => job('a', amount)))))",
  `await Promise.all([1, 2].map(async (amount) => {
    while (isBusy) await wait();
    isBusy = true;
    try { return await job('a', amount); } finally { isBusy = false; }
  }))`,
];

/** Returns the files of a faulty program and of its twin. `main.mjs` exports `isRight`. */
export function generateRacePrograms(random) {
  const pick = (list) => list[Math.floor(random() * list.length)];
  const read = pick(names);
  const write = pick(names.filter((name) => name !== read));
  const choice = { store: pick(Object.keys(stores)), style: pick(Object.keys(styles)), job: pick(Object.keys(jobs)) };
  const [state, reading, writing] = stores[choice.store];
  const style = styles[choice.style];
  const store = `${wait}\n${state}\nexport ${style(`${read}(id)`, '', reading)}\nexport ${style(`${write}(id, value)`, writing, '')}`;
  const head = pick([store, `import { ${read}, ${write} } from './store.mjs';\n${wait}`]);
  const isRight = choice.job.startsWith('update') ? `(await ${read}('a')) === 4` : 'results.filter(Boolean).length === 1';
  return [pick(together), pick(inTurn)].map((calls) => ({
    title: Object.values(choice).join('-'),
    files: {
      'store.mjs': store,
      'main.mjs': `${head}
        ${jobs[choice.job](read, write)}
        let tail = Promise.resolve(), isBusy = false;
        const results = ${calls};
        export const isRight = ${isRight};`,
    },
  }));
}
