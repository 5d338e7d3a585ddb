// A server that runs 2,000 rounds of ../realWork.mjs for each request, so that the cost of HTTP is negligible.
import http from 'node:http';

const document = { a: 1, b: [1, 2, 3, { c: 'hello world', d: { e: [5, 6, 7] } }], f: 'x'.repeat(40) };

async function load() {
  await null;
  return JSON.parse(JSON.stringify(document));
}
async function change(factor) {
  const copy = await load();
  copy.b = copy.b.map((item) => (typeof item === 'number' ? item * factor : item));
  return copy;
}
async function handle(factor) {
  const copy = await change(factor);
  return Object.keys(copy).sort().join(',').length + copy.b[0];
}
async function serve(_request, response) {
  let sum = 0;
  for (let round = 0; round < 2000; round++) sum += await handle(round);
  response.end(String(sum));
}
const server = http.createServer(serve).listen(0, '127.0.0.1', () => console.log(server.address().port));
