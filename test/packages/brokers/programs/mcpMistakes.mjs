// Calls of tools that end with an error, by the fault of the client or of the server. The argument is the version of the SDK.

import { z } from 'zod';

const about = { name: 'mistakes', version: '1' };
const isFirst = process.argv[2] === '1';
const { McpServer } = await import(isFirst ? '@modelcontextprotocol/sdk/server/mcp.js' : '@modelcontextprotocol/server');
const { Client } = await import(isFirst ? '@modelcontextprotocol/sdk/client/index.js' : '@modelcontextprotocol/client');
const { InMemoryTransport } = await import(isFirst ? '@modelcontextprotocol/sdk/inMemory.js' : '@modelcontextprotocol/server');

async function connect(server) {
  const client = new Client(about);
  const [near, far] = InMemoryTransport.createLinkedPair();
  await Promise.all([server.connect(far), client.connect(near)]);
  return client;
}

const withoutTools = await connect(new McpServer(about));
const server = new McpServer(about);
const schema = z.object({ count: z.number() });
server.registerTool('wrongInput', { inputSchema: schema }, async () => ({ content: [] }));
server.registerTool('wrongOutput', { outputSchema: schema }, async () => ({ content: [], structuredContent: { count: 'many' } }));
server.registerTool('throws', {}, () => Promise.reject(new Error('no')));
server.registerTool('relays', {}, () => withoutTools.callTool({ name: 'absent', arguments: {} }));

const client = await connect(server);
for (const name of ['wrongInput', 'unknownTool', 'wrongOutput', 'throws', 'relays']) {
  await client.callTool({ name, arguments: { count: 'one' } }).catch(() => {});
}
