// Generates programs that print, with each line, the queue that must run it.
//
//     setTimeout(() => { console.log('timers 1'); (async () => { console.log('timers 2'); await null; console.log('microtasks 3'); })(); });
//
// The queue follows from where a statement stands, so the generator needs no model of the order.

type Format = 'cjs' | 'mjs';

/** Of the statement that is written next. An `await` changes the queue for the rest of its function. */
interface Place {
  queue: string;
  readonly depth: number;
  readonly canAwait: boolean;
  readonly format: Format;
}

/** Returns the files by name. The entry is `main.cjs` or `main.mjs`, and has `size` statements. `random`: in [0, 1). */
export function generateQueueProgram(random: () => number, format: Format, size: number): Readonly<Record<string, string>> {
  const files = {};
  let lastId = 0;
  const pick = (...items) => items[Math.floor(random() * items.length)];
  const print = (queue: string): string => `\nconsole.log('${queue} ${++lastId}');\n`;

  function statements(at: Place, count: number = pick(0, 1, 1, 2)): string {
    let code = pick(true, true, false) ? print(at.queue) : '';
    for (let left = at.depth < 3 ? count : 0; left > 0; left--) {
      const forms = at.canAwait && pick(true, false, false) ? suspending : immediate;
      code += `${pick(...forms)(at)};\n`;
      if (forms === suspending) at.queue = 'microtasks';
      if (pick(true, false)) code += print(at.queue);
    }
    return code;
  }

  const body = (at: Place, queue: string, canAwait = false): string => statements({ ...at, depth: at.depth + 1, queue, canAwait });
  const callback = (at: Place, queue: string): string =>
    pick(true, false, false) ? `async () => {${body(at, queue, true)}}` : `() => {${body(at, queue)}}`;
  const job = (at: Place): string => callback(at, 'microtasks');
  const thenable = (at: Place): string => `{ then(resolve) {${body(at, 'microtasks')} resolve(); } }`;
  const asyncGenerator = (at: Place): string =>
    `(async function* () {${body(at, at.queue, true)} yield 1; ${body(at, 'microtasks', true)}})()`;
  const promise = (at: Place): string => (at.depth < 3 ? pick(...promises)(at) : 'Promise.resolve()');
  const member = (at: Place): string => promise({ ...at, depth: at.depth + 1 });

  function moduleText(at: Place, count?: number): string {
    const importCount = at.canAwait && at.depth < 2 ? pick(0, 0, 1, 2) : 0;
    const imports = Array.from({ length: importCount }, () => `import '${addModule(at, 'script', pick('cjs', 'mjs'))}';\n`);
    const head = at.format === 'mjs' ? "import fs from 'node:fs';" : "const fs = require('node:fs');";
    return `${head}\n${imports.join('')}${statements(at, count)}`;
  }

  function addModule({ depth }: Place, queue: string, format: Format): string {
    const name = `module${++lastId}.${format}`;
    files[name] = moduleText({ depth: depth + 1, queue, format, canAwait: format === 'mjs' });
    return `./${name}`;
  }

  const promises = [
    (at) => `(async () => {${body(at, at.queue, true)}})()`,
    (at) => `(async () => {${body(at, at.queue)} return ${pick(member, thenable)(at)}; })()`,
    (at) => `${member(at)}.${pick('then', 'finally')}(${job(at)})`,
    (at) => `Promise.reject(1).catch(${job(at)})`,
    (at) => `(async () => {${body(at, at.queue, true)} throw 1; })().then(null, ${job(at)})`,
    (at) => `Promise.resolve(${thenable(at)})`,
    (at) => `Promise.${pick('all', 'race', 'any', 'allSettled')}([${member(at)}, ${member(at)}])`,
    (at) => `new Promise((resolve) => {${body(at, at.queue)} ${pick('setTimeout', 'setImmediate', 'process.nextTick')}(resolve); })`,
    (at) => `${asyncGenerator(at)}.next()`,
    (at) => `import('${addModule(at, 'script', pick('cjs', 'mjs'))}')`,
    () => "fs.promises.stat('.')",
  ];

  const immediate = [
    ...promises,
    (at) => `setTimeout(${callback(at, 'timers')}, ${pick(0, 1, 3)})`,
    (at) => `{ let left = 2; const timer = setInterval(() => { if (--left === 0) clearInterval(timer); ${body(at, 'timers')} }); }`,
    (at) => `setImmediate(${callback(at, 'immediates')})`,
    (at) => `process.nextTick(${callback(at, 'nextTick')})`,
    (at) => `queueMicrotask(${job(at)})`,
    (at) => `fs.${pick('stat', 'readFile')}('main.${format}', ${callback(at, 'io')})`,
    (at) => `for (const _ of (function* () {${body(at, at.queue)} yield 1; ${body(at, at.queue)}})()) {${body(at, at.queue)}}`,
    (at) => `{ const it = (function* () {${body(at, at.queue)} yield; ${body(at, 'timers')}})(); it.next(); setTimeout(() => it.next()); }`,
    // `require` is a call within a step.
    (at) => (at.format === 'cjs' ? `require('${addModule(at, at.queue, 'cjs')}')` : ''),
  ];

  const suspending = [
    () => 'await null',
    (at) => `await ${promise(at)}`,
    (at) => `await ${thenable(at)}`,
    (at) => `try { await Promise.reject(1); } catch {${body(at, 'microtasks', true)}}`,
    (at) => `for await (const _ of ${asyncGenerator(at)}) {${body(at, 'microtasks', true)} ${pick('', 'break')}}`,
    (at) => `for await (const _ of [1, ${member(at)}]) {${body(at, 'microtasks', true)}}`,
  ];

  files[`main.${format}`] = moduleText({ depth: 0, queue: 'script', format, canAwait: format === 'mjs' }, size);
  return files;
}
