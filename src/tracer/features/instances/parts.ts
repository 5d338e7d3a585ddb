// Creates the parts that the code for `--instances` shares.

import { createObject } from '../../base/intrinsics.ts';
import type { Recorder } from '../../recording/recorder.ts';
import type { MessageNames } from '../messages/names/messageNames.ts';
import { CallNames } from './callNames.ts';
import { Copies } from './copies.ts';
import { Deliveries } from './deliveries.ts';
import { InstanceNames } from './instanceNames.ts';
import { Owners } from './owners.ts';
import { Replies } from './replies.ts';

export interface InstanceParts {
  readonly owners: Owners;
  readonly copies: Copies;
  readonly nodeNames: InstanceNames;
  readonly callNames: CallNames;
  readonly deliveries: Deliveries;
  readonly replies: Replies;
  /** How many frames on the stack have a `look`. */
  looks: number;
  /** By its site: whether a function has called a node while it worked for none. */
  readonly drivers: boolean[];
  /** The names of the functions that a driver has passed as arguments. */
  readonly callbacks: Record<string, true>;
}

export function createParts(recorder: Recorder, names: MessageNames, chosen: readonly string[]): InstanceParts {
  const owners = new Owners(chosen, recorder);
  const nodeNames = new InstanceNames(names.spelling, owners);
  const callNames = new CallNames(names, owners);
  const deliveries = new Deliveries(recorder, owners, nodeNames, callNames);
  return {
    owners,
    copies: new Copies(owners),
    looks: 0,
    drivers: [],
    callbacks: createObject(null),
    nodeNames,
    callNames,
    deliveries,
    replies: new Replies(deliveries, callNames),
  };
}
