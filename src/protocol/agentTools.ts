// The tools for coding agents, as the MCP server and the extension offer them. `npm run docs` writes them to package.json.

import { defaultRuns } from '../model/schedule/report.ts';

/** The subset of JSON Schema that the tools use. */
export type Parameter = { readonly description: string } & (
  | { readonly type: 'string' }
  | { readonly type: 'boolean' }
  | { readonly type: 'integer'; readonly minimum: number; readonly maximum?: number }
  | { readonly type: 'array'; readonly items: { readonly type: 'string' }; readonly minItems: 1 }
);

export interface ToolInputs {
  readonly record: {
    readonly command: readonly [string, ...string[]];
    readonly cwd?: string;
    readonly timeoutSeconds?: number;
    readonly variables?: boolean;
    readonly variablesIn?: readonly string[];
    readonly deep?: boolean;
  };
  readonly findings: { readonly trace?: string; readonly offset?: number };
  readonly flows: { readonly trace?: string; readonly match?: string };
  readonly explain_wait: { readonly trace?: string; readonly target: string };
  readonly history: { readonly trace?: string; readonly line: string };
  readonly why: {
    readonly trace?: string;
    readonly target?: string;
    readonly value?: string;
    readonly output?: string;
    readonly nth?: number;
  };
  readonly find_concurrent: { readonly trace?: string; readonly target: string };
  readonly compare: { readonly traceA: string; readonly traceB: string };
  readonly explore: Omit<ToolInputs['record'], 'deep'> & {
    readonly runs?: number;
    readonly seed?: number;
    readonly jobs?: number;
    readonly reset?: string;
  };
}

export type ToolName = keyof ToolInputs;

interface AgentTool<Input> {
  readonly title: string;
  /** For the model: when to use the tool, and what it returns. */
  readonly description: string;
  readonly properties: Readonly<Record<keyof Input, Parameter>>;
  readonly required: readonly (keyof Input)[];
  readonly isReadOnly: boolean;
}

export const defaultTimeoutSeconds = 30;
export const defaultExploreSeconds = 120;

const command: Parameter = {
  type: 'array',
  items: { type: 'string' },
  minItems: 1,
  description: 'A JavaScript or TypeScript file, or a command, with its arguments: ["src/app.ts"] or ["npm", "test"]. No shell is used.',
};
const cwd: Parameter = { type: 'string', description: 'The folder to run it in. Default: the project folder.' };
const variables: Parameter = {
  type: 'boolean',
  description: 'Also record the values of the code, for the tool why. Use it when a result is wrong.',
};
const deep: Parameter = { type: 'boolean', description: 'Also record the calls and values of the packages that the code imports.' };
const variablesIn: Parameter = {
  type: 'array',
  items: { type: 'string' },
  minItems: 1,
  description: 'Record values only in the files that match these globs.',
};
const trace: Parameter = { type: 'string', description: 'Path of a .ctrace file. Default: the latest trace.' };
const target: Parameter = {
  type: 'string',
  description: 'A line (src/app.ts:12), the name of an async function, or an id from an answer about the same trace (t5, w7, l2:31).',
};

