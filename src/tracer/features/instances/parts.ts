// Creates the parts that the code for `--instances` shares.

import type { Recorder } from '../../recording/recorder.ts';
import type { MessageNames } from '../messages/names/messageNames.ts';
import { CallNames } from './callNames.ts';
import { Copies } from './copies.ts';
import { Deliveries } from './deliveries.ts';
import type { Evidence } from './findSender.ts';
import { InstanceNames } from './instanceNames.ts';
import { Owners } from './owners.ts';
import { Replies } from './replies.ts';
import { SendHistories } from './sendHistory.ts';

export interface InstanceParts extends Evidence {
  readonly nodeNames: InstanceNames;
  readonly callNames: CallNames;
  readonly deliveries: Deliveries;
  readonly replies: Replies;
}

export function createParts(recorder: Recorder, names: MessageNames, chosen: readonly string[]): InstanceParts {
  const [owners, histories] = [new Owners(chosen, recorder), new SendHistories()];
  const evidence = { owners, histories, copies: new Copies(owners, histories) };
  const nodeNames = new InstanceNames(names.spelling, evidence.owners);
  const callNames = new CallNames(names, evidence.owners);
  const deliveries = new Deliveries(recorder, evidence, nodeNames, callNames);
  return { ...evidence, nodeNames, callNames, deliveries, replies: new Replies(deliveries, callNames) };
}
