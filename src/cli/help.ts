// The help texts of the command line, at most 80 columns wide.

import { nodeRange } from '../host/nodes/nodeVersion.ts';
import { recorderSignal } from '../model/contract/triggers.ts';
import { agentTools, type ToolName, toolNames } from '../protocol/agentTools.ts';

export const explainTrace = `TRACE is a .ctrace file, or the folder of a run that is in progress or was
interrupted.`;

const explainRun = `RUN is the id of a recorded process, or the folder of the run in
.trace-concurrency, which exists until the program ends.`;

export const overview: string = `Usage: trace-concurrency <command> [options]

Runs a Node.js program, unmodified, and records its processes, threads and
async tasks with the messages between them.

Record a program
  run        Run a program and record it
  attach     Record a process that is already running

Find out what happened
  check      Report problems, and where the time went
  info       Show what a trace contains
  flows      Follow a request through its jobs, messages and remote calls
  steps      Show in which order the calls ran, and from which queues
  why        Say where a value came from, after "run --variables"
  history    Show what happened to the timers, streams or files of a line
  diff       Compare two runs: their results, times and order
  explain    Explain a kind of finding
  find       Find the traces that contain an OpenTelemetry trace id

Make a test or a cluster fail
  explore    Make a flaky test fail, and explain why
  replay     Repeat a failure that "explore" has found

Control a running program
  pause      Pause the recording of a running program
  resume     Resume the recording of a running program
  look       Record a running program in full detail for a while
  save       Save a trace of a running program

Convert and collect traces
  export     Convert a trace to another format
  import     Convert the trace or log of another tool
  merge      Join the traces of several machines or programs
  pull       Fetch and merge what several machines have uploaded

Start from a template
  templates  List the templates of concurrent and distributed systems
  new        Create a project from a template

Serve coding agents
  mcp        Start an MCP server with tools for coding agents
  tool       Call one of these tools

Options
  --version   Print the version
  --help      Print this help. For a command: trace-concurrency <command> --help

Node.js
  Programs are recorded on Node.js ${nodeRange}.
  Choose one with --node PATH.

Exit codes
  1     "check" found an error, "diff" found that the runs diverged, or the
        command failed in "explore" or "replay"
  2     Invalid usage, missing input or unwritable output; nothing was checked;
        or a search needs your consent
  3     The trace is invalid, or was written by a newer version
  4     "check" is incomplete, because records were dropped
  125   The tracer could not start, or the scheduler failed
  "run" exits with the exit code or signal of the program.
`;

export const infoHelp: string = `Usage: trace-concurrency info [TRACE] [--json]

Shows what a trace contains: machine, threads, functions, messages and missing
records.

${explainTrace}

  --json   Print the summary as one line of JSON
`;

export const checkHelp: string = `Usage: trace-concurrency check [TRACE|PID] [--json|--sarif|--markdown]

Reports the problems that the trace shows, the most important first: errors,
deadlocks, races, slow awaits and more ("trace-concurrency explain" lists them).
Also shows what is pending at exit, such as waiting calls and unread streams,
and the critical path: the work and the waits that decided the duration.

${explainTrace}
PID is a process of a program that is being recorded. The program continues, and
the report also lists what has been waiting unusually long. A process with such
a wait pauses for a heap snapshot, which shows what can still end the wait.

  --json       Print one JSON object
  --sarif      Print a SARIF 2.1.0 log, for example for GitHub code scanning
  --markdown   Print at most 2,000 tokens of Markdown, for CI or a coding agent
  --variables  With --sarif and --markdown: disclose the inputs of calls that
               "run --variables" has recorded
  --fail-on warning|error|never
               The lowest severity that fails the check. Default: error.
               With never, the exit code is 0 for any trace that opens
  --ignore A,B Do not report the findings of these rules
  --invariants FILE
               Also check the functions that FILE exports, on each consistent
               cut of the states that the nodes have published
  --no-heap-snapshot
               Do not pause the process for a heap snapshot
  --what-if FILE:LINE
               Predict how much earlier the run would end if the waits at
               this line, or the async function there, took half as long
  --from 90s   Search only the part of the run after its first 90 seconds
  --to 2m      Search only the part before this time

A very long run is searched in parts. A finding then counts the occurrences in
one part, and the critical path covers the last part.
Exits with code 1 if a finding has at least the severity of --fail-on. Otherwise
it exits with 2 if nothing was recorded or no test ran, with 4 if the check is
incomplete because detail was dropped or lost, and else with 0.
`;

