// Decodes the observation `spot`, of which a run with `--deep` has hundreds of thousands.
//
// An object that gets thirty fields by computed names becomes a dictionary in V8, which is large and slow to read. So each spot starts as a
// copy of one that has all fields.

import type { Ids, StoredValue } from '../../model/facts/fields.ts';
import { observationTypes } from '../../model/facts/observations.ts';
import type { Spot } from '../../model/trace/values.ts';

const { fields } = observationTypes.spot;
const noIds: Ids = { site: () => 0, promise: () => 0 };
/** `JSON.parse` gives it a fixed layout. */
const blank: Spot = JSON.parse(JSON.stringify({ ...fields.decode([], noIds, {}), role: null, use: null, siblings: [] }));

/** `file`: that of its function. Undefined if this release does not know its role or its use. */
export function decodeSpot(stored: readonly StoredValue[], file: string, siblings: readonly Spot[]): Spot | undefined {
  const spot = { ...blank, file, siblings };
  fields.decodeSparse(stored, noIds, spot);
  return spot.role && spot.use ? spot : undefined;
}
