// The help texts of the commands that record, at most 80 columns wide.

import { optionGroups, type RunOption, runOptions } from '../model/contract/runOptions.ts';
import { wrap } from './terminal/style.ts';

const helpWidth = 80;
const margin = ' '.repeat(17);

function describeGroup([group, title]: readonly [string, string]): string {
  const options = Object.entries(runOptions).filter(([, option]) => option.group === group);
  return [title, ...options.map(describeOption)].join('\n');
}

function describeOption([name, { value = '', help }]: readonly [string, RunOption]): string {
  const usage = `  --${name} ${value}`.trimEnd();
  const start = usage.length < margin.length ? usage.padEnd(margin.length) : `${usage}\n${margin}`;
  return start + wrap(help, helpWidth - margin.length).join(`\n${margin}`);
}

export const runHelp: string = `Usage: trace-concurrency run [options] program [args…]
       trace-concurrency run [options] [--] command [args…]
       trace-concurrency run [options] --start COMMAND … [client [args…]]

Runs a TypeScript or JavaScript program and records it, or any command that
starts Node.js processes, such as "run npm test". After "--", it is a command
even if a file has its name. The program keeps its own input, output, signals
and exit code. After it ends, how it ended and what went wrong is printed to
stderr. Variables can precede a single program: "run PORT=1 node app.js".
Options must come before the program.

${Object.entries(optionGroups).map(describeGroup).join('\n\n')}

Dropped records are counted, and the timeline shows each gap.
If child processes outlive the program, "run" waits up to half a second for
them. Their later records are missing from the trace.
`;

export const attachHelp: string = `Usage: trace-concurrency attach [options] PID

Records a running Node.js process from now on, until it ends or you press
Ctrl+C. The process then keeps running. Linux only, and once per process.

Sends SIGUSR1 to open the inspector of the process for a moment. Meanwhile,
other users of this machine can connect to it.

Options
  --out FILE   Write the trace to FILE
  --live-edit  Also record functions that are already loaded, where V8 can
               replace them. Blocks the process for seconds, and may crash it

--level, --no-output, --no-names, --name-field, --message-fields,
--record-arguments, --include, --profile, --write-mode, --keep, --limit, --rate,
--save-on and --paused work as for "run".
`;
