// The options of `run`, for its parser and its help, and for the settings and the menu of the editor.

import type { ChosenFields } from './chosenFields.ts';
import { recorderSignal } from './triggers.ts';

/** In the order of the help. */
export const optionGroups = {
  common: 'Most runs need only these',
  launch: 'Program and report',
  content: 'What is recorded',
  limits: 'Limits for long or busy programs',
  flight: 'Flight recorder',
} as const;

export interface RunOption {
  readonly group: keyof typeof optionGroups;
  /** How the help shows its value. A flag has none. */
  readonly value?: string;
  /** `list`: the option can be repeated. `names`: its value has several names, separated by commas. */
  readonly several?: 'list' | 'names';
  /** The setting of the editor, without its section. */
  readonly setting?: string;
  /** Its field in the contract with the tracer, if it chooses names. */
  readonly field?: keyof ChosenFields;
  readonly help: string;
}

export type OptionTable = Readonly<Record<string, RunOption>>;

const launchOptions: OptionTable = {
  out: { group: 'common', value: 'FILE', help: 'Write the trace to FILE. Default: .trace-concurrency/<time>-<program>.ctrace' },
  html: { group: 'common', value: 'FILE', help: 'Also write the timeline to FILE, as a single HTML page' },
  start: {
    group: 'common',
    value: 'COMMAND',
    several: 'list',
    help: 'Run this shell command as a node of a cluster. Repeat it for each node. Their output is printed under their names, and Ctrl+C ends all. A program after the options is their client: it starts when they listen, and the run ends when it exits',
  },
  allow: {
    group: 'launch',
    value: 'NAME',
    several: 'list',
    help: 'With --instances auto: let both runs use this host, local server, file or program. Repeat it for each',
  },
  json: { group: 'launch', help: 'Print the summary as one line of JSON' },
  quiet: { group: 'launch', help: 'Print nothing' },
  progress: { group: 'launch', help: 'Print the elapsed time, thread count and size to stderr' },
  node: { group: 'launch', value: 'PATH', help: 'Use this Node.js. With "--", its folder comes first on the PATH' },
};

/** `attach`, `register` and the tools for agents have these too. If two settings conflict, the earlier one wins. */
export const recordingOptions: OptionTable = {
  level: {
    group: 'content',
    value: 'LEVEL',
    setting: 'level',
    help: 'full, watch (requests, long waits, stalls and errors), or auto (default: full, then watch in threads that stay very busy)',
  },
  keep: {
    group: 'limits',
    value: '30s',
    setting: 'keep',
    help: 'Keep only the last 30 seconds. Older records are dropped while the program runs',
  },
  limit: {
    group: 'limits',
    value: '500MB',
    setting: 'limit',
    help: 'Limit the size of the recording. At the limit, the oldest records are dropped. Default: 2GB',
  },
  rate: {
    group: 'limits',
    value: '200k',
    setting: 'rate',
    help: 'Record at most 200,000 records per second in each thread. Further records are dropped until the next second',
  },
  paused: { group: 'limits', setting: 'startPaused', help: 'Start with recording paused, until "trace-concurrency resume"' },
  'no-output': {
    group: 'content',
    setting: 'recordOutput',
    help: 'Do not record console output or error messages. Includes --no-names',
  },
  'no-names': {
    group: 'content',
    setting: 'recordNames',
    help: 'Do not record message names, literal arguments, the shapes of queries, or annotations',
  },
  'name-field': {
    group: 'content',
    value: 'FIELD',
    setting: 'nameField',
    field: 'nameField',
    help: 'Name each message after this field, if it has one',
  },
  'message-fields': {
    group: 'content',
    value: 'FIELD,...',
    several: 'names',
    setting: 'valueFields',
    field: 'valueFields',
    help: 'Record these fields of messages, as in vote(2, yes). The trace then holds their values',
  },
  'node-state': {
    group: 'content',
    value: 'NAME,...',
    several: 'names',
    setting: 'stateFields',
    field: 'stateFields',
    help: 'Record the variables and fields with these names as the state of each node. Node.role is the field of one class or object. The trace then holds their values',
  },
  instances: {
    group: 'common',
    value: 'NAME,...',
    several: 'names',
    setting: 'instances',
    field: 'instances',
    help: 'Make a node of each instance of this class, or of each call of this function, for a cluster in one process. "auto" finds the class, and runs the program twice for that',
  },
  'record-arguments': {
    group: 'content',
    setting: 'recordArguments',
    help: 'Record all arguments of programs other than Node.js, which can contain passwords. Default: only the program, its subcommand and the names of its options',
  },
  include: {
    group: 'content',
    value: 'PATH',
    several: 'list',
    setting: 'include',
    help: 'Treat the files below PATH as your code, also inside node_modules. Repeat it for each folder or file',
  },
  'no-heap-snapshot': {
    group: 'content',
    setting: 'heapSnapshot',
    help: 'Skip the heap snapshot that finds what retains pending promises at exit. It takes about half a second',
  },
  profile: {
    group: 'common',
    setting: 'profile',
    help: 'Add V8\'s CPU samples. "check" and the timeline then name the functions that used the CPU',
  },
  deep: {
    group: 'common',
    help: "Record every call and the values, also in the packages that your code imports. The trace then holds the program's data",
  },
  variables: {
    group: 'common',
    help: 'Record the values of your code, for "trace-concurrency why". The trace and the page of --html then hold the program\'s data',
  },
  'variables-in': {
    group: 'content',
    value: 'GLOB',
    several: 'list',
    setting: 'variablesIn',
    help: 'Record values only in these files. Repeat it for each glob',
  },
  'write-mode': {
    group: 'content',
    value: 'mapped|buffered',
    help: 'If the program is killed, "mapped" loses no records, and "buffered" loses up to 64 KiB per thread. Default: mapped, or buffered if the native addon is not available',
  },
  'save-on': {
    group: 'flight',
    value: 'error,slow-request=500ms,stall=200ms,signal,exit',
    help: `Save the kept records as a trace when one of these events happens, while the program continues. "signal" is ${recorderSignal}. Changes the default of --keep to 30s`,
  },
};

/** `register` has these too. */
export const uploadOptions: OptionTable = {
  store: {
    group: 'flight',
    value: 'FOLDER|s3://BUCKET/PREFIX',
    help: 'Upload the traces that --save-on saves, for "trace-concurrency pull". Peers with the same store upload the same seconds. Changes the default of --save-on to exit,error',
  },
  'store-all': { group: 'flight', help: 'Upload all records, and not only those around events' },
  'store-variables': { group: 'flight', help: 'Also upload the values of --variables' },
  otlp: { group: 'flight', value: 'URL', help: 'Send each trace that is written to this receiver of OTLP/HTTP' },
};

export const runOptions: OptionTable = { ...launchOptions, ...recordingOptions, ...uploadOptions };
