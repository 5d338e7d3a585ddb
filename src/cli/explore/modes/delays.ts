// `explore` without a flag for a mode: delays timers and I/O until a run fails.

import type { Subcommand } from '../../subcommand.ts';
import { watchCancelation } from '../cancelation.ts';
import { exploreCommand } from '../exploreCommand.ts';
import { printSearch } from '../printSearch.ts';
import { readFailsOnDoubt, readSearch, searchOptions } from '../searchOptions.ts';

const help = `Usage: trace-concurrency explore [options] program [args…]
       trace-concurrency explore [options] -- command [args…]

Runs a test or program many times, each time with its timers and I/O callbacks
in another order that Node.js could produce. Stops at a failure, names the two
events whose order causes it, and saves the schedule for "replay".

Each run has its own copy of the current folder, with links to its packages.
The search asks before it repeats a write to a local server or to a file
outside the copy, and before it uses another host or a program other than
Node.js. Without a terminal, it exits with code 2 and names the --allow.
Select as few tests as you can:

  trace-concurrency explore -- npx vitest run cart.test.ts -t checkout

Other searches (add --help for their options)
  --all          Try every order of a small program
  --duplicate    Send each request twice concurrently, to find races in a server
  --retry        Run each kind of job twice, to find those that are unsafe
  --faults all   Break the network and the nodes of a simulated cluster
  --step         Deliver the messages of a simulated cluster by hand

Options (must come before the program)
  --runs N       Try at most N schedules. Default: 100, or no limit with --for
  --for 30s      Start no further run after this time. The first run of a
                 program is stopped if it goes on for 10s more
  --all-if-small Search as --all does if the first run shows a small program.
                 --runs then does not apply
  --seed S       Start with this seed, to try other schedules. Default: 0
  --jobs N       Run N schedules at a time. Use 1 if the runs share a port.
                 Default: the number of CPUs, at most 8. With --reset or a real
                 server: 1
  --reset COMMAND
                 Run this shell command before each run, to restore the data
                 of a database. It allows the databases on this machine. The
                 search stops if it fails
  --allow NAME   Let every run use a host (db.example.com), a local server
                 (localhost:5432), a file or folder (./data), or a program
                 (curl). Repeat it for each
  --ask          Ask for consent on the standard input, even if it is not a
                 terminal
  --timeout 20s  Fail a run that takes longer. Default: ten times the duration
                 of the first run, and at least 10 s
  --in-place     Run in the current folder itself, one schedule at a time
  --out FILE     Save the schedule of a failure in FILE. Default:
                 .trace-concurrency/<time>-<program>.schedule.json
  --fail-on doubt
                 Also exit with code 1 if the report names something that was
                 not checked, for example because all runs had the same order
  --no-timeline  Do not record the failing and the passing run
  --variables    Record values in their traces, for "why"
  --variables-in GLOB
                 Record values only in these files, as for "run"
  --include PATH Trace the files below PATH as your code, as for "run"
  --json         Print one JSON object
  --markdown     Print Markdown, for CI or a coding agent
  --progress     Print the progress to stderr, even if that is not a terminal
  --node PATH    Use this Node.js, as for "run"

Ctrl+C stops the search and prints what is known so far.
Exits with code 1 if a run failed or left calls stuck, 0 if none did, 2 if no
test ran or no run ended, and 130 if you cancel the search.
`;

export const delaysMode: Subcommand = {
  help,
  options: { ...searchOptions, reset: 'value', 'all-if-small': 'flag' },
  async run(parsed, installation) {
    const request = { ...readSearch(parsed), prefersAllOrders: parsed.flags.has('all-if-small') };
    const failsOnDoubt = readFailsOnDoubt(parsed);
    const signal = await watchCancelation();
    await printSearch(parsed, failsOnDoubt, (listeners) => exploreCommand({ ...request, ...listeners, signal }, installation));
  },
};
