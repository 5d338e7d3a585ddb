// Connect, with each of its three protocols. A call is one HTTP request, which already has its activity and the link to its client.
// So this description only gives that request the method as its route, and the verdict that Connect sends in the body or the trailers.

import { SafeWeakMap } from '../../../base/intrinsics.ts';
import { dataProperty } from '../../../base/properties.ts';
import { Connection, type OpenRequest } from '../../requests/connection.ts';
import { isServerError, statusNameOf } from '../grpcStatuses.ts';
import type { Library } from '../library.ts';

interface UniversalRequest {
  readonly header: object;
}

interface Method {
  readonly name: string;
  readonly parent: { readonly typeName: string };
}

const handlers = /\/dist\/(?:esm|cjs)\/protocol-(?:connect|grpc|grpc-web)\/handler-factory\.js$/;
/** By the headers that Connect has copied from a request. */
const requests = new SafeWeakMap<object, OpenRequest | undefined>();

export const connect: Library = {
  name: 'Connect',
  kind: 'rpc',
  packages: { '@connectrpc/connect': ['2.0', '3'], '@connectrpc/connect-node': ['2.0', '3'] },
  points: [
    {
      file: /\/dist\/(?:esm|cjs)\/node-universal-handler\.js$/,
      inside: /universalRequestFromNodeRequest/,
      call: /.*nodeHeaderToWebHeader\)?/,
      values: 'nodeRequest',
      start: (_, [request]: [object]) => ({ fulfilled: (header: object) => requests.set(header, Connection.ofRequest(request)) }),
    },
    {
      file: handlers,
      call: /.*createHandlerContext\)?/,
      values: 'req, spec.method',
      start(_, [{ header }, { parent, name }]: [UniversalRequest, Method]) {
        const open = requests.get(header);
        if (open !== undefined) open.call = { route: `/${parent.typeName}/${name}`, code: '', hasFailed: false, error: undefined };
      },
    },
    {
      file: handlers,
      call: /context\.abort/,
      values: 'req',
      start: (_, [{ header }]: [UniversalRequest], [error]: [unknown]) => settle(requests.get(header)?.call, error),
    },
  ],
};

/** Connect responds to any other error than its own with `INTERNAL`. */
function settle(call: OpenRequest['call'], error: unknown): void {
  if (call === undefined || error === undefined || call.code !== '') return;
  call.code = dataProperty(error, 'name') === 'ConnectError' ? statusNameOf(dataProperty(error, 'code')) : 'INTERNAL';
  call.hasFailed = isServerError(call.code);
  call.error = error;
}
