// Programs and debugger commands whose stops must be the same with and without the tracer.

export interface SteppingCase {
  /** Lines of a module. `//!` sets a breakpoint on its line, with the rest of the line as the condition; `@` sets one at its column. */
  readonly code: readonly string[];
  /** Repeated from the first stop until the program ends. */
  readonly step: 'resume' | 'stepOver' | 'stepInto' | 'stepOut';
  readonly exceptions?: 'uncaught' | 'all';
  /** A documented difference: the traced program has these stops before its last one. */
  readonly addedStops?: readonly string[];
  readonly file?: string;
  readonly thread?: 'worker' | 'child';
}

const inner = ['async function inner(n) {', '  await null;', '  return n + 1;', '}'];
const fail = ['async function fail() {', '  await null;', '  throw new Error("failed");', '}'];
const values = ['async function* values() {', '  yield 1;', '  await null;', '  yield;', '  return 3;', '}'];
/** `main` with this body, awaited by `outer`. */
const main = (...body: string[]): string[] => [
  ...['async function main() {', ...body, '}'],
  ...['async function outer() {', '  await main();', '  return 0;', '}', 'outer();'],
];
const awaits = [...inner, ...main('const a = await inner(1); //!', 'await inner(a)', 'await inner(await inner(a));', 'return a;')];
const loop = [...values, ...main('let sum = 0; //!', 'for await (const v of values()) {', '  sum += v;', '}', 'return sum;')];
const turns = [
  ...['function* task() {', 'const a = yield 1; //!', 'yield;', 'yield* [a];', 'return a;', '}'],
  ...['const own = task();', 'while (!own.next(1).done);'],
];
const caught = [
  ...fail,
  ...main('try {', '  await fail(); //!', '} catch (error) {', '  String(error);', '} finally {', '  Date.now();', '}'),
];
const locked = [
  ...inner,
  'const mutex = { acquire() {}, release() {}, run: (job) => job() };',
  ...main(
    'await mutex.acquire(); //!',
    'mutex.release();',
    'await mutex.run(async () => {',
    '  Date.now();',
    '});',
    'await mutex.run(() => inner(1));',
    'await mutex.run(async () => inner(1));',
  ),
];

