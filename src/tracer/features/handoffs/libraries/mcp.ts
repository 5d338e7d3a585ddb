// The calls of tools of the Model Context Protocol. The number of a request is an id only within its session or its child process.

import { SafeWeakMap, SafeWeakSet } from '../../../base/intrinsics.ts';
import { dataProperty, isObject } from '../../../base/properties.ts';
import type { Handoffs } from '../handoffs.ts';
import type { CallObserver, Item } from '../items.ts';
import type { Library, Point } from '../library.ts';
import { jsonPayloadOf } from '../payloads.ts';
import type { Sent } from '../sent.ts';

interface Protocol {
  readonly _transport?: unknown;
}

interface Request {
  readonly id: string | number;
  readonly method: string;
  readonly params?: unknown;
}

const protocol = /\/(?:sdk\/dist\/\w+\/shared\/protocol\.js|(?:server|client)\/dist\/src-[\w-]+\.[cm]js)$/;
const sdkServer = /\/sdk\/dist\/\w+\/server\/mcp\.js$/;
const splitServer = /\/server\/dist\/mcp-[\w-]+\.[cm]js$/;
/** By client and by the number of a request. */
const sends = new SafeWeakMap<object, Map<unknown, Sent | undefined>>();
/** By the context that a handler gets: the error of its tool, which the server turns into a result. */
const errors = new SafeWeakMap<object, unknown>();
/** The contexts whose tool has returned. A later error is about its result. */
const answered = new SafeWeakSet<object>();
/** The errors with which another server has responded. Their codes are not about the client of this one. */
const errorsOfPeers = new SafeWeakSet<object>();
/** The codes of JSON-RPC for a mistake of the client. */
const clientCodes: ReadonlyMap<unknown, string> = new Map([
  [-32601, 'MethodNotFound'],
  [-32602, 'InvalidParams'],
]);

export const mcp: Library = {
  name: 'MCP',
  kind: 'rpc',
  hasOwnMessages: true,
  packages: {
    '@modelcontextprotocol/sdk': ['1.10', '2'],
    '@modelcontextprotocol/server': ['2.0', '3'],
    '@modelcontextprotocol/client': ['2.0', '3'],
    '@ai-sdk/mcp': ['1.0', '3'],
  },
  points: [
    ...pointsOfClient(protocol, '_'),
    ...pointsOfClient(/\/@ai-sdk\/mcp\/dist\/index\.m?js$/, ''),
    {
      file: protocol,
      inside: /_onrequest/,
      call: /handler/,
      values: 'this',
      start: (handoffs, [server]: [Protocol], [request, context]: [Request, object]) =>
        request.method === 'tools/call' ? handle(handoffs, server, request, context) : undefined,
    },
    ...pointsOfTools(sdkServer, 'extra'),
    ...pointsOfTools(splitServer, 'ctx'),
    {
      file: protocol,
      inside: /_onresponse/,
      call: /(?:\w+\.)?(?:McpError|ProtocolError)(?:\.fromError)?/,
      isOptional: true,
      start: () => ({ fulfilled: (error: object) => void errorsOfPeers.add(error) }),
    },
    {
      file: protocol,
      inside: /_oncancel/,
      isOptional: true,
      values: 'this, notification.params?.requestId',
      start: (handoffs, [server, id]: [Protocol, unknown]) => handoffs.find(server, id)?.expire(),
    },
  ],
};

/** `contextName`: the variable that has the context of a call. */
function pointsOfTools(file: RegExp, contextName: string): readonly Point[] {
  return [
    {
      file,
      inside: /setToolRequestHandlers/,
      call: /this\.executeToolHandler|cb/,
      isOptional: true,
      values: contextName,
      start: (_, [context]: [object]) => ({
        fulfilled: () => void answered.add(context),
        rejected: (error) => void errors.set(context, error),
      }),
    },
    {
      file,
      inside: /setToolRequestHandlers/,
      call: /this\.createToolError/,
      isOptional: true,
      values: `${contextName}, error`,
      start: (_, [context, error]: [object, unknown]) => void errors.set(context, error),
    },
  ];
}

