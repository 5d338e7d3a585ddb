// Requests that succeed, fail in a nested router, match no route, lose their connection, and close the server.
import { once } from 'node:events';
import express from 'express';

const orders = express.Router().get('/orders/:order', (request, response) => response.json(JSON.parse(request.params.order)));
const app = express().use('/shops/:shop', orders).get('/closed', (request) => request.socket.destroy());
app.get('/stop', async (_, response) => {
  await new Promise(setImmediate);
  response.end();
  server.close();
});
const server = app.listen(0, '127.0.0.1');
await once(server, 'listening');
for (const path of ['/closed', '/shops/1/orders/2?key=secret', '/shops/3/orders/invalid', '/wp-admin', '/stop'])
  await fetch(`http://127.0.0.1:${server.address().port}${path}`).then((response) => response.text(), () => {});
