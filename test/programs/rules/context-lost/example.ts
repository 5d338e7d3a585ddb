// All callbacks run in the context of the first request, which has opened the connection.
import { AsyncLocalStorage } from 'node:async_hooks';

const user = new AsyncLocalStorage<string>();
const waiting: (() => void)[] = [];

function whenConnected(callback: () => void) {
  if (waiting.push(callback) > 1) return;
  setImmediate(() => {
    for (const run of waiting) run();
  });
}

function handle() {
  whenConnected(() => console.log(user.getStore())); // finds: context-lost: The callback passed to whenConnected ran with the AsyncLocalStorage store of another caller.
}

user.run('ada', handle);
user.run('bob', handle);
