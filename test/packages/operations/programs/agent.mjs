// Lets a model call the tools of the file in the first argument: once in a request, and once outside of any.

import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { generateText, tool } from 'ai';
import { z } from 'zod';
import { modelThatCalls } from './model.mjs';
import shop from './shop.cjs';

const { Query, Mutation } = shop.createResolvers(Error);
const inputSchema = z.strictObject({ name: z.string() });
const tools = {
  addItem: tool({ inputSchema, execute: (input) => Mutation.addItem(null, input) }),
  findBadge: tool({ inputSchema, execute: ({ name }) => Query.badge(null, { slug: name }) }),
};
const calls = JSON.parse(readFileSync(process.argv[2], 'utf8'));

const server = createServer(async (_request, response) => {
  await generateText({ model: modelThatCalls(calls), tools, prompt: 'go' });
  response.end();
}).listen(0, '127.0.0.1');
await once(server, 'listening');
await fetch(`http://127.0.0.1:${server.address().port}/chat`, { method: 'POST' });
server.close();

await generateText({ model: modelThatCalls(calls.slice(0, 1)), tools, prompt: 'go' });
