// Takes the inner operations out of a flow, whose time is that of the activities around them.

import type { Trace } from '../../model/trace/trace.ts';
import { innerOperationOf } from '../activities/operations.ts';
import type { FlowPart } from './flowTree.ts';

/** The children of an operation get its parent. The first part always stays. */
export function withoutOperations(trace: Trace, parts: readonly FlowPart[]): readonly FlowPart[] {
  const replacements = new Map<FlowPart | null, FlowPart>();
  return parts.flatMap((part) => {
    const parent = replacements.get(part.parent) ?? null;
    const isDropped = parent !== null && part.item.kind === 'span' && innerOperationOf(trace, part.item.index) !== undefined;
    const own = parent === part.parent ? part : { ...part, parent };
    replacements.set(part, isDropped ? parent : own);
    return isDropped ? [] : [own];
  });
}
