// Coroutines that end in each possible way, and generators that are only iterators. The names of the latter start with `plain`.
import { Readable } from 'node:stream';

function roundRobin(...ready) {
  while (ready.length > 0) {
    const task = ready.shift();
    if (!task.next().done) ready.push(task);
  }
}
function drive(task) {
  const step = (answer) => {
    const { done, value } = task.next(answer);
    return done ? value : value.then(step);
  };
  return step();
}

function* plainRange(count) {
  for (let at = 0; at < count; at++) yield at;
}
function* rest() {
  yield;
}
function* ping() {
  for (const at of plainRange(2)) yield `ping ${at}`;
}
function* pong() {
  yield* rest();
}
roundRobin(ping(), pong());

function* closed() {
  try {
    yield;
  } finally {
    console.log('cleaned up');
  }
}
function* failed() {
  yield;
}
function* recovered() {
  try {
    yield;
  } catch {
    return;
  }
}
function* abandoned() {
  yield 'first';
}
const stepped = [closed(), failed(), recovered(), abandoned()];
for (const each of stepped) each.next();
stepped[0].return();
stepped[2].throw(new Error('caught'));
try {
  stepped[1].throw(new Error('passed on'));
} catch {}

async function load() {
  await null;
}
const wrap = (body) => drive(body());
const checkout = () =>
  wrap(function* () {
    yield load();
  });
await checkout();

function* plainIds() {
  for (let id = 0; ; id++) yield id;
}
function* plainTimes() {
  yield;
}
function* plainZip(...sources) {
  for (;;) yield sources.map((source) => source.next().value);
}
function* plainRows() {
  yield 'header';
  yield* plainRange(3);
}
const ids = plainIds();
ids.next().value;
await new Promise((resolve) => setImmediate(() => resolve(ids.next().value)));
const [pair] = plainZip(plainIds(), plainIds());
const rows = plainRows();
for (let row = rows.next(); !row.done; row = rows.next()) await null;
console.log(pair, [...plainTimes()], new Set(plainRows()), await Readable.from(plainRows()).toArray());