/** `prefix`: of the private members of the client. */
function pointsOfClient(file: RegExp, prefix: string): readonly Point[] {
  const inRequest = prefix === '' ? { file, inside: /request(?:Once)?/ } : { file };
  return [
    {
      ...inRequest,
      call: /this\._?responseHandlers\.set/,
      values: `this, this.${prefix}transport, jsonrpcRequest`,
      start(handoffs, [client, transport, request]: [object, unknown, Request]) {
        if (request.method !== 'tools/call') return;
        const peer = sessionOf(transport) ?? serverPidOf(transport);
        sends.set(client, (sends.get(client) ?? new Map()).set(request.id, handoffs.send(itemOf(handoffs, request, peer))));
      },
    },
    {
      file,
      inside: /_onresponse|onResponse/,
      values: 'this, response',
      start(_, [client, { id, result }]: [object, { id: unknown; result?: { isError?: boolean } }]) {
        const sent = sends.get(client)?.get(Number(id));
        sent?.settle(undefined, result === undefined || result.isError ? 'Error' : '');
      },
    },
    {
      file,
      call: /this\._?responseHandlers\.delete/,
      values: 'this',
      start(_, [client]: [object], [id]: [number]) {
        sends.get(client)?.get(id)?.settle(undefined, 'CANCELLED');
        sends.get(client)?.delete(id);
      },
    },
  ];
}

function handle(handoffs: Handoffs, server: Protocol, request: Request, context: object): CallObserver {
  const transport = server._transport;
  const peer = sessionOf(transport) ?? (dataProperty(transport, '_stdin') === undefined ? undefined : process.pid);
  const handling = handoffs.handle({ items: [{ ...itemOf(handoffs, request, peer), attempt: 1 }], key: [server, request.id] });
  const endWithError = (error: unknown): void => {
    const mistake = answered.has(context) ? undefined : mistakeOfClient(error);
    handling.detail = mistake ?? '';
    handling.end(mistake === undefined ? 'failed' : 'succeeded', error);
  };
  return {
    returned: () => handling.returned(),
    fulfilled: (result: unknown) => (dataProperty(result, 'isError') === true ? endWithError(errors.get(context)) : handling.fulfilled()),
    rejected: endWithError,
    lost: () => handling.lost(),
  };
}

/** Like a status 4xx, a wrong argument or an unknown tool is no failure of the server. Undefined for any other error. */
function mistakeOfClient(error: unknown): string | undefined {
  return isObject(error) && !errorsOfPeers.has(error) ? clientCodes.get(dataProperty(error, 'code')) : undefined;
}

/** Without a `peer`, only the payload links a call. */
function itemOf(handoffs: Handoffs, { id, params }: Request, peer: unknown): Item {
  const name = dataProperty(params, 'name');
  return {
    channel: typeof name === 'string' ? name : '',
    id: peer === undefined ? undefined : [`${peer}`, id],
    payload: handoffs.hashesPayloads ? jsonPayloadOf([id, dataProperty(params, 'arguments')]) : undefined,
  };
}

/** Undefined if the child is a launcher such as `npx`, whose pid the server does not have. */
function serverPidOf(transport: unknown): unknown {
  const child = dataProperty(transport, '_process') ?? dataProperty(transport, 'process');
  return /(?:^|[\\/])node(?:\.exe)?$/.test(`${dataProperty(child, 'spawnfile')}`) ? dataProperty(child, 'pid') : undefined;
}

/** The transport of a server wraps another one. */
function sessionOf(transport: unknown): unknown {
  const inner = dataProperty(transport, '_webStandardTransport') ?? transport;
  return dataProperty(inner, '_sessionId') ?? dataProperty(inner, 'sessionId');
}
