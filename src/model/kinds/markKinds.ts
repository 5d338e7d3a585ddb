// The kinds of marks, and what differs between them.
// The position of a row is its code in tables and files, so only append.

interface MarkKindTraits {
  /** The name that users see, in English. It is the key of the translations. */
  readonly label: string;
  /** Whether it reports an error that may end the thread. Alarms are red, and other marks never hide them. */
  readonly isAlarm: boolean;
  /** Set if replay creates it from an annotation. Its code is then in no file. */
  readonly isDerived?: true;
}

const rows = {
  console: { label: 'console', isAlarm: false },
  stdout: { label: 'stdout', isAlarm: false },
  stderr: { label: 'stderr', isAlarm: false },
  'performance.mark': { label: 'performance.mark', isAlarm: false },
  unhandledRejection: { label: 'unhandled rejection', isAlarm: true },
  uncaughtException: { label: 'uncaught error', isAlarm: true },
  /** Not an alarm: the mark exists only if the program handles the signal, usually to end in an orderly way. */
  signal: { label: 'signal', isAlarm: false },
  /** A Node.js process that the tracer could not instrument. */
  untracedProcess: { label: 'untraced process', isAlarm: false },
  /** A message from the tracer about something that it could not record. */
  note: { label: 'tracer note', isAlarm: false },
  /** A watched path changed. */
  'fs.watch': { label: 'fs.watch', isAlarm: false },
  /** A file was closed after writing, or was renamed to this path. */
  'fs.write': { label: 'fs.write', isAlarm: false },
  /** A file was closed after reading. */
  'fs.read': { label: 'fs.read', isAlarm: false },
  /** The program ended the thread itself. */
  'process.exit': { label: 'process.exit', isAlarm: false },
  'process.abort': { label: 'process.abort', isAlarm: true },
  /** A mark of a node, its crash or restart, or a partition. */
  nodeMark: { label: 'mark of a node', isAlarm: false, isDerived: true },
  /** A state or a message that the program has declared. They are too many to draw them on the timeline. */
  nodeStep: { label: 'step of a node', isAlarm: false, isDerived: true },
  /** An access of shared memory, under `--variables`. Only those of a data race are drawn, as the flags of its finding. */
  memoryStep: { label: 'shared memory', isAlarm: false, isDerived: true },
  /** A line that the parent process reads as data. It has no text. If the parent prints the line, the mark becomes one of output. */
  pipedLine: { label: 'line to the parent process', isAlarm: false, isDerived: true },
} as const;

export const markTraits: Readonly<Record<keyof typeof rows, MarkKindTraits>> = rows;
