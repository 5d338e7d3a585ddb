// Decides whether the errors of a GraphQL result are the client's mistakes. GraphQL has no status, so servers use codes instead.

import { dataProperty, definerOf, isObject } from '../../../base/properties.ts';
import type { Operation } from './operation.ts';

/** The codes of Apollo Server, Yoga, NestJS and Vendure for a status 4xx. A program can put its own prefix before them. */
const clientCode =
  /^(?:[A-Z_]{0,40}_)?(?:BAD_USER_INPUT|USER_INPUT_ERROR|BAD_REQUEST|VALIDATION_FAILED|ILLEGAL_OPERATION|UNAUTHENTICATED|UNAUTHORIZED|FORBIDDEN|NOT_FOUND|CONFLICT|TOO_MANY_REQUESTS)$/;

/** The first error that is no mistake of the client fails the operation. */
export function endWithErrors(operation: Operation | undefined, errors: readonly unknown[]): void {
  if (operation === undefined) return;
  const thrown = errors.map((error) => dataProperty(error, 'originalError') ?? error);
  const failure = thrown.find((error) => clientCodeOf(error) === undefined);
  for (const error of thrown) if (clientCodeOf(error) !== undefined) operation.withhold(error);

  if (failure !== undefined) operation.fail(failure);
  else if (thrown.length > 0) operation.refuse(thrown[0], clientCodeOf(thrown[0])!);
  else operation.succeed();
}

/** Undefined if it is no mistake of the client. */
function clientCodeOf(error: unknown): string | undefined {
  const code = dataProperty(dataProperty(error, 'extensions'), 'code');
  if (typeof code === 'string' && clientCode.test(code)) return code;
  const status = statusOf(error);
  if (typeof status === 'number' && status >= 400 && status < 500) return String(status);
  // The executor itself objects to a part of the document, such as an argument. At a field, it objects to the resolver's result.
  const node = dataProperty(dataProperty(error, 'nodes'), '0');
  const isAboutDocument = node !== undefined && dataProperty(node, 'kind') !== 'Field' && dataProperty(error, 'path') === undefined;
  return isAboutDocument ? 'BAD_USER_INPUT' : undefined;
}

/** The error of an HTTP client has a status too, which is that of another server. So only errors that are meant for the client count. */
function statusOf(error: unknown): unknown {
  const extensions = dataProperty(error, 'extensions');
  const isOfNest = isObject(error) && definerOf(error, 'getStatus') !== undefined;
  const isForClient =
    extensions !== undefined || isOfNest || dataProperty(error, 'expose') === true || dataProperty(error, 'isOperational') === true;
  if (!isForClient) return undefined;
  return dataProperty(dataProperty(extensions, 'http'), 'status') ?? dataProperty(error, 'statusCode') ?? dataProperty(error, 'status');
}
