// Creates the parts that the code for `--instances` shares.

import type { Recorder } from '../../recording/recorder.ts';
import type { MessageNames } from '../messages/names/messageNames.ts';
import { CallNames } from './callNames.ts';
import { Deliveries } from './deliveries.ts';
import type { Reply } from './frame.ts';
import { InstanceNames } from './instanceNames.ts';
import { Owners } from './owners.ts';

export interface InstanceParts {
  readonly owners: Owners;
  readonly nodeNames: InstanceNames;
  readonly callNames: CallNames;
  readonly deliveries: Deliveries;
  /** Those that the running code may be carrying. Its timers, and the promises that it settles, take them along. */
  replies: readonly Reply[] | undefined;
  /** A schedule of version 3 numbers its messages as if no transport kept any. */
  usesLegacySenderRules: () => boolean;
  /** See `RunRules.presumesSenders`. */
  presumesSenders: () => boolean;
  /** How many frames on the stack have a `look`. */
  looks: number;
  /** By its site: whether a factory or a package has got the function when it made a node. */
  readonly behaviors: boolean[];
}

export function createParts(recorder: Recorder, names: MessageNames, chosen: readonly string[]): InstanceParts {
  const owners = new Owners(chosen, recorder);
  const nodeNames = new InstanceNames(names.spelling, owners);
  const callNames = new CallNames(names, owners);
  const deliveries = new Deliveries(recorder, owners, nodeNames, callNames);
  return {
    owners,
    usesLegacySenderRules: () => false,
    presumesSenders: () => false,
    looks: 0,
    behaviors: [],
    nodeNames,
    callNames,
    deliveries,
    replies: undefined,
  };
}
