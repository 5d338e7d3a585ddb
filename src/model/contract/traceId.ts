// The id of a distributed trace, as W3C Trace Context and OpenTelemetry define it.

export function isTraceId(value: unknown): value is string {
  return typeof value === 'string' && /^(?!0{32})[0-9a-f]{32}$/.test(value);
}
