// A tool of MCP in a child process. One call throws.

import { Client } from '@modelcontextprotocol/sdk/client/index.js';
import { StdioClientTransport } from '@modelcontextprotocol/sdk/client/stdio.js';
import { McpServer } from '@modelcontextprotocol/sdk/server/mcp.js';
import { StdioServerTransport } from '@modelcontextprotocol/sdk/server/stdio.js';
import { z } from 'zod';
import { isWorker, takeOrders, unlucky, work } from './flows.mjs';

const about = { name: 'shop', version: '1' };
if (isWorker) {
  console.log = console.error;
  const server = new McpServer(about);
  server.registerTool('check_stock', { inputSchema: { order: z.number() } }, async ({ order }) => {
    await work(order);
    if (order === unlucky) throw new RangeError('no stock');
    return { content: [] };
  });
  await server.connect(new StdioServerTransport());
} else {
  const client = new Client(about);
  await client.connect(new StdioClientTransport({ command: process.execPath, args: [import.meta.filename, 'worker'], env: process.env }));
  await takeOrders((order) => client.callTool({ name: 'check_stock', arguments: { order } })); // sends
  await client.close();
  process.exit();
}