export const explainHelp: string = `Usage: trace-concurrency explain [RULE]

Explains what the findings of a rule mean, and how to fix or silence them.
Without a rule, lists all rules.
`;

export const diffHelp = `Usage: trace-concurrency diff A B [--json|--markdown]

Compares two runs of a program: before and after a change, or a passing and a
failing run of a flaky test. A table has the times, commands and failures of
each route, job and test, of the startup, and of the largest parts of a script.
A list has the lines of output that differ, events that swapped their order,
races with another winner, other outcomes, what happened in only one run, and
findings that came or went. If the results of the runs differ, the list comes
first, and starts with the output and the most likely cause.

A and B are .ctrace files or folders of runs. Pass the good or older run as A.

  --json       Print one JSON object
  --markdown   Print Markdown, for example for a pull request

Exits with code 1 if the runs diverged, and with 0 if they differ at most in
output, in durations and in findings that are not errors.
`;

export const pauseHelp: string = `Usage: trace-concurrency pause RUN

Pauses the recording of a program that "trace-concurrency run" started and that
is still running. This takes up to a tenth of a second. To continue recording,
use "trace-concurrency resume".

${explainRun}
`;

export const resumeHelp: string = `Usage: trace-concurrency resume RUN

Resumes the recording of a program that was started with --paused or paused
with "trace-concurrency pause".

${explainRun}
`;

export const lookHelp: string = `Usage: trace-concurrency look RUN [--for 5s]

Switches a program that is recorded at level "watch" to full detail for a while,
in all its threads and in the same trace. Returns immediately.

${explainRun}

  --for 5s   How long to record in full detail. Default: 5s

The signal ${recorderSignal} to the process of "run" or "attach" does the same.
`;

export const findHelp = `Usage: trace-concurrency find TRACE-ID [PATH…]

Lists the HTTP requests with an OpenTelemetry or W3C trace id, each with the
trace that contains it. To see one, open its trace and search for the id.

PATH is a trace, the folder of a run, or a folder with several of them.
Default: .trace-concurrency

Exits with code 1 if there is no such request.
`;

export const saveHelp: string = `Usage: trace-concurrency save RUN [-o FILE]

Saves what a run has kept so far as a trace, and prints its path. The program
continues. Also saves the folder that a killed run has left behind.

${explainRun}

  -o, --out FILE   The file to write. Default: next to the folder of the run
`;

export const templatesHelp = `Usage: trace-concurrency templates

Lists the templates for "trace-concurrency new".
`;

export const newHelp = `Usage: trace-concurrency new [TEMPLATE FOLDER] [--name NAME] [--no-install]

Creates a project from a template and installs its dependencies. FOLDER must be
new or empty. Without arguments, it lists the templates.

  --name NAME    Set the package name. Default: the name of the folder
  --no-install   Create the files only
`;

function parametersOf(name: ToolName): string {
  return Object.keys(agentTools[name].properties)
    .join(', ')
    .replace(/^(?=.{62})(.{1,60},) /, `$1\n${' '.repeat(19)}`);
}

const toolsAndOptions = `Tools and their parameters
${toolNames.map((name) => `  ${name.padEnd(17)}${parametersOf(name)}`).join('\n')}

Options
  --allow NAME     Let repeated runs use this host, local server, file or
                   program, as for "explore". An agent can't allow any
  --ignore RULES   Omit the findings of these rules, separated by commas
  --traces DIR     The folder for traces. Default: .trace-concurrency

The recording options of "run", such as --level and --limit, also apply.`;

export const mcpHelp: string = `Usage: trace-concurrency mcp [options]

Starts a Model Context Protocol server on standard input and output. Its tools
"record" and "explore" run any command that the client sends, with your
permissions.

${toolsAndOptions}
`;

export const toolHelp: string = `Usage: trace-concurrency tool NAME [JSON] [options]

Calls a tool for coding agents, and prints its answer as Markdown. A target is a
line, the name of an async function, or an id from an earlier answer.

  trace-concurrency tool record '{"command": ["npm", "test"]}'
  trace-concurrency tool explain_wait '{"target": "src/app.ts:12"}'

${toolsAndOptions}
`;
