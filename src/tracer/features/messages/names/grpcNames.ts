// Names the calls of gRPC after their method, and their answers after their status: `Insert`, and `NOT_FOUND for Insert`.

import { maxNameLength } from '../../../../model/trace/nodes.ts';
import { dataProperty } from '../../../base/properties.ts';
import { isIdentifier } from './nameTexts.ts';

/** By code. */
const statuses = `OK CANCELLED UNKNOWN INVALID_ARGUMENT DEADLINE_EXCEEDED NOT_FOUND ALREADY_EXISTS PERMISSION_DENIED RESOURCE_EXHAUSTED
  FAILED_PRECONDITION ABORTED OUT_OF_RANGE UNIMPLEMENTED INTERNAL UNAVAILABLE DATA_LOSS UNAUTHENTICATED`.split(/\s+/);

/** Empty unless these are the headers of a call of gRPC. */
export function grpcMethodOf(headers: unknown): string {
  const type = dataProperty(headers, 'content-type');
  const path = dataProperty(headers, ':path');
  if (typeof type !== 'string' || typeof path !== 'string' || !type.startsWith('application/grpc')) return '';
  const method = path.slice(path.lastIndexOf('/') + 1);
  return isIdentifier(method, 0) ? method : '';
}

/** `headers`: or trailers. `otherwise`: to use if they have no status. Empty if there is neither. */
export function grpcAnswerOf(method: string, headers: unknown, otherwise: string): string {
  const code = dataProperty(headers, 'grpc-status');
  const status = (typeof code === 'number' || typeof code === 'string' ? statuses[+code] : undefined) ?? otherwise;
  return status === '' ? '' : `${status} for ${method}`.slice(0, maxNameLength);
}
