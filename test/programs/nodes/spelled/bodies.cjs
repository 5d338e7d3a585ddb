// Posts forms and JSON to its own server, which answers with what the last field asks for.

const { createServer } = require('node:http');

const outside = process.env.PLANTED;
const answers = { json: JSON.stringify({ vote: 'YES' }), text: 'granted', data: JSON.stringify({ vote: outside }), bare: outside };

const server = createServer(async (request, response) => {
  const body = String(Buffer.concat(await request.toArray()));
  const fields = body.startsWith('{') ? JSON.parse(body) : Object.fromEntries(new URLSearchParams(body));
  if (fields.why === 'ELECT' || fields.password === 'SWORDFISH') server.elections = 1;
  response.end(answers[fields.wants]);
}).listen(0, '127.0.0.1', async () => {
  const post = (path, body) => fetch(`http://127.0.0.1:${server.address().port}${path}`, { method: 'POST', body }).then((r) => r.text());
  const form = (path, fields) => post(path, new URLSearchParams(fields));
  await form('/', { why: 'ALIVE' });
  await form('/', { why: 'ELECT', wants: 'json' });
  await form('/', { why: outside });
  await form('/typed', { type: 'PEER', why: 'ELECT' });
  await form('/typed', { type: 'PEER', why: 'ALIVE' });
  await post('/json', JSON.stringify({ why: 'ELECT' }));
  await post('/json', JSON.stringify({ why: 'ALIVE' }));
  await form('/order', { size: 'LARGE', password: 'SWORDFISH', wants: 'data' });
  await form('/order', { size: 'SMALL', wants: 'bare' });
  if ((await form('/ask', { wants: 'text' })) === 'granted') server.close();
  server.closeAllConnections();
});
