// No finding: a plugin looks like a middleware, but only initializes a variable that other code waits for.
import { setTimeout as sleep } from 'node:timers/promises';

let base;

function plugin(options, done) {
  base = options.url;
  done();
}

async function report() {
  await sleep(5);
  console.log(base);
}

setImmediate(plugin, { url: '/' }, () => {});
await report();
