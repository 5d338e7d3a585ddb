// `explore --step`: lets the user deliver the messages of a simulated cluster, and break its nodes.

import { variablesOptions } from '../../../host/options/readRecording.ts';
import { exitAfterOutput } from '../../arguments/invariantsOption.ts';
import { exitCodes } from '../../exitCodes.ts';
import type { Subcommand } from '../../subcommand.ts';
import { watchCancelation } from '../cancelation.ts';
import { readConsent } from '../consentOptions.ts';
import { clusterOptions, prepareChecks, readFailOn, readRules } from '../faults/options.ts';
import { stepCluster } from '../faults/stepCluster.ts';
import { commonOptions, readSearch } from '../searchOptions.ts';

const help = `Usage: trace-concurrency explore --step [options] [program]

Simulates a cluster and holds each of its messages. Reads one action from each
line of the standard input, and then prints the states and pending messages.
The program forks the nodes, or is a client of the nodes of --start.

Actions
  deliver N|all    Deliver a message, or all that are pending
  lose N           Lose a message, or reset its connection
  repeat N         Deliver a datagram twice
  next             Let time pass until a message is sent
  wait 100ms       Let this time pass
  crash|power|pause|partition NODE
                   Start this fault
  heal NODE        End all faults of a node
  quit             Save the schedule and its trace

It takes the options that "explore --faults --help" describes itself, and
--seed, --allow, --in-place, --out, --variables, --json and --node. It takes no
others, such as --runs.
Exits with code 1 if the run failed, with 2 if it held no message, and
otherwise with 0.
`;

export const stepMode: Subcommand = {
  help,
  options: { ...commonOptions, ...clusterOptions, ...variablesOptions, step: 'flag', seed: 'value' },
  async run(parsed, installation) {
    // The standard input has the actions, so it can't have answers.
    const request = { ...readSearch(parsed), consent: readConsent(parsed, { ask: undefined }), rules: readRules(parsed) };
    const signal = await watchCancelation();
    const checks = await prepareChecks(parsed, { ...request, ...installation, signal });
    if (checks === null) return;

    const { hasFailed, hasDoubt, isUnchecked } = await stepCluster({ ...request, checks, signal }, installation, parsed.flags.has('json'));
    if (hasFailed || (hasDoubt && readFailOn(parsed).includes('doubt'))) process.exitCode = exitCodes.commandFailed;
    else if (isUnchecked) process.exitCode = exitCodes.nothingChecked;
    exitAfterOutput();
  },
};
