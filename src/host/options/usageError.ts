// The error for invalid command-line arguments.

/** `message` is one line. The caller adds a reference to the help. */
export class UsageError extends Error {
  constructor(message: string) {
    super(message);
    this.name = 'UsageError';
  }
}
