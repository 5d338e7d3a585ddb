// The status codes of gRPC, which Connect shares.

// biome-ignore format: a list
const statuses = ['', 'CANCELLED', 'UNKNOWN', 'INVALID_ARGUMENT', 'DEADLINE_EXCEEDED', 'NOT_FOUND', 'ALREADY_EXISTS', 'PERMISSION_DENIED',
  'RESOURCE_EXHAUSTED', 'FAILED_PRECONDITION', 'ABORTED', 'OUT_OF_RANGE', 'UNIMPLEMENTED', 'INTERNAL', 'UNAVAILABLE', 'DATA_LOSS', 'UNAUTHENTICATED'];
const serverErrors = ['UNKNOWN', 'DEADLINE_EXCEEDED', 'UNIMPLEMENTED', 'INTERNAL', 'UNAVAILABLE', 'DATA_LOSS'];

/** Empty for a success. */
export function statusNameOf(code: unknown): string {
  return (typeof code === 'number' ? statuses[code] : undefined) ?? 'UNKNOWN';
}

/** As in OpenTelemetry. The other statuses are like a status 4xx of HTTP. */
export function isServerError(status: string): boolean {
  return serverErrors.includes(status);
}
