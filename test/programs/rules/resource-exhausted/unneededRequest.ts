// The program leaves a request pending on purpose.
let requests = 0;
const mutex = { acquire: () => (requests++ === 0 ? Promise.resolve() : new Promise<void>(() => {})) };

await Promise.race(['a', 'b'].map((name) => mutex.acquire().then(() => console.log(name))));