export const agentTools: { readonly [Name in ToolName]: AgentTool<ToolInputs[Name]> } = {
  record: {
    title: 'Record a Program or Test',
    description:
      'Runs a Node.js program or test, unmodified, and records its async calls, threads and processes. Use it when code hangs, does not exit, is slow, is flaky or fails asynchronously. Returns the path of the trace, findings with their source lines, and the end of the output. At the time limit, it stops the program and reports what was waiting.',
    properties: {
      command,
      cwd,
      timeoutSeconds: { type: 'integer', minimum: 1, maximum: 600, description: `The time limit. Default: ${defaultTimeoutSeconds}.` },
      variables,
      variablesIn,
      deep,
    },
    required: ['command'],
    isReadOnly: false,
  },
  findings: {
    title: 'List Findings',
    description:
      'Lists the problems in a recorded Node.js run, the most important first, with rule, source lines, suggestion and ids for follow-up questions. Also shows where the time went.',
    properties: { trace, offset: { type: 'integer', minimum: 0, description: 'The number of findings to skip.' } },
    required: [],
    isReadOnly: true,
  },
  flows: {
    title: 'Follow a Request Through Queues',
    description:
      'Shows all that a request, job or test caused in a recorded Node.js run, across processes: jobs with their time in the queue and their attempts, handlers of messages and remote calls, and SQL. Lists the failed and the slowest flows first.',
    properties: { trace, match: { type: 'string', description: 'A part of a name, or of a line that the flow printed.' } },
    required: [],
    isReadOnly: true,
  },
  explain_wait: {
    title: 'Explain a Wait',
    description:
      'Explains why code waited in a recorded Node.js run: the chain of calls, timers, I/O and messages that ended the wait, or what it was still waiting for. If several waits match, it explains the longest and lists the others.',
    properties: { trace, target },
    required: ['target'],
    isReadOnly: true,
  },
  history: {
    title: 'Show the History of a Resource',
    description:
      'Shows what happened to the timers, streams, listeners, files, child processes, locks and generators that a line of a recorded Node.js run has made or used: who set, wrote, read, cleared or closed each, in order and with source lines. Use it on a line under "What is left".',
    properties: { trace, line: { type: 'string', description: 'A line, such as src/app.ts:12.' } },
    required: ['line'],
    isReadOnly: true,
  },
  why: {
    title: 'Find Where a Value Came From',
    description:
      'Says where a wrong value came from, in a Node.js run that was recorded with variables: the writes, arguments and results that led to it, with source lines. Writes by other requests or calls come first. Pass target, value or output.',
    properties: {
      trace,
      target: { type: 'string', description: 'A line (src/app.ts:12), or the id of an origin from an earlier answer (@120).' },
      value: { type: 'string', description: 'Finds where this value first appeared. With a line, takes the run of the line that has it.' },
      output: { type: 'string', description: 'Starts at the code that first printed this text.' },
      nth: {
        type: 'integer',
        minimum: 1,
        description: 'Takes this run of the line. Default: the last that threw, or else printed, or else the last.',
      },
    },
    required: [],
    isReadOnly: true,
  },
  find_concurrent: {
    title: 'Find Concurrent Events',
    description:
      'Helps to find races in a recorded Node.js run. Lists the events of other threads and processes that have no happens-before order with an event, and the async calls of its own thread that were suspended at that time. If several events match, it uses the first and lists the others.',
    properties: { trace, target },
    required: ['target'],
    isReadOnly: true,
  },
  compare: {
    title: 'Compare Two Runs',
    description:
      'Compares two recorded runs of one Node.js program or test: where they first diverge, what happened in only one, and which routes, jobs and tests became faster or slower. Use it with a passing and a failing run of a flaky test, or with runs before and after a change.',
    properties: {
      traceA: { type: 'string', description: 'Path of the .ctrace file of the passing or earlier run.' },
      traceB: { type: 'string', description: 'Path of the .ctrace file of the failing or later run.' },
    },
    required: ['traceA', 'traceB'],
    isReadOnly: true,
  },
  explore: {
    title: 'Make a Flaky Test Fail',
    description:
      'Runs a Node.js test or program many times, unmodified, with its timers and I/O callbacks in other orders that Node.js could produce. Use it to reproduce a flaky test or a race: it returns the two events whose order decides, with their source lines, a command that replays the failure, and traces of a failing and a passing run. After a fix, call it again with more runs to check that no schedule fails. Select a single test if you can.',
    properties: {
      command,
      cwd,
      runs: { type: 'integer', minimum: 1, maximum: 100_000, description: `The number of schedules to try. Default: ${defaultRuns}.` },
      seed: {
        type: 'integer',
        minimum: 0,
        maximum: 1_000_000_000,
        description: 'The first seed. Each schedule uses the next. Default: 0.',
      },
      jobs: {
        type: 'integer',
        minimum: 1,
        maximum: 64,
        description:
          'The number of runs at a time. Use 1 if they share a port. Default: one per processor, at most 8, and 1 with a database or another real server.',
      },
      reset: {
        type: 'string',
        description:
          'A shell command that restores the data of a test database before each run (--reset). The user must have allowed this exact command, and the database, with --allow.',
      },
      timeoutSeconds: {
        type: 'integer',
        minimum: 1,
        maximum: 3600,
        description: `The time limit of the whole search. Default: ${defaultExploreSeconds}.`,
      },
      variables,
      variablesIn,
    },
    required: ['command'],
    isReadOnly: false,
  },
};

export const toolNames = Object.keys(agentTools) as readonly ToolName[];

export function isToolName(name: unknown): name is ToolName {
  return toolNames.includes(name as ToolName);
}

export function inputSchemaOf(name: ToolName): object {
  const { properties, required } = agentTools[name];
  return { type: 'object', properties, required, additionalProperties: false };
}
