// A Model Context Protocol server that offers only tools. A bundle of its own, so that other subcommands don't load the SDK.

import { Readable } from 'node:stream';
import { ProtocolError, ProtocolErrorCode, parseJSONRPCMessage, Server, type ServerContext, type Tool } from '@modelcontextprotocol/server';
import { StdioServerTransport, serveStdio } from '@modelcontextprotocol/server/stdio';
import type { ToolResult } from '../../host/callTool.ts';
import { agentTools, inputSchemaOf, isToolName, type ToolName, toolNames } from '../../protocol/agentTools.ts';

type CallTool = (name: ToolName, input: unknown, signal: AbortSignal) => Promise<ToolResult>;

interface Refusal {
  readonly id: string | number | null;
  readonly error: { readonly code: number; readonly message: string };
}

/** Clients give up on a call after 60 s without progress. */
const progressMs = 2000;

/** Serves standard input and output. When the input ends, the remaining calls are canceled. */
export function serveMcp(version: string, callTool: CallTool): void {
  const transport = new StdioServerTransport(Readable.from(validLines(process.stdin)));
  serveStdio(() => createServer(version, callTool), { transport });
}

/** Answers invalid messages as JSON-RPC asks; the SDK would ignore them. `node:readline` would also split at U+2028, which JSON may contain. */
async function* validLines(input: Readable): AsyncGenerator<Buffer> {
  let rest = '';
  for await (const chunk of input.setEncoding('utf8')) {
    const lines = `${rest}${chunk}`.split('\n');
    rest = lines.pop()!;
    for (const line of lines.filter((each) => each.trim() !== '')) {
      const refusal = refusalOf(line);
      if (refusal === null) yield Buffer.from(`${line}\n`);
      else process.stdout.write(`${JSON.stringify({ jsonrpc: '2.0', ...refusal })}\n`);
    }
  }
}

/** Null for a valid message. */
function refusalOf(line: string): Refusal | null {
  let message: unknown;
  try {
    message = JSON.parse(line);
    parseJSONRPCMessage(message);
    return null;
  } catch {
    if (message === undefined) return { id: null, error: { code: ProtocolErrorCode.ParseError, message: 'Parse error' } };
    return { id: requestIdOf(Object(message)), error: { code: ProtocolErrorCode.InvalidRequest, message: 'Invalid request' } };
  }
}

/** The id of a response is one of the server, so the client must not take an error with it for the response to its own request. */
function requestIdOf({ id, result, error }: Readonly<Record<string, unknown>>): Refusal['id'] {
  const isResponse = result !== undefined || error !== undefined;
  return !isResponse && (typeof id === 'string' || typeof id === 'number') ? id : null;
}

function createServer(version: string, callTool: CallTool): Server {
  const server = new Server({ name: 'trace-concurrency', version }, { capabilities: { tools: {} } });
  server.setRequestHandler('tools/list', () => ({ tools: toolNames.map(describeTool) }));
  server.setRequestHandler('tools/call', async ({ params: { name, arguments: input } }, { mcpReq }) => {
    if (!isToolName(name))
      throw new ProtocolError(ProtocolErrorCode.InvalidParams, `Unknown tool, expected one of ${toolNames.join(', ')}`);
    const timer = reportProgress(mcpReq);
    const { text, isError } = await callTool(name, input ?? {}, mcpReq.signal).finally(() => clearInterval(timer));
    return { content: [{ type: 'text', text }], isError };
  });
  return server;
}

/** The progress is the number of seconds, because the duration of a program is unknown. */
function reportProgress({ _meta, notify }: ServerContext['mcpReq']): NodeJS.Timeout | undefined {
  const progressToken = _meta?.progressToken;
  if (progressToken === undefined) return undefined;
  let progress = 0;
  return setInterval(() => {
    progress += progressMs / 1000;
    const params = { progressToken, progress, message: `Running for ${progress} s` };
    // A client that has exited also ends the input.
    notify({ method: 'notifications/progress', params }).catch(() => undefined);
  }, progressMs);
}

function describeTool(name: ToolName): Tool {
  const { title, description, isReadOnly } = agentTools[name];
  const annotations = { readOnlyHint: isReadOnly, openWorldHint: !isReadOnly };
  return { name, title, description, inputSchema: inputSchemaOf(name) as Tool['inputSchema'], annotations };
}
