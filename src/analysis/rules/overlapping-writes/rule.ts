// The rule `overlapping-writes`: two calls truncate and write one file at the same time.

import { translatableText } from '../../../model/texts/translatableText.ts';
import { baseName } from '../../../model/trace/sourceLocation.ts';
import type { Trace } from '../../../model/trace/trace.ts';
import { findingId, relatedInPackage } from '../../findings/finding.ts';
import type { Found, Rule } from '../../findings/rule.ts';
import { lineOfStep, type Overlap, overlapsOf } from '../../things/files.ts';
import { mergeAlike } from '../../waitGraph/describeWaits.ts';

export const overlappingWrites: Rule = {
  name: 'overlapping-writes',
  isAboutOrder: true,
  question: 'Which calls write the same file at the same time?',
  help: [
    '`writeFile` and `createWriteStream` truncate a file when they open it, and write later. If two of them have it open at the same time, both write from its start. The file can then have the older content, or the shorter content followed by the rest of the longer one.',
    'Await each write before the next one starts, for example through a promise chain. Or write to a new file, and rename that.',
    'The rule reports only writes that have both opened and closed the file, also from different processes of one machine. It is silent for a file that is also appended to, written in place or replaced by a rename.',
  ].join('\n\n'),
  severity: 'warning',
  recursWith: 'overlap',
  suggestion: translatableText('Let each write finish before the next one starts, or write to a new file and rename that.'),
  find: (trace) => mergeAlike(overlapsOf(trace).flatMap((each) => (each.isWrite ? describe(trace, each) : []))),
};

function describe(trace: Trace, { file, opens: [first, second] }: Overlap): readonly Found[] {
  const [other, location] = [lineOfStep(trace, first), lineOfStep(trace, second)];
  if (location === null) return [];
  const isElsewhere = other !== null && (other.file !== location.file || other.line !== location.line);
  const previous = isElsewhere ? [{ location: other, message: translatableText('The previous write started here') }] : [];
  return [
    {
      id: findingId('overlappingWrites', location, ''),
      severity: 'warning',
      name: '',
      location,
      count: 1,
      message: translatableText(
        'A write to {0} started before the previous one had finished, so the file can be a mix of both.',
        baseName(file.name),
      ),
      evidence: [second, first].map(({ task }) => ({ kind: 'task', index: task })),
      related: [...relatedInPackage(trace, second.packageSource), ...previous],
    },
  ];
}
