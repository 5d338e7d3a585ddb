// Finds the request, test, outgoing call or command whose own lanes show an item.

import { exactNameOf } from '../../analysis/activities/exactName.ts';
import { activityOfMessage } from '../../analysis/activities/httpExchanges.ts';
import { outermostOf } from '../../analysis/activities/operations.ts';
import { remoteOwnerAt } from '../../analysis/attribution/remoteOwners.ts';
import { ownerOfMessage, remoteOwnerOf } from '../../analysis/attribution/remoteWork.ts';
import { extentOfFlow } from '../../analysis/flows/flows.ts';
import { endOfSpan } from '../../layout/tiles/gatherSpans.ts';
import type { TraceIndex } from '../../layout/traceIndex.ts';
import { spanCode } from '../../model/codes.ts';
import type { SpanIndex } from '../../model/trace/indexes.ts';
import { isUserCall } from '../../model/userCode.ts';
import type { ActivityLink } from '../../protocol/activityTable.ts';
import type { Selection } from '../../protocol/selection.ts';
import { taskOf, timeOf } from '../locate.ts';
import { commandsOfTransaction } from '../table/commandCells.ts';
import { tableKindOf } from '../table/tableSpans.ts';
import { firstShown, hasFlow } from './flowRows.ts';

export function activityOfItem(index: TraceIndex, selection: Selection): ActivityLink | null {
  const span = spanOf(index, selection);
  if (span < 0) return null;
  const { trace } = index;
  const commands = commandsOfTransaction(trace, span);
  const first = firstShown(trace, span);
  const flowEndNs = hasFlow(trace, first) ? extentOfFlow(trace, first).endNs : 0;
  return {
    span,
    name: exactNameOf(trace, span),
    fromNs: trace.spans.startNs.at(commands.at(0) ?? first),
    toNs: Math.max(endOfSpan(index, commands.at(-1) ?? span), flowEndNs),
  };
}

function spanOf(index: TraceIndex, selection: Selection): SpanIndex {
  const { trace } = index;
  if (selection.kind === 'span' && trace.spans.kind[selection.index] === spanCode.operation) return outermostOf(trace, selection.index);
  if (selection.kind === 'span') return tableKindOf(trace.spans, selection.index) === undefined ? -1 : selection.index;
  if (selection.kind === 'message') return ownerOfMessage(trace, selection.index)?.span ?? activityOfMessage(trace, selection.index);
  const task = taskOf(index, selection);
  if (task < 0) return -1;
  return (isUserCall(trace, task) ? remoteOwnerOf(trace, task) : remoteOwnerAt(trace, task, timeOf(index, selection)[0]))?.span ?? -1;
}
