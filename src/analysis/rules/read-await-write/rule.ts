// The rule `read-await-write`: a call relied on shared state across an `await`, while another call changed it.

import { translatableText } from '../../../model/texts/translatableText.ts';
import { runLengthOfFinding } from '../../findings/evidenceTime.ts';
import type { Rule } from '../../findings/rule.ts';
import { raceFindings } from '../../races/raceFindings.ts';
import { racesInDatabases } from './inDatabases.ts';
import { racesInProbes } from './inProbes.ts';
import { racesInValues } from './inValues.ts';

export const readAwaitWrite: Rule = {
  name: 'read-await-write',
  isAboutOrder: true,
  question: 'Who changed this between my read and my write?',
  help: [
    'Other code runs at every `await`, so what a function has read before it can be out of date after it. This causes lost updates (`total += await price()`), checks that several calls pass (double spending, double initialization, a cache stampede), and calls that continue with the data of another call (a module-level `currentUser`). The rule covers variables, fields, entries of maps and sets, pairs of calls such as `get` and `set`, and files, also between processes.',
    'Read and write without an `await` in between, or hold a lock around both. In a cache, store the promise instead of its result.',
    'A race is an error if the trace shows its harm, such as a lost update, a row that was inserted twice, or a stock below zero. It is a warning if the harm depends on the rest of the program, as when two calls pass one check and do the same work.',
    'The rule reports only calls that overlapped in this run. The overlap may have done no harm this time, as when the other call has added 1 and subtracted it again. The rule is silent if the function checks shared state again after the `await`. In a plain run, it needs both accesses in one function, its callbacks, or a short helper or middleware of the same file. It does not see objects behind getters and proxies.',
    'In Postgres, MySQL, SQLite, MongoDB and Redis, the rule [compares the statements themselves](docs/guides/races.md#races-in-databases).',
    'With `--variables`, the rule also follows the values themselves, through any helpers and files.',
    'In a plain run, names matter in two cases. The methods of a store are recognized by their verbs, such as `find`, `save` and `insert`. And a call may continue with the value of another call if a name such as `lastError`, `nextId` or `update` says that the newest one counts.',
  ].join('\n\n'),
  severity: 'error',
  recursWith: 'overlap',
  isAboutResult: true,
  headlines: { result: (finding, trace) => translatableText('Ran for {0}, with a race condition', runLengthOfFinding(trace, finding)) },
  suggestion: translatableText('Read and write without waiting in between, or hold a lock around both.'),
  find: (trace) => raceFindings(trace, racesInDatabases(trace), racesInProbes(trace), racesInValues(trace)),
};
