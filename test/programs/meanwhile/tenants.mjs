// One request sets a tenant on a pooled connection, and the next one inherits it. The first statement of the connection only sets it up.
import { once } from 'node:events';
import { createServer } from 'node:http';
import pg from 'pg';

const pool = new pg.Pool({ max: 1 });

async function handle(request, response) {
  if (request.url === '/enter') await pool.query("set app.tenant = 'acme'");
  if (request.url === '/first') await pool.query("set timezone = 'UTC'");
  await pool.query('select count(*) from pg_class');
  response.writeHead(request.url === '/list' ? 500 : 200).end();
}

const server = createServer(handle).listen(0, '127.0.0.1');
await once(server, 'listening');
for (const path of ['/first', '/enter', '/list']) await (await fetch(`http://127.0.0.1:${server.address().port}${path}`)).text();
server.close();
await pool.end();
