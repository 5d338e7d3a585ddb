// The limits at which the tracer leaves something out. The position of a name is its code in files.

export const tracerLimits = [
  'objects', // a stream, handle or timer was not followed, because too many were open
  'events', // a listener was not checked, because its emitter has too many different events
  'lines', // an object is blocked, or a call is suspicious, but no stack shows whether user code is behind it
  'accesses', // an access of shared state or of an async context was not checked
  'callbacks', // a skipped callback or a flag was not followed
  'locks', // a use of a lock has no record
  'files', // an access of a file has no record
  'stacks', // a stack was not read. If that can cost a finding, it also counts as `lines`
  'repeats', // a line that has been checked or recorded many times was skipped
  'details', // a detail was omitted, such as the fifth write to a stream or the name of a message
] as const;

export type TracerLimit = (typeof tracerLimits)[number];
