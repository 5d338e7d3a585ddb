// Creates the parts that the code for `--instances` shares.

import type { Tracer } from '../../sources/feature.ts';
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
  /** The version of the rules, to be compared with `since`. Only the replay of an old schedule lacks some. */
  readonly rules: () => number;
  /** How many frames on the stack have a `look`. */
  looks: number;
  /** By its site: whether a factory or a package has got the function when it made a node. */
  readonly behaviors: boolean[];
}

export function createParts({ recorder, link }: Tracer, names: MessageNames, chosen: readonly string[]): InstanceParts {
  const owners = new Owners(chosen, recorder);
  const nodeNames = new InstanceNames(names.spelling, owners);
  const callNames = new CallNames(names, owners);
  const deliveries = new Deliveries(recorder, owners, nodeNames, callNames);
  const rules = (): number => link?.instanceRules ?? Infinity;
  return { owners, nodeNames, callNames, deliveries, rules, looks: 0, behaviors: [], replies: undefined };
}
