// The methods of Connect, with each of its three protocols. A call is one HTTP request, which already has the link to its client. So it
// is an operation of that request, and no handoff.

import { SafeWeakSet } from '../../../base/intrinsics.ts';
import { dataProperty } from '../../../base/properties.ts';
import { isServerError, statusNameOf } from '../grpcStatuses.ts';
import type { DescribedCode } from '../library.ts';
import type { Operation } from './operation.ts';
import type { Operations } from './operations.ts';

interface Request {
  readonly signal: AbortSignal;
}

interface Method {
  readonly name: string;
  readonly parent: { readonly name: string };
}

const file = /\/dist\/(?:esm|cjs)\/protocol-(?:connect|grpc|grpc-web)\/handler-factory\.js$/;
/** The requests whose responses are no longer read. The next abort only says that, and their verdict follows. */
const unread = new SafeWeakSet<Request>();

export const connect: DescribedCode<Operations> = {
  name: 'Connect',
  packages: { '@connectrpc/connect': ['2.0', '3'] },
  points: [
    {
      file,
      call: /(?:\(0,\w+\.)?createHandlerContext\)?/,
      values: 'req, spec.method',
      start(operations, [request, { parent, name }]: [Request, Method]) {
        operations.start({ name: `rpc ${operations.serverName(`${parent.name}/${name}`)}`, isRequested: true }, request).returned();
      },
    },
    { file, inside: /return/, values: 'req', start: (_, [request]: [Request]) => void unread.add(request) },
    {
      // Connect aborts the context of each call at its end, with the error that it then sends.
      file,
      call: /context\.abort/,
      values: 'req',
      start(operations, [request]: [Request], [error]: [unknown]) {
        const operation = operations.find(request);
        if (operation !== undefined && !unread.delete(request)) end(operation, request, error);
      },
    },
  ],
};

function end(operation: Operation, { signal }: Request, error: unknown): void {
  if (error === undefined) return signal.aborted ? operation.abort() : operation.succeed();
  const status = dataProperty(error, 'name') === 'ConnectError' ? statusNameOf(dataProperty(error, 'code')) : 'INTERNAL';
  if (isServerError(status)) operation.fail(error);
  else operation.refuse(error, status);
}
