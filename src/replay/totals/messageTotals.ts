// Lists the messages of a run with only their transports, sizes and errors.

import type { RunTotals } from '../../model/trace/runTotals.ts';
import { codeOf, transports, unmatchedReasons } from '../../model/vocabulary.ts';
import type { RunMetadata } from '../assemble/assembleMetadata.ts';
import { pairMessages } from '../assemble/pairMessages.ts';
import type { MatchedMessage } from '../matching/messageOperations.ts';
import { empty, GrowableColumns } from '../rows/growableColumns.ts';

class MessageRows extends GrowableColumns {
  transport: Uint8Array = empty.uint8;
  bytes: Float64Array = empty.float64;
  reason: Uint8Array = empty.uint8;

  add({ transport, bytes, reason }: Pick<MatchedMessage, 'transport' | 'bytes' | 'reason'>): void {
    const row = this.nextRow();
    this.transport[row] = codeOf(transports, transport);
    this.bytes[row] = bytes ?? -1;
    this.reason[row] = codeOf(unmatchedReasons, reason);
  }
}

/** For the complexity, see {@link pairMessages}. */
export function messageTotals(metadata: RunMetadata): RunTotals['messages'] {
  const rows = new MessageRows();
  const { wakes } = pairMessages(metadata, (message) => rows.add(message));
  for (const { reason } of wakes) rows.add({ transport: 'atomics', bytes: null, reason });
  const { length } = rows;
  return {
    count: length,
    transport: rows.transport.subarray(0, length),
    bytes: rows.bytes.subarray(0, length),
    reason: rows.reason.subarray(0, length),
  };
}