export const steppingCases: Readonly<Record<string, SteppingCase>> = {
  'stepping over awaits': { step: 'stepOver', code: awaits },
  'stepping through handlers and events': {
    step: 'stepInto',
    code: [
      'const bus = { emit: () => false, once: (name, listener) => listener() };',
      "const announce = () => bus.emit('ready');",
      'const forward = (req, res) => announce();',
      ...['async function handle(req, res) {', "  bus.emit('request');", '  forward(req, res);', '}'],
      ...main('handle({}, {}); //!', "await new Promise((resolve) => bus.once('ready', resolve));"),
    ],
  },
  'stepping through accesses of shared state': {
    step: 'stepInto',
    code: [
      ...inner,
      ...main(
        'let total = 0; //!',
        'const reset = () => { total = 0; };',
        'const add = async () => { return (total += await inner(1)); };',
        'async function double() {',
        '  const old = total;',
        '  await add();',
        '  if (old >= 0) total = old * 2;',
        '  reset();',
        '}',
        'await double(1);',
      ),
    ],
  },
  'stepping into awaits': { step: 'stepInto', code: awaits },
  'stepping into the uses of a lock': { step: 'stepInto', code: locked },
  'stepping out after an await': { step: 'stepOut', code: main('await null;', 'return 1; //!') },
  'stepping out before an await': { step: 'stepOut', code: main('await null; //!', 'return 1;') },
  'stepping out of an awaited synchronous call': {
    step: 'stepOut',
    code: ['function f() {', 'return 1; //!', '}', ...main('await f();', 'return f();')],
  },
  'stepping over the end of a body': { step: 'stepOver', code: main('await null; //!', 'Date.now();') },
  'stepping over an empty return': { step: 'stepOver', code: main('await null; //!', 'if (main) return', 'Date.now();') },
  'stepping into a returned promise': { step: 'stepInto', code: [...inner, ...main('await null; //!', 'return inner(1);')] },
  'stepping over a return in try and finally': {
    step: 'stepOver',
    code: main('try {', 'return await 1; //!', '} finally {', 'await null;', '}'),
  },
  'stepping into catch and finally': { step: 'stepInto', code: caught },
  'stepping over for await': { step: 'stepOver', code: loop },
  'stepping into a generator': { step: 'stepInto', code: loop },
  'stepping over a break in for await': {
    step: 'stepOver',
    code: [...values, ...main('for await (const v of values()) {', 'if (v) break; //!', '}', 'return 1;')],
  },
  'stepping into arrow functions': { step: 'stepInto', code: [...inner, 'const f = async (n) => inner(n);', ...main('await f(1); //!')] },
  'stepping into a method': {
    step: 'stepInto',
    code: ['class A {', 'async run(n = 1) {', 'await n;', '}', '}', ...main('await new A().run(); //!')],
  },
  'stepping into Promise.all': { step: 'stepInto', code: [...inner, ...main('await Promise.all([inner(1), inner(2)]); //!', 'return 1;')] },
  'stepping into timers and output': {
    step: 'stepInto',
    code: main('console.log(1); //!', 'await new Promise((done) => setTimeout(done, 1));', 'return 1;'),
  },
  'stepping over top-level awaits': {
    step: 'stepOver',
    code: [...inner, 'await inner(1); //!', 'const a = await inner(2);', 'String(a);'],
  },
  'stepping in TypeScript': {
    step: 'stepInto',
    file: 'program.mts',
    code: [...inner, ...main('const a: number = await inner(1 as number); //!', 'return a;')],
  },
  'stepping in CommonJS': { step: 'stepInto', file: 'program.cjs', code: awaits },
  'stepping in a worker': { step: 'stepInto', thread: 'worker', code: awaits },
  'stepping in a child process': { step: 'stepInto', thread: 'child', code: awaits },
  'breakpoints on lines with only braces or a header': {
    step: 'resume',
    code: ['async function f() { //!', 'Date.now();', 'try { //!', 'await null;', '} finally { //!', 'Date.now();', '}', '} //!', 'f();'],
  },
  'breakpoints in callbacks': {
    step: 'resume',
    code: [...inner, 'inner(1).then(', '  (n) => String(n), //!', ');', 'Promise.all(', '  [1].map(inner), //!', ');'],
  },
  'breakpoints in functions on one line': {
    step: 'resume',
    code: ['async function f() { await 1; } //!', 'f().then(', '  async (n) => String(n), //!', ');'],
  },
  'column breakpoints': {
    step: 'resume',
    code: [...inner, ...main('const a = [await inner(1), await @inner(2), await @inner(3)]; @return a;')],
  },
  'a conditional breakpoint': { step: 'resume', code: main('for (let i = 0; i < 5; i++) {', 'await i; //! i % 2 === 1', '}') },
  'an uncaught exception after an await': { step: 'resume', exceptions: 'uncaught', code: [...fail, ...main('await fail();')] },
  'an uncaught exception before an await': {
    step: 'resume',
    exceptions: 'uncaught',
    code: ['setImmediate(async () => {', 'null.property;', '});'],
  },
  'an uncaught exception in a generator': {
    step: 'resume',
    exceptions: 'uncaught',
    code: ['async function* g() {', 'yield 1;', 'throw new Error();', '}', ...main('for await (const v of g()) String(v); //!')],
  },
  'steps over the turns of a generator': { step: 'stepOver', code: turns, addedStops: ['task 7:1', 'task 7:1'] },
  'steps into the turns of a generator': { step: 'stepInto', code: turns.filter((line) => line !== 'return a;') },
  'an uncaught exception in a synchronous generator': {
    step: 'resume',
    exceptions: 'uncaught',
    file: 'program.cjs',
    code: ['function* g() {', 'yield 1;', 'throw new Error();', '}', '[...g()];'],
  },
  'an uncaught exception in for await': {
    step: 'resume',
    exceptions: 'uncaught',
    code: main('for await (const v of [1]) { //!', 'throw new Error();', '}'),
  },
  'an uncaught exception in a timer': { step: 'resume', exceptions: 'uncaught', code: ['setTimeout(() => { throw new Error(); }, 1);'] },
  'an uncaught exception in top-level code': {
    step: 'resume',
    exceptions: 'uncaught',
    file: 'program.cjs',
    code: [...inner, 'throw new Error();'],
  },
  'an uncaught exception in a listener': {
    step: 'resume',
    exceptions: 'uncaught',
    code: ['process.on("exit", () => { throw new Error(); });'],
  },
  'a caught exception, if only uncaught ones stop': { step: 'resume', exceptions: 'uncaught', code: caught },
  'a caught exception': { step: 'resume', exceptions: 'all', code: caught },
  'a fatal exception, if all stop': { step: 'resume', exceptions: 'all', code: [...fail, ...main('await fail();')] },
};
