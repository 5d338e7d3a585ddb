// Random programs that hold locks and connections. Each is written with `using` and with `try … finally`, on the same lines.

import * as fc from 'fast-check';

export type Form = 'using' | 'finally';

/** The lines before and after the code that uses a resource. `name` is its variable. */
type Scope = (name: string, lock: string) => Readonly<Record<Form, readonly [open: string, close: string]>>;

const released = (name: string, value: string, release: string): readonly [string, string] => [
  `{ const ${name} = ${value}; try {`,
  `} finally { ${release}; } }`,
];
const synchronous = (name: string, value: string) => released(name, value, `${name}[Symbol.dispose]()`);
const awaited = (name: string, value: string) => released(name, value, `await ${name}[Symbol.asyncDispose]()`);
const connection =
  (close: string): Scope =>
  (name) => ({ using: [`{ await using ${name} = connect(${close});`, '}'], finally: awaited(name, `connect(${close})`) });

const scopes: Readonly<Record<string, Scope>> = {
  lock: (name, lock) => ({
    using: [`{ using ${name} = await ${lock}.lock();`, '}'],
    finally: released(name, `await ${lock}.lock()`, `${name}.release()`),
  }),
  asyncLock: (name, lock) => ({
    using: [`{ await using ${name} = await ${lock}.lock();`, '}'],
    finally: awaited(name, `await ${lock}.lock()`),
  }),
  stack: (name, lock) => ({
    using: [`{ using ${name} = new DisposableStack(); ${name}.use(await ${lock}.lock());`, '}'],
    finally: synchronous(name, `await ${lock}.lock()`),
  }),
  deferred: (name, lock) => ({
    using: [`{ using all = new DisposableStack(); const ${name} = await ${lock}.lock(); all.defer(() => ${name}.release());`, '}'],
    finally: released(name, `await ${lock}.lock()`, `${name}.release()`),
  }),
  two: (name, lock) => ({
    using: [`{ await using ${name} = await ${lock}.lock(), other = connect(turn);`, '}'],
    finally: [
      `${awaited(name, `await ${lock}.lock()`)[0]} ${awaited('other', 'connect(turn)')[0]}`,
      `${awaited('other', '')[1]} ${awaited(name, '')[1]}`,
    ],
  }),
  loop: (name) => ({
    using: [`for (await using ${name} of [connect(turn), connect(turn)]) {`, '}'],
    finally: [`for (const ${name} of [connect(turn), connect(turn)]) { try {`, awaited(name, '')[1]],
  }),
  quick: connection('() => {}'),
  slow: connection('turn'),
  stuck: connection('() => new Promise(() => {})'),
};

const library = `const turn = () => new Promise((resolve) => setImmediate(resolve));
async function fail() { await turn(); throw new Error('failed'); }
class Mutex {
  #last = Promise.resolve();
  async lock() {
    const [before, { promise, resolve: release }] = [this.#last, Promise.withResolvers()];
    this.#last = promise;
    await before;
    return { release, [Symbol.dispose]: release, async [Symbol.asyncDispose]() { release(); } };
  }
}
const connect = (close) => ({ async [Symbol.asyncDispose]() { await close(); } });`;

interface Call {
  readonly held: readonly (readonly [scope: string, lock: number])[];
  readonly body: string;
}

const call: fc.Arbitrary<Call> = fc.record({
  held: fc.array(fc.tuple(fc.constantFrom(...Object.keys(scopes)), fc.nat(1)), { minLength: 1, maxLength: 3 }),
  body: fc.constantFrom('', 'await turn();', 'await fail();', 'if (seen > 0) return;'),
});

/** Two concurrent calls that share two locks and a counter. */
export const scene: fc.Arbitrary<readonly Call[]> = fc.tuple(call, call);

export function programOf(scenes: readonly (readonly Call[])[], form: Form): string {
  const lines = scenes.flatMap((calls, at) => [
    `const locks${at} = [new Mutex(), new Mutex()]; let count${at} = 0;`,
    ...calls.flatMap((each, index) => functionOf(each, at, `call${at}_${index}`, form)),
  ]);
  return [library, ...lines].join('\n');
}

function functionOf({ held, body }: Call, scene: number, name: string, form: Form): readonly string[] {
  const written = held.map(([scope, lock], at) => scopes[scope](`held${at}`, `locks${scene}[${lock}]`)[form]);
  return [
    `async function ${name}() {`,
    `const seen = count${scene};`,
    ...written.map(([open]) => open),
    body,
    ...written.map(([, close]) => close).reverse(),
    `count${scene} = seen + 1;`,
    '}',
    `for (const _ of [1, 2]) ${name}().then(() => console.log('${name} returned'), () => console.log('${name} threw'));`,
  ];
}
