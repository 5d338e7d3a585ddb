// The client of the AI SDK calls the tool of mcp.mjs.

import { createMCPClient } from '@ai-sdk/mcp';
import { Experimental_StdioMCPTransport as StdioTransport } from '@ai-sdk/mcp/mcp-stdio';
import { takeOrders } from './flows.mjs';

const transport = new StdioTransport({ command: process.execPath, args: ['mcp.mjs', 'worker'], env: process.env });
const client = await createMCPClient({ transport });
await takeOrders((order) => client.callTool({ name: 'check_stock', arguments: { order } })); // sends
await client.close();
process.exit();
