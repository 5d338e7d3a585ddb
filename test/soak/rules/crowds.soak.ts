// The example of each rule keeps its finding behind 10,000 harmless objects of its kind.

import { cpSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { collectFindings } from '../../../src/analysis/rules/collectFindings.ts';
import { makeFolder, programs } from '../../e2e/support/runs.ts';
import { freshTrace } from '../../support/recordRuleProgram.ts';
import { announcedIn, corpus, sourceOf } from '../../support/ruleCorpus.ts';

/** The keys are the exports of test/programs/crowds.ts. All other rules get `calls`. */
const rulesByCrowd = {
  requests: ['answered-twice', 'close-waits', 'closed-by-peer'],
  commands: ['behind-blocking-command'],
  transactions: ['shared-transaction', 'transaction-left-open'],
  messages: ['chatty-messages'],
  contexts: ['context-lost'],
  timers: ['continues-after-timeout', 'event-loop-blocked', 'exited-early', 'keeps-process-open', 'out-of-memory'],
  locks: ['deadlock', 'possible-deadlock', 'resource-exhausted'],
  updates: ['flag-left-set', 'message-race', 'read-await-write'],
  streams: ['ignored-backpressure'],
  states: ['invariant-violated'],
  readers: ['late-listener'],
  listeners: ['listeners-pile-up'],
  emitters: ['never-settled', 'uncaught-exception'],
  files: ['overlapping-writes'],
  poolJobs: ['pool-size', 'unbounded-concurrency'],
  tests: ['test-failed'],
};

export async function* soak() {
  const copy = makeFolder();
  for (const name of ['locks', 'rules', 'crowds.ts']) cpSync(join(programs, name), join(copy, name), { recursive: true });
  writeFileSync(join(copy, 'package.json'), '{ "type": "module" }');
  try {
    for (const program of corpus.filter((each) => each.endsWith('/example.ts'))) yield await checkBehindCrowd(program, join(copy, 'rules'));
  } finally {
    rmSync(copy, { recursive: true });
  }
}

/** A wait is slow only if it takes half of the run, so it must grow with the time that the crowd has taken. */
function sourceBehindCrowd(program) {
  const source = sourceOf(program);
  return dirname(program) === 'slow-await' ? source.replace('sleep(800)', 'sleep(800 + 2 * performance.now())') : source;
}

async function checkBehindCrowd(program, folder) {
  const rule = dirname(program);
  const crowd = Object.keys(rulesByCrowd).find((name) => rulesByCrowd[name].includes(rule)) ?? 'calls';
  writeFileSync(join(folder, rule, 'crowd.ts'), `import { ${crowd} } from '../../crowds.ts';\nawait ${crowd}();`);
  // An import runs first wherever it stands, so the lines of the example stay the same.
  writeFileSync(join(folder, program), `${sourceBehindCrowd(program)}import './crowd.ts';`);
  const trace = await freshTrace(program, { folder });
  const findings = collectFindings(trace).filter((each) => each.rule === rule);
  // Without the stack of the write, the finding is at the handler, one line above.
  const lineOffsets = rule === 'close-waits' ? [0, 1] : [0];
  const isAnnounced = (line) => announcedIn(program).some((text) => text.startsWith(`${line}: ${rule}:`));
  const isKept = findings.some(
    ({ location }) => location?.file.endsWith('example.ts') && lineOffsets.some((offset) => isAnnounced(location.line + offset)),
  );
  return { text: `${rule} behind ${crowd}: ${isKept ? 'found' : 'missed'}`, hasPassed: isKept };
}
