// The limits at which the tracer leaves something out. The position of a name is its code in files.

export const tracerLimits = [
  'objects', // an emitter, stream, handle or timer was not followed
  'events', // an event was not followed, because its emitter has too many different ones
  'lines', // an object is open or blocked, or an event was missed, but its stack was not read
  'accesses', // an access of shared state or of an async context was not checked
  'callbacks', // a skipped callback or a flag was not followed
  'locks', // a use of a lock has no record
  'files', // an access of a file has no record
  'stacks', // a stack was not read. If that can cost a finding, it also counts as `lines`
  'repeats', // a line that has been checked or recorded many times was skipped
  'details', // a detail was omitted, such as the fifth write to a stream or the name of a message
] as const;

export type TracerLimit = (typeof tracerLimits)[number];
