// The rule `exited-early`: the event loop ran out of work during a top-level `await`.

import { translatableText } from '../../../model/texts/translatableText.ts';
import type { Trace } from '../../../model/trace/trace.ts';
import { type Found, functionName, type Rule } from '../../findings/rule.ts';
import { withCause } from '../../hangs/describeCause.ts';
import { describeObstacles } from '../../hangs/describeObstacles.ts';
import { describeSkips } from '../../hangs/describeSkips.ts';
import { describeAwaited, describeUnsettled } from '../../hangs/describeUnsettled.ts';
import { findUnsettled, type Unsettled } from '../../hangs/findUnsettled.ts';
import { mergeAlike } from '../../waitGraph/describeWaits.ts';

export const exitedEarly: Rule = {
  name: 'exited-early',
  question: 'Why did the program exit before it was done?',
  help: [
    'A pending promise does not keep Node.js running. If no timer, socket or worker is left during a top-level `await`, Node.js exits with code 13. The finding shows the innermost `await`, and what it was waiting for.',
    "Call `resolve` or `reject` on every path, add listeners before their event can be emitted, and don't call `unref()` on something that the program waits for.",
    'Without a top-level `await`, the exit code is 0, and `never-settled` reports the wait. A deadlock or a leaked lock is reported by its own rule.',
  ].join('\n\n'),
  severity: 'error',
  causes: 'hang',
  suggestion: translatableText('Make sure that the wait always ends, also after an error.'),
  find(trace) {
    const waits = findUnsettled(trace).flatMap((each) =>
      each.ending === 'exitedEarly' ? [withCause(trace, each, describe(trace, each))] : [],
    );
    return mergeAlike(describeSkips(trace, 'exited-early').concat(describeObstacles(trace, 'exited-early'), waits));
  },
};

function describe(trace: Trace, unsettled: Unsettled): Found {
  const found = describeUnsettled(trace, unsettled);
  const awaited = describeAwaited(trace, unsettled) ?? translatableText('a promise that never settled');
  return {
    ...found,
    severity: 'error',
    message: translatableText('Node.js exited with code 13 while {0} was waiting for {1}.', functionName(found.name), awaited),
  };
}
