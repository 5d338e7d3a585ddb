// Clients of MCP that have no description: one writes to a child process, and one posts to a server without sessions.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createServer, get } from 'node:http';
import { McpServer } from '@modelcontextprotocol/sdk/server/mcp.js';
import { StreamableHTTPServerTransport } from '@modelcontextprotocol/sdk/server/streamableHttp.js';
import { host } from './flows.mjs';

async function listen(handler) {
  const server = createServer(handler).listen(0, host);
  await once(server, 'listening');
  return `http://${host}:${server.address().port}`;
}

const tools = await listen(async (request, response) => {
  const server = new McpServer({ name: 'shop', version: '1' });
  server.registerTool('check_stock', {}, async () => ({ content: [] }));
  const transport = new StreamableHTTPServerTransport({ enableJsonResponse: true });
  await server.connect(transport);
  await transport.handleRequest(request, response);
});
const child = spawn(process.execPath, ['mcp.mjs', 'worker']);
const body = JSON.stringify({ jsonrpc: '2.0', id: 1, method: 'tools/call', params: { name: 'check_stock', arguments: { order: 1 } } });
const headers = { 'content-type': 'application/json', accept: 'application/json, text/event-stream' };

const shop = await listen(async (request, response) => {
  if (request.url === '/posted') await (await fetch(`${tools}/mcp`, { method: 'POST', headers, body })).text();
  else {
    child.stdin.write(`${body}\n`);
    await once(child.stdout, 'data');
  }
  response.end();
});
for (const path of ['/posted', '/piped']) await once(get(shop + path), 'response');
child.stdin.end();
await once(child, 'exit');
process.exit();
