// `explore --faults`: searches for the faults that make a simulated cluster fail.

import { exitAfterOutput } from '../../arguments/invariantsOption.ts';
import type { Subcommand } from '../../subcommand.ts';
import { watchCancelation } from '../cancelation.ts';
import { breakCluster } from '../faults/breakCluster.ts';
import { clusterOptions, prepareChecks, readFailOn, readKinds, readRules } from '../faults/options.ts';
import { printSearch } from '../printSearch.ts';
import { readSearch, searchOptions } from '../searchOptions.ts';

const help = `Usage: trace-concurrency explore --faults KINDS [options] [client]

Runs all nodes of a cluster in lockstep on a simulated network, each time with
other faults, until a run fails. The report lists the faults that cause it.

  trace-concurrency explore --faults all --expect "at most one role=leader" \\
    --start "node server.js 1" --start "node server.js 2"

Options (must come before the client)
  --faults KINDS   Some of delay, reorder, lose, repeat, reset, split,
                   partition, pause, crash, power and kill. "all" stands for
                   all of them except kill
  --start COMMAND  Start a node, as for "run". A program can also fork them
  --expect TEXT    Check a ready-made invariant. Repeat it for each:
                     at most one role=leader [per term]
                     never outcome=commit and outcome=abort
                     one role=leader in the end
                     same leader in the end
  --invariants F   Check the functions that the file F exports
  --instances NAME Make a node of each instance of this class, or each call of
                   this function. Messages between them are lost only if
                   --faults names lose. "auto" first runs the program without
                   the simulation, to find the class
  --include PATH   Treat the files below PATH as your code, so that faults hit
                   the messages that a package delivers between instances
  --node-state NAMES
                   Record these variables as the state of a node.
                   --message-fields and --name-field also work as for "run"
  --fail-on KINDS  Some of invariant, error, exit and hang. Default: all four.
                   Add doubt to fail if something was not checked
  --duration 30s   Simulate a program that never ends for this time
  --timeout 60s    Limit the real time of each start and each callback

The other options, except --reset, and the exit codes are those in
"explore --help".
`;

export const faultsMode: Subcommand = {
  help,
  options: { ...searchOptions, ...clusterOptions },
  async run(parsed, installation) {
    const request = { ...readSearch(parsed), ...readKinds(parsed), rules: readRules(parsed) };
    const signal = await watchCancelation();
    const checks = await prepareChecks(parsed, { ...request, ...installation, signal });
    if (checks === null) return;

    const failsOnDoubt = readFailOn(parsed).includes('doubt');
    await printSearch(parsed, failsOnDoubt, (listeners) =>
      breakCluster({ ...request, ...listeners, checks, signal }, installation).finally(() => checks.invariants && exitAfterOutput()),
    );
  },
};
