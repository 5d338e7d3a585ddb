// Races of several kinds, each with a line that prints its wrong result.
import { once } from 'node:events';
import { createServer, request } from 'node:http';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setImmediate as turn } from 'node:timers/promises';
import { createCache, createSettings, createStore, renderLater } from 'settings';

const account = { balance: 0, entries: 0 };
async function deposit(amount) {
  account.entries++;
  const before = account.balance;
  await turn();
  account.balance = before + amount;
}
await Promise.all([deposit(10), deposit(20)]);
for (let count = 0; count < 20; count++) await deposit(1);
console.log(`balance ${account.balance} after ${account.entries} entries`);

let nextTicket = 0;
async function takeTicket(name) {
  await turn();
  return `${name}${nextTicket++}`;
}
const tickets = await Promise.all([takeTicket('a'), takeTicket('b')]);
console.log(`ticket ${tickets[1]}`);

const hall = { seats: 1, guests: [] };
async function book(guest) {
  if (hall.seats > 0) {
    await turn();
    hall.seats = 0;
    hall.guests.push(guest);
  }
}
await Promise.all([book('ada'), book('ben')]);
console.log(`guests ${hall.guests.length}`);

let format;
const logged = (work) => (...args) => work(...args);
const price = logged(async (currency) => {
  format = (amount) => `${amount} ${currency}`;
  await turn();
  return format(5);
});
const [euros] = await Promise.all([price('EUR'), price.call(null, 'USD')]);
console.log(`price ${euros}`);

// The package calls all callbacks from one flush.
const render = (author) => new Promise((resolve) => renderLater(author, (html) => resolve(html)));
async function publish(author) {
  const html = await render(author);
  if (author === 'cy') console.log(`published ${html}`);
}
await Promise.all(['ann', 'bob', 'cy'].map((author) => publish(author)));

const folder = mkdtempSync(join(tmpdir(), 'races-'));
async function build(page) {
  writeFileSync(join(folder, 'draft'), `page ${page}`);
  await turn();
  return readFileSync(join(folder, 'draft'), 'utf8');
}
const [home] = await Promise.all([build('home'), build('about')]);
rmSync(folder, { recursive: true });
console.log(`built ${home}`);

let user;
const server = createServer(({ url }, response) => {
  user = url;
  arrivals.push(() => response.end(JSON.stringify({ user })));
  if (arrivals.length === 2) for (const answer of arrivals) answer();
}).listen(0, '127.0.0.1');
const arrivals = [];
await once(server, 'listening');
function ask(path) {
  return new Promise((resolve) => {
    const options = { host: '127.0.0.1', port: server.address().port, path, agent: false };
    request(options, (response) => response.on('data', (chunk) => resolve(JSON.parse(chunk)))).end();
  });
}
const first = ask('/ada');
await once(server, 'request');
const [answer] = await Promise.all([first, ask('/ben')]);
server.close();
console.log(`user ${answer.user}`);

let pages = {};
async function collect(name) {
  pages = { ...pages, [name]: await turn(1) };
}
await Promise.all([collect('home'), collect('about')]);
const site = await turn(pages);
console.log(`pages ${Object.keys(site).length}`);

const product = { price: 100 };
async function select() {
  await null;
  const copy = { ...product };
  await turn();
  await turn();
  return JSON.stringify(copy);
}
async function reprice(price) {
  await turn();
  product.price = price;
}
const [shown] = await Promise.all([select(), reprice(80)]);
console.log(`costs ${shown}`);

let onDone;
async function finish(text, done) {
  onDone = done;
  await turn();
  onDone(text);
}
async function mail(name) {
  await finish(`Dear ${name}`, (text) => text !== `Dear ${name}` && console.log(`mailed ${text} to ${name}`));
}
await Promise.all([mail('Ada'), mail('Grace')]);

const cache = createCache();
async function refresh(key) {
  cache.forget(key);
  await turn();
  return cache.load(key);
}
const [fresh] = await Promise.all([refresh('first'), refresh('second')]);
console.log(`loaded ${fresh}`);

const store = createStore();
async function append(title) {
  const titles = await store.get('titles');
  await store.set('titles', `${titles} ${title}`);
}
await Promise.all([append('milk and honey'), append('eggs and bacon')]);
console.log(`stored ${await store.get('titles')}`);

const fetched = await store.get('titles').catch(() => '');
console.log(`fetched ${fetched}`);

let rest = 11;
while (rest > 0) {
  const count = rest;
  rest -= 10;
  console.log(`left ${count}`);
}

for (let step = 1.5; step > 0; step -= 0.5) {
  console.log(`step ${step} done`);
}

const settings = createSettings();
async function greet(language) {
  settings.choose(language);
  await turn();
  return settings.greeting();
}
const [english] = await Promise.all([greet('en'), greet('es')]);
console.log(`greeting ${english}`);
