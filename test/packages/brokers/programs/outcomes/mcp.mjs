// The verdicts are from the results of the tools. The protocol has no sessions, and two concurrent calls have equal numbers and arguments.

import { once } from 'node:events';
import { createServer } from 'node:http';
import { Client, StreamableHTTPClientTransport } from '@modelcontextprotocol/client';
import { toNodeHandler } from '@modelcontextprotocol/node';
import { createMcpHandler, McpServer } from '@modelcontextprotocol/server';
import { each, host, report, sendCases } from './cases.mjs';

const about = { name: 'cases', version: '1' };
const both = Promise.withResolvers();
let arrived = 0;
const tools = {
  async success() {
    if (++arrived === 2) both.resolve();
    await both.promise;
    return { content: [] };
  },
  error: () => Promise.reject(new Error('no')),
  reported: async () => ({ content: [], isError: true }),
};
function createTools() {
  const server = new McpServer(about);
  for (const [name, tool] of Object.entries(tools)) server.registerTool(name, {}, tool);
  return server;
}
const server = createServer(toNodeHandler(createMcpHandler(createTools)));
await once(server.listen(0, host), 'listening');

async function call(name) {
  const client = new Client(about, { versionNegotiation: { mode: 'auto' } });
  await client.connect(new StreamableHTTPClientTransport(new URL(`http://${host}:${server.address().port}/`)));
  const { isError } = await client.callTool({ name, arguments: {} });
  return [isError ? 'failed' : 'succeeded'];
}
report(await sendCases({ ...each(Object.keys(tools), call), twin: () => call('success') }));
