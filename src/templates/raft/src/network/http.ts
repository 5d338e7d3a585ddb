// The interface for clients: a part of etcd's JSON interface, and sessions, so that clients can repeat commands.

import { once } from 'node:events';
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import { failures, RequestError } from '../errors.ts';
import type { SessionCommand } from '../kv/sessions.ts';
import type { Operation, Range } from '../kv/transaction.ts';
import type { Server } from '../server.ts';
import { decodeFields, decodeOperation, decodeTransaction, encodeResult, type Fields } from './etcdJson.ts';
import { toSocketAddress } from './peers.ts';

/** As in etcd. */
const maxBodyLength = 1.5 * 1024 * 1024;
const responseNames = { put: 'response_put', range: 'response_range', delete: 'response_delete_range' } as const;

/** Returns the body of the response. Its revision belongs into the header. */
type Handler = (server: Server, fields: Fields, command?: SessionCommand) => Promise<Fields & { readonly revision?: number }>;

const keyValueHandlers: Readonly<Record<string, Handler>> = {
  '/v3/kv/put': (server, fields, command) => execute(server, decodeOperation('put', fields), command),
  '/v3/kv/deleterange': (server, fields, command) => execute(server, decodeOperation('delete', fields), command),
  async '/v3/kv/range'(server, fields) {
    const { revision, results } = await server.read(decodeOperation('range', fields) as Range);
    return { revision, ...encodeResult(results[0]!) };
  },
  async '/v3/kv/txn'(server, fields, command) {
    const { revision, succeeded, results } = await server.execute(decodeTransaction(fields), command);
    // What comes before the first change still sees the previous revision.
    const firstChange = results.findIndex((result) => result.kind === 'put' || (result.kind === 'delete' && result.deleted > 0));
    const headerAt = (index: number) => ({ revision: `${index < firstChange ? revision - 1 : revision}` });
    const responses = results.map((each, index) => ({ [responseNames[each.kind]]: { header: headerAt(index), ...encodeResult(each) } }));
    return { revision, ...(succeeded && { succeeded }), ...(responses.length > 0 && { responses }) };
  },
};

const machineHandlers: Readonly<Record<string, Handler>> = {
  '/v3/apply': async (server, { command }, once) => ({ result: await server.callMachine('apply', command, once) }),
  '/v3/read': async (server, { query }) => ({ result: await server.callMachine('read', query) }),
};

const clusterHandlers: Readonly<Record<string, Handler>> = {
  /** Not in etcd. A command with a header such as `session: 3 17 15` is executed once, even if it arrives twice: see kv/sessions.ts. */
  '/v3/session/open': async (server) => ({ session: `${await server.openSession()}` }),
  '/v3/cluster/member/list': async (server) => listMembers(server),
  /** Unlike in etcd, a server has an ID before it is added. */
  async '/v3/cluster/member/add'(server, fields) {
    const { ID, peerURLs } = decodeFields(fields, { ID: readId, peerURLs: (urls) => urls });
    await server.change({ kind: 'addServer', id: readId(ID), address: readAddress(peerURLs) });
    return listMembers(server);
  },
  async '/v3/cluster/member/remove'(server, { ID }) {
    await server.change({ kind: 'removeServer', id: readId(ID) });
    return listMembers(server);
  },
  async '/v3/maintenance/transfer-leadership'(server, { targetID }) {
    await server.change({ kind: 'transferLeadership', to: readId(targetID) });
    return {};
  },
  async '/v3/maintenance/status'({ node }) {
    return { leader: node.leaderId ?? undefined, raftIndex: `${node.log.lastIndex}`, raftAppliedIndex: `${node.commitIndex}` };
  },
};

async function execute(server: Server, operation: Operation, command?: SessionCommand): Promise<Fields & { readonly revision: number }> {
  const { revision, results } = await server.execute({ success: [operation] }, command);
  return { revision, ...encodeResult(results[0]!) };
}

