// Says where a slice ends at a package or at the budget of values.

import { innermostPackageOf } from '../../../model/packageName.ts';
import { translatableText } from '../../../model/texts/translatableText.ts';
import type { ValueIndex } from '../../../model/trace/values.ts';
import { observationsOf } from '../../observations.ts';
import { packageOf } from '../../values/packages.ts';
import type { ValueLog } from '../../values/valueLog.ts';
import type { Anomaly } from '../anomalies/anomaly.ts';
import type { Limit } from '../origin.ts';
import type { SliceStep } from '../slice/backwardSlice.ts';
import { handedOutOf } from '../slice/operands.ts';
import type { SliceNode } from '../slice/slicer.ts';
import { at } from './words.ts';

/** Further away, a package has only made the setting of the value, such as its server. */
const maxPackageDistance = 2;

/** The package that has the state of the anomaly, or else the nearest end on which the value itself depends. */
export function wordLimit(log: ValueLog, steps: readonly SliceStep[], anomaly: Anomaly | undefined): Limit | undefined {
  const ofAnomaly = anomaly?.read.of === 'package' ? packageLimit(log, anomaly.other.row) : undefined;
  if (ofAnomaly !== undefined) return ofAnomaly;
  const direct = steps.filter(({ node }) => node.indirections === 0).sort((a, b) => a.node.distance - b.node.distance);
  for (const step of direct) {
    const limit = limitOf(log, step);
    if (limit !== undefined) return limit;
  }
  return undefined;
}

function limitOf(log: ValueLog, step: SliceStep): Limit | undefined {
  if ((step.type === 'hot' || step.type === 'doubt') && step.doubt >= 0 && log.shapeOf(step.doubt) === 'missed') {
    const message = translatableText(
      'The value can’t be traced further than {0}, where code ran too often to have its values recorded.',
      at(log, step.doubt),
    );
    const files = new Set([log.spotOf(step.doubt).file]);
    for (let node: SliceNode | undefined = step.node; node; node = node.parent) files.add(log.spotOf(node.row).file);
    return { files: files.size < log.files.length ? [...files] : [], packageName: '', message };
  }
  const isNear = step.node.distance <= maxPackageDistance;
  // Within recorded packages, a chain is longer.
  if (step.type === 'result' || step.type === 'effects')
    return isNear || isPartlyRecorded(log, packageOf(log, step.from)) ? packageLimit(log, step.from) : undefined;
  if (step.type !== 'argument' || !isNear) return undefined;
  // A callback gets its arguments from the call to which it was handed.
  const handed = handedOutOf(log).get(`ƒ ${log.functionOf(log.rows.frame[step.node.row]).name}`) ?? step.from;
  const call = log
    .rowsOfStatement(handed)
    .find((row) => log.spotOf(row).role === 'call' && log.spotOf(row).first <= log.spotOf(handed).index);
  return call === undefined ? undefined : packageLimit(log, call);
}

function packageLimit(log: ValueLog, call: ValueIndex): Limit | undefined {
  const packageName = packageOf(log, call);
  const isPartly = isPartlyRecorded(log, packageName);
  const message = isPartly
    ? translatableText(
        'The value can’t be traced further than {1}, in a file of the package {0} that was not instrumented.',
        packageName,
        at(log, call),
      )
    : translatableText('The value can’t be traced further than {1}, in the package {0}.', packageName, at(log, call));
  const isRecorded = !isPartly && log.files.some((file) => innermostPackageOf(file) === packageName);
  return packageName === '' || isRecorded ? undefined : { files: [log.spotOf(call).file], packageName, message };
}

function isPartlyRecorded({ trace }: ValueLog, packageName: string): boolean {
  return observationsOf(trace, 'packagePartlyRecorded').some(({ name }) => name === packageName);
}
