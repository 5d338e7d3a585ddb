// Describes requests, outgoing calls and commands by OpenTelemetry's conventions for HTTP and databases.
//
// Only names are exported: a route, but no path or URL, and an operation with its table, but no statement.

import { routeOfRequest } from '../analysis/activities/operations.ts';
import { commandOfSpan, nameOf, tableOf } from '../analysis/attribution/commandFacts.ts';
import { spanCode } from '../model/codes.ts';
import type { AnyService } from '../model/kinds/serviceKinds.ts';
import type { Command } from '../model/trace/commands.ts';
import type { SpanIndex } from '../model/trace/indexes.ts';
import type { Trace } from '../model/trace/trace.ts';
import { type Attributes, type Described, otlpSpanKinds } from './otlpCodes.ts';

const knownMethods: ReadonlySet<string> = new Set([
  'CONNECT',
  'DELETE',
  'GET',
  'HEAD',
  'OPTIONS',
  'PATCH',
  'POST',
  'PUT',
  'QUERY',
  'TRACE',
]);
const databaseSystems: Readonly<Record<AnyService, string>> = {
  Postgres: 'postgresql',
  MySQL: 'mysql',
  Redis: 'redis',
  MongoDB: 'mongodb',
  SQLite: 'sqlite',
};

/** Undefined for other kinds of spans. */
export function describeCall(trace: Trace, span: SpanIndex): Described | undefined {
  const command = commandOfSpan(trace).get(span);
  if (command !== undefined) return describeCommand(trace, command);
  if (trace.spans.kind[span] === spanCode.request) return describeRequest(trace, span);
  return trace.spans.kind[span] === spanCode.outgoing ? describeOutgoing(trace, span) : undefined;
}

/** Its name is `GET /orders/:id`. It has `(not found)` or `(other)` instead of a route if there is none. */
function describeRequest(trace: Trace, span: SpanIndex): Described {
  const { 1: method = '', 2: route } = /^(\S+)(?: (\/.*))?/.exec(routeOfRequest(trace, span)) ?? [];
  const status = trace.spans.status[span];
  return {
    name: nameOfHttp(method, route),
    kind: otlpSpanKinds.server,
    attributes: { ...httpAttributes(method, status), ...(route !== undefined && { 'http.route': route }) },
    errorCode: status >= 500 ? `${status}` : undefined,
  };
}

/** Its name is `GET example.com:8080/orders/:id`. For a client, the conventions count a status 4xx as an error too. */
function describeOutgoing({ spans, strings }: Trace, span: SpanIndex): Described {
  const { 1: method = '', 2: host = '', 3: template } = /^(\S+)(?: ([^/*(]*)(\/.*)?)?/.exec(strings[spans.name[span]]) ?? [];
  const status = spans.status[span];
  const hasTemplate = template !== undefined && !template.includes('://');
  return {
    name: nameOfHttp(method, hasTemplate ? template : undefined),
    kind: otlpSpanKinds.client,
    attributes: { ...httpAttributes(method, status), ...serverAttributes(host), ...(hasTemplate && { 'url.template': template }) },
    errorCode: status >= 400 ? `${status}` : undefined,
  };
}

function describeCommand(trace: Trace, command: Command): Described {
  const { spans, strings } = trace;
  const system = databaseSystems[command.service];
  const [, operation = ''] = nameOf(trace, command).split(' ');
  const table = tableOf(trace, command);
  const summary = `${operation} ${table}`.trim();
  const code = command.isAnswered ? strings[spans.detail[command.span]] : '';
  return {
    name: summary || system,
    kind: otlpSpanKinds.client,
    attributes: {
      'db.system.name': system,
      ...(operation !== '' && { 'db.operation.name': operation, 'db.query.summary': summary }),
      ...(table !== '' && command.service !== 'Redis' && { 'db.collection.name': table }),
      ...(code !== '' && { 'db.response.status_code': code }),
      ...serverAttributes(strings[command.peer]),
    },
  };
}

function nameOfHttp(method: string, target: string | undefined): string {
  const start = knownMethods.has(method) ? method : 'HTTP';
  return target === undefined ? start : `${start} ${target}`;
}

function httpAttributes(method: string, status: number): Attributes {
  return {
    'http.request.method': knownMethods.has(method) ? method : '_OTHER',
    ...(!knownMethods.has(method) && { 'http.request.method_original': method }),
    ...(status > 0 && { 'http.response.status_code': status }),
  };
}

/** `host`: a name or an address, perhaps with a port. */
function serverAttributes(host: string): Attributes {
  if (host === '') return {};
  const { 1: address = host, 2: port } = /^(.*):(\d+)$/.exec(host) ?? [];
  return { 'server.address': address.replace(/^\[|\]$/g, ''), ...(port !== undefined && { 'server.port': Number(port) }) };
}