function readId(value: unknown): string {
  if (typeof value === 'string' && value !== '') return value;
  throw new RequestError('invalid', 'The request needs the ID of a server, such as "ID": "d"');
}

function readAddress(urls: unknown): string {
  const url: unknown = Array.isArray(urls) && urls.length === 1 ? urls[0] : undefined;
  if (typeof url === 'string' && URL.parse(url)?.host) return new URL(url).host;
  throw new RequestError('invalid', 'The request needs the address of the server, such as "peerURLs": ["http://127.0.0.1:7004"]');
}

function listMembers({ node }: Server): Fields {
  return { members: Object.entries(node.log.lastMembers.members).map(([id, address]) => ({ ID: id, peerURLs: [`http://${address}`] })) };
}

/** Listens at `address`, such as "127.0.0.1:2379". Returns a function that stops it. */
export async function serveHttp(server: Server, address: string): Promise<() => void> {
  const listener = createServer((request, response) => void answer(server, request, response)).listen(toSocketAddress(address));
  await once(listener, 'listening');
  return () => {
    listener.close();
    listener.closeAllConnections();
  };
}

async function answer(server: Server, request: IncomingMessage, response: ServerResponse): Promise<void> {
  try {
    if (isFromBrowser(request)) throw new RequestError('fromBrowser');
    // The last word of /v3/apply/acquire only names the request in traces and logs.
    const path = request.url!.startsWith('/v3/apply/') ? '/v3/apply' : request.url!;
    const tables = [server.hasOwnMachine ? machineHandlers : keyValueHandlers, clusterHandlers];
    const handle = tables.find((table) => Object.hasOwn(table, path))?.[path];
    if (handle === undefined) return respond(response, 404, { error: 'Not Found' });
    if (request.method !== 'POST') return respond(response, 405, { error: 'Method Not Allowed' });
    const { revision, ...body } = await handle(server, JSON.parse((await readBody(request)) || '{}'), readSession(request));
    const { options, currentTerm } = server.node;
    respond(response, 200, {
      header: { member_id: options.id, revision: revision && `${revision}`, raft_term: `${currentTerm}` },
      ...body,
    });
  } catch (error) {
    // Any other error is caused by a value of the wrong type.
    const { code, message } = error instanceof RequestError ? error : new RequestError('invalid', String(error));
    const { httpStatus, grpcCode, executed } = failures[code];
    respond(response, httpStatus, { error: message, message, code: grpcCode, reason: code, executed });
  }
}

/**
 * Any web page can make a browser send a POST to this machine. The browser adds `Origin` to each one, and the page can't remove it.
 * It is not compared with `Host`, because a page can point its own host name at this server (DNS rebinding).
 */
function isFromBrowser({ headers }: IncomingMessage): boolean {
  return headers.origin !== undefined;
}

function respond(response: ServerResponse, status: number, body: object): void {
  const json = JSON.stringify(body);
  response.writeHead(status, { 'content-type': 'application/json', 'content-length': Buffer.byteLength(json) }).end(json);
}

function readBody(request: IncomingMessage): Promise<string> {
  return new Promise((resolve, reject) => {
    let body = '';
    request.setEncoding('utf8').on('error', reject);
    request.on('data', (chunk: string) => {
      if (body.length <= maxBodyLength) body += chunk;
    });
    request.on('end', () => {
      if (body.length <= maxBodyLength) resolve(body);
      else reject(new RequestError('invalid', `The request has more than ${maxBodyLength} characters`));
    });
  });
}

/** The session, the number of the command in it, and the first number whose answer has not arrived. */
function readSession({ headers }: IncomingMessage): SessionCommand | undefined {
  if (headers['session'] === undefined) return undefined;
  const [session, number, firstUnanswered] = String(headers['session']).split(' ').map(Number);
  if (!session || !number || !firstUnanswered) throw new RequestError('invalid', 'The header "session" needs three numbers');
  return { session, number, firstUnanswered };
}
