// A comment `path → text` says what the debugger shows when it first stops on that line. `*` stands for any text.

import { Worker } from 'node:worker_threads';

const name = 'module';
const mark = () => undefined;

function blocks(flag) {
  const outer = 1;
  if (flag) {
    const name = 'block';
    const inner = 2;
    mark(outer, inner, name); // name → 'block'; inner → 2; flag → true
  }
  mark(); // name → 'module'; inner → No value*; outer → 1
  try {
    const tried = 3;
    throw new Error(String(tried));
  } catch (error) {
    mark(error); // tried → No value*; error → Error('3')
  }
  const readers = [];
  for (let i = 0; i < 3; i++) {
    const double = 2 * i;
    readers.push(() => {
      return double; // i → 1; double → 2; outer → 1; inner → No value*
    });
  }
  readers[1](); // i → No value*; error → No value*; readers.length → 3
}

class Account {
  #balance = 5;
  owner = { name: 'ada' };
  get balance() {
    return this.#balance;
  }
  add(cents) {
    mark(); // this.#balance → 5; this.owner.name → 'ada'
    this.#balance += cents;
  }
}

function objects() {
  const item = { count: 1, label: 'a, b: {c}' };
  const order = { item, tags: ['x'], gone: true };
  item.count = 2; // order.item.count → 1; item.label → 'a, b: {c}'; order.other → undefined
  order.tags.push('y');
  delete order.gone;
  mark(order.other);
  mark(); // order → { item: { count: 2, label: 'a, b: {c}' }, tags: ['x', 'y'] }; order.tags[1] → 'y'
  const stock = new Map([['a', 1]]);
  stock.set('b', 2);
  stock.delete('a');
  mark(); // stock → Map(1) { 'b' => 2 }; stock.size → 1; stock.get('b') → Code can’t be evaluated in a recording*
  const account = new Account();
  account.add(account.balance);
  mark(); // account.balance → last seen as 5*
}

function doubts() {
  const list = [2, 1];
  list.sort();
  mark(); // list → unknown (changed since), was [2, 1] at values.mjs:*; list[0] → unknown*
  const [read, unread, defined] = [{ n: 1 }, { n: 1 }, { n: 1 }];
  Reflect.set(read, 'n', 2);
  Reflect.set(unread, 'n', 2);
  Object.defineProperty(defined, 'n', { value: 2 });
  mark(); // read.n → unknown (changed without a record), was 1*; unread.n → last seen as 1*; defined → last seen*
  mark(read.n); // read.n → 2
  const parsed = JSON.parse('{"inner":{"n":1}}');
  const { inner } = parsed;
  inner.n = 2;
  mark(); // parsed.inner.n → last seen as 1*
  let sum = 0;
  const totals = { n: 0 };
  for (let i = 0; i < 5000; i++) {
    sum += 1;
    totals.n = i;
  }
  mark(); // sum → unknown (code ran without records)*; totals.n → unknown*; totals → *?*
  return sum; // sum → 5000
}

function* numbers() {
  yield 1;
}

function schedule(delayMs) {
  numbers().next();
  setTimeout(function later() {
    new Worker(new URL('./worker.mjs', import.meta.url)); // delayMs → 1
  }, delayMs);
}

blocks(name === 'module');
objects();
doubts();
schedule(1);
