// The procedures of tRPC, with their middleware, whichever adapter or caller runs them.

import { dataProperty } from '../../../base/properties.ts';
import type { DescribedCode } from '../library.ts';
import type { Operation } from './operation.ts';
import type { Operations } from './operations.ts';

interface Result {
  readonly ok: boolean;
  readonly error?: unknown;
}

/** The codes of tRPC for a status 4xx. */
const clientCode =
  /^(?:PARSE_ERROR|BAD_REQUEST|UNAUTHORIZED|PAYMENT_REQUIRED|FORBIDDEN|NOT_FOUND|METHOD_NOT_SUPPORTED|TIMEOUT|CONFLICT|PRECONDITION_(?:FAILED|REQUIRED)|PAYLOAD_TOO_LARGE|UNSUPPORTED_MEDIA_TYPE|UNPROCESSABLE_CONTENT|TOO_MANY_REQUESTS|CLIENT_CLOSED_REQUEST)$/;

export const trpc: DescribedCode<Operations> = {
  name: 'tRPC',
  packages: { '@trpc/server': ['11.0', '12'] },
  points: [
    {
      file: /\/dist\/(?:initTRPC-[\w-]+|unstable-core-do-not-import\/procedureBuilder)\.[cm]?js$/,
      inside: /createProcedureCaller/,
      call: /callRecursive/,
      isAwaited: true,
      values: '_def.type, opts.path',
      start(operations, [type, path]: [string, unknown]) {
        const operation = operations.start({ name: `${type} ${operations.serverName(path)}`.trimEnd(), isRequested: true });
        return {
          returned: () => operation.returned(),
          fulfilled: (result: Result | undefined) => (result?.ok ? operation.succeed() : endWithError(operation, result?.error)),
          rejected: (error) => operation.fail(error),
        };
      },
    },
  ],
};

function endWithError(operation: Operation, error: unknown): void {
  const code = dataProperty(error, 'code');
  if (typeof code === 'string' && clientCode.test(code)) return operation.refuse(error, code);
  // tRPC wraps any other error in one of its own, with the same message.
  const cause = dataProperty(error, 'cause');
  const isWrapper = code === 'INTERNAL_SERVER_ERROR' && dataProperty(cause, 'message') === dataProperty(error, 'message');
  operation.fail(isWrapper ? cause : error);
}
