// Generates programs in which a consumer wants three items, in many spellings: one that gets too few, and two correct twins.

const names = ['pull', 'feed', 'recv', 'post', 'down', 'up', 'zork', 'frob', 'next', 'offer'];

/** Each defines `TAKE`, which waits for the next call of `GIVE`. */
const primitives = {
  list: 'const parked = []; const TAKE = () => new Promise((wake) => parked.push(wake)); const GIVE = () => parked.shift()(1);',
  resolvers: 'let slot; function TAKE() { slot = Promise.withResolvers(); return slot.promise; } function GIVE() { slot.resolve(1); }',
  gate: `const gate = new (class { async pass() { await new Promise((wake) => { this.open = wake; }); } })();
    const TAKE = () => gate.pass(); const GIVE = () => gate.open();`,
  emitter: `import events from 'node:events'; const hub = new events();
    const TAKE = () => events.once(hub, 'piece'); const GIVE = () => hub.emit('piece');`,
  stream: `let source; const reader = new ReadableStream({ start(controller) { source = controller; } }).getReader();
    const TAKE = () => reader.read(); const GIVE = () => source.enqueue(1);`,
};

const helpers = {
  plain: 'const obtain = () => TAKE();',
  awaiting: 'async function obtain() { return await TAKE(); }',
  returning: 'async function obtain() { return TAKE(); }',
  chained: 'const obtain = () => TAKE().then((item) => [item]);',
  raced: 'const obtain = () => Promise.race([TAKE()]);',
  gathered: 'const obtain = () => Promise.all([TAKE()]);',
};

const countedLoops = {
  none: 'await obtain(); await obtain(); await obtain();',
  upward: 'for (let at = 0; at < 3; at += 1) await obtain();',
  downward: 'let due = 3; while (due--) await obtain();',
  list: 'for (const _ of [1, 2, 3]) await obtain();',
  filling: 'const got = []; do got.push(await obtain()); while (got.length < 3);',
  leaving: 'let got = 0; while (true) { await obtain(); got++; if (got === 3) break; }',
};

const idleLoops = {
  endless: 'for (;;) await obtain();',
  flag: 'for (let round = 0; !globalThis.isClosed; round++) await obtain();',
  batches: 'while (true) for (const _ of [1, 2]) await obtain();',
  sentinel: "while ((await obtain()) !== 'end');",
  failures: 'let failures = 0; while (failures < 3) try { await obtain(); } catch { failures++; }',
};

const starts = {
  dropped: 'void consumer();',
  awaited: 'async function main() { await consumer(); } void main();',
  gathered: 'async function main() { await Promise.all([consumer()]); } void main();',
};

/** The export `isRight` of each `main.mjs` has the result when the process ends. */
export function generateWaitPrograms(random: () => number) {
  const pick = (choices) => choices[Math.floor(random() * choices.length)];
  const [primitive, helper, counted, idle, start] = [primitives, helpers, countedLoops, idleLoops, starts].map((each) =>
    pick(Object.keys(each)),
  );
  const take = pick(names);
  const give = pick(names.filter((name) => name !== take));
  const named = (text) => text.replaceAll('TAKE', take).replaceAll('GIVE', give);
  const queue = `${primitives[primitive]}\n${helpers[helper]}`;
  const head = random() < 0.5 ? queue : "import { obtain, GIVE } from './queue.mjs';";
  const write = (title, body, items, call) => ({
    title: `${primitive}-${helper}-${title}`,
    files: {
      'queue.mjs': named(`${queue}\nexport { obtain, GIVE };`),
      'main.mjs': named(`${head}
        export let isRight = false;
        async function consumer() { ${body} }
        ${call}
        for (let item = 0; item < ${items}; item++) { await new Promise(setImmediate); GIVE(); }`),
    },
  });
  const counting = `${countedLoops[counted]} isRight = true;`;
  return [
    write(`${counted}-${start}-short`, counting, pick([0, 1, 2, 2]), starts[start]),
    write(`${counted}-${start}-served`, counting, 3, starts[start]),
    write(`${idle}-idle`, `isRight = true; ${idleLoops[idle]}`, 3, starts.dropped),
  ];
}
