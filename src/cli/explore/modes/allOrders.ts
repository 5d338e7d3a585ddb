// `explore --all`: tries every order of a small program.

import { defaultAllOrdersMs } from '../../../model/schedule/report.ts';
import type { Subcommand } from '../../subcommand.ts';
import { watchCancelation } from '../cancelation.ts';
import { exploreAllOrders } from '../exploreAllOrders.ts';
import { printSearch } from '../printSearch.ts';
import { readFailsOnDoubt, readSearch, searchOptions } from '../searchOptions.ts';

const help = `Usage: trace-concurrency explore --all [options] program [args…]

Tries every order of the timers and file callbacks of a small program with one
thread, and lists everything that it can print. A sleep may take any time.

Options (must come before the program)
  --for 30s        Start no further run after this time, and stop a run that
                   goes on for 10s more. Default: 60s, or no limit with --runs
  --runs N         Try at most N orders
  --continue FILE  Continue the search that has saved its state in FILE
  --fail-on doubt  Also exit with code 1 if not all orders were tried

The other options and the exit codes are those in "explore --help".
`;

export const allOrdersMode: Subcommand = {
  help,
  options: { ...searchOptions, all: 'flag', continue: 'value', reset: 'value' },
  async run(parsed, installation) {
    const request = { ...readSearch(parsed, defaultAllOrdersMs), continued: parsed.values.get('continue') };
    const failsOnDoubt = readFailsOnDoubt(parsed);
    const signal = await watchCancelation();
    await printSearch(parsed, failsOnDoubt, (listeners) => exploreAllOrders({ ...request, ...listeners, signal }, installation));
  },
};
