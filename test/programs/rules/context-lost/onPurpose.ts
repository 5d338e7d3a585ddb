// No finding: callbacks that get a store of their own, leave theirs, or had none.
import { AsyncLocalStorage } from 'node:async_hooks';

const span = new AsyncLocalStorage<string>();
const withSpan = (name: string, body: () => void) => span.run(name, body);

function work(name: string) {
  withSpan(name, () => console.log(span.getStore()));
  span.exit(() => console.log(span.getStore()));
}

work('query');
span.run('request', work, 'query');
span.run('query', work, 'request');
