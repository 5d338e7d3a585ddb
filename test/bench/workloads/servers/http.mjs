// A server with two awaits for each request, one of them for an immediate.
import http from 'node:http';

async function authenticate(request) {
  await null;
  return request.headers['user-agent'];
}
async function query() {
  await new Promise((resolve) => setImmediate(resolve));
  return { id: 1, name: 'x' };
}
async function handle(request, response) {
  await authenticate(request);
  const row = await query();
  response.setHeader('content-type', 'application/json');
  response.end(JSON.stringify(row));
}
const server = http.createServer(handle).listen(0, '127.0.0.1', () => console.log(server.address().port));
