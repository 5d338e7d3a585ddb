// A Model Context Protocol server that offers only tools: JSON-RPC 2.0, one message per line.

import type { Readable, Writable } from 'node:stream';
import type { ToolResult } from '../../host/callTool.ts';
import { agentTools, inputSchemaOf, isToolName, type ToolName, toolNames } from '../../protocol/agentTools.ts';
import { isObject, parseJson } from './toolInput.ts';

type CallTool = (name: ToolName, input: unknown, signal: AbortSignal) => Promise<ToolResult>;
type Reply = { readonly result: object } | { readonly error: { readonly code: number; readonly message: string } };
type Method = (params: Readonly<Record<string, unknown>>, signal: AbortSignal) => Reply | Promise<Reply>;

/** The latest first. 2025-03-26 is missing because it requires batches. */
const protocolVersions = ['2025-11-25', '2025-06-18', '2024-11-05'];
const parseError: Reply = { error: { code: -32700, message: 'Parse error' } };
const invalidRequest: Reply = { error: { code: -32600, message: 'Invalid request' } };
const unknownMethod: Reply = { error: { code: -32601, message: 'Method not found' } };
const unknownTool: Reply = { error: { code: -32602, message: `Unknown tool, expected one of ${toolNames.join(', ')}` } };

/** Answers requests concurrently. When `input` ends, cancels the remaining ones and resolves. */
export async function serveMcp(input: Readable, output: Writable, version: string, callTool: CallTool): Promise<void> {
  const methods = createMethods(version, callTool);
  const running = new Map<unknown, AbortController>();
  const send = (id: unknown, reply: Reply): void => void output.write(`${JSON.stringify({ jsonrpc: '2.0', id, ...reply })}\n`);
  const receive = async (message: unknown): Promise<void> => {
    if (!isObject(message) || typeof message.method !== 'string') return send(null, message === undefined ? parseError : invalidRequest);
    const params = isObject(message.params) ? message.params : {};
    if (message.method === 'notifications/cancelled') running.get(params.requestId)?.abort();
    if (message.id === undefined) return;
    const controller = new AbortController();
    running.set(message.id, controller);
    const reply = await methods.get(message.method)?.(params, controller.signal);
    running.delete(message.id);
    if (!controller.signal.aborted) send(message.id, reply ?? unknownMethod);
  };
  // A client that has exited also ends the input.
  output.on('error', () => undefined);
  for await (const line of readLines(input)) if (line.trim() !== '') void receive(parseJson(line));
  for (const controller of running.values()) controller.abort();
}

/** `node:readline` would also split at U+2028, which JSON strings may contain. */
async function* readLines(input: Readable): AsyncGenerator<string> {
  let rest = '';
  for await (const chunk of input.setEncoding('utf8')) {
    const lines = `${rest}${chunk}`.split('\n');
    rest = lines.pop()!;
    yield* lines;
  }
}

function createMethods(version: string, callTool: CallTool): ReadonlyMap<string, Method> {
  const methods: Readonly<Record<string, Method>> = {
    initialize: ({ protocolVersion }) => ({
      result: {
        protocolVersion: protocolVersions.find((each) => each === protocolVersion) ?? protocolVersions[0],
        capabilities: { tools: {} },
        serverInfo: { name: 'trace-concurrency', version },
      },
    }),
    ping: () => ({ result: {} }),
    'tools/list': () => ({ result: { tools: toolNames.map(describeTool) } }),
    'tools/call': async ({ name, arguments: input }, signal) => {
      if (!isToolName(name)) return unknownTool;
      const { text, isError } = await callTool(name, input ?? {}, signal);
      return { result: { content: [{ type: 'text', text }], isError } };
    },
  };
  return new Map(Object.entries(methods));
}

function describeTool(name: ToolName): object {
  const { title, description, isReadOnly } = agentTools[name];
  const annotations = { readOnlyHint: isReadOnly, openWorldHint: !isReadOnly };
  return { name, title, description, inputSchema: inputSchemaOf(name), annotations };
}
