// Finds a stream that another call closed before a function threw which uses that stream. The check that throws leaves no record of a use.
//
//     write(message) { if (stdin.writableEnded) throw new Error(…); stdin.write(message); }

import { translatableText } from '../../model/texts/translatableText.ts';
import { nameOfSource, shortLocation, sourceLocation } from '../../model/trace/sourceLocation.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { descendsFrom } from '../ancestors.ts';
import { pointOfTask } from '../blocks/blocks.ts';
import { describeUse, lineOfUse, nounOf } from '../shared/describeUses.ts';
import { isUnorderedWith } from '../shared/orderOfUses.ts';
import type { Use } from '../shared/resource.ts';
import { resourcesOf } from '../shared/resources.ts';
import { type Fact, factOfUses } from './fact.ts';
import type { Failure } from './failures.ts';

export function findClosedStreams(trace: Trace, { task, finding, startNs, endNs }: Failure): readonly Fact[] {
  if (task < 0 || !finding?.location || finding.name === '') return [];
  const { name, location } = finding;
  // Each object of a class has its own stream. The one of the failing call is the one that its callers have used.
  const isByThrower = (use: Use): boolean =>
    nameOfSource(trace, use.source) === name &&
    sourceLocation(trace, use.source)?.file === location.file &&
    descendsFrom(trace, task, use.task);

  return resourcesOf(trace).flatMap((resource) => {
    const close = resource.kind === 'stream' ? resource.uses.find(({ verb }) => verb === 'close') : undefined;
    if (close === undefined || close.task === task || close.startNs < startNs || close.startNs > endNs) return [];
    const use = resource.uses.find((each) => each.verb !== 'close' && isByThrower(each));
    if (use === undefined || !isUnorderedWith(trace, pointOfTask(trace, close.task, close.endNs), pointOfTask(trace, task, endNs)))
      return [];
    const message = translatableText(
      'Another call closed {0}, which {1} uses at {2}: {3}, {4} before the error.',
      nounOf(resource),
      name,
      shortLocation(lineOfUse(trace, use)!),
      describeUse(trace, close),
      { ns: endNs - close.startNs },
    );
    const fact = factOfUses(trace, message, close, [close])!;
    return [{ ...fact, accesses: [...fact.accesses, { task, atNs: endNs, location, deed: translatableText('fails') }] }];
  });
}
