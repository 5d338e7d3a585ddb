// The error class for malformed traces.

import { cleanText } from './texts/cleanText.ts';

export type TraceFormatCode =
  'TRACE_EMPTY' | 'TRACE_NOT_A_TRACE' | 'TRACE_VERSION_NEWER' | 'TRACE_DAMAGED' | 'TRACE_RECORD_UNKNOWN' | 'TRACE_TOO_MANY_THREADS';

/** A trace can't be read, or only up to some position. `message` says where, what was expected and what was found. */
export class TraceFormatError extends Error {
  readonly code: TraceFormatCode;

  constructor(code: TraceFormatCode, message: string, options?: { readonly cause?: unknown }) {
    // The message can quote the trace.
    super(cleanText(message), options);
    this.name = 'TraceFormatError';
    this.code = code;
  }
}
