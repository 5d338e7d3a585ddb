// The errors that only the library has. Those about files and formats come with their own codes.

type LibraryCode = 'INVALID_ARGUMENT' | 'RECORDING_FAILED' | 'TRACE_TOO_LONG';

export class LibraryError extends Error {
  readonly code: LibraryCode;

  constructor(code: LibraryCode, message: string) {
    super(message);
    this.code = code;
  }
}
