// Follows the result of a message back to its sender. It is a reply only if the sender gets that value.

import { util } from '../../base/nodeUtil.ts';
import { contains, isCopy, isData } from './contents.ts';
import type { Reply, Request } from './frame.ts';
import { createHiddenField } from './hiddenField.ts';
import type { Instance } from './instance.ts';
import type { InstanceParts } from './parts.ts';

/** The value of a promise, which the hooks of V8 do not tell. */
const unknownValue = Symbol('unknown');
/** `--message-fields result` shows a result that is no object. */
const facts = { traits: 0, name: 'reply', parameters: ['result'] };
const { isPromise } = util.types;

/** What a promise takes along to its callbacks. */
export interface Outcome {
  replies?: readonly Reply[] | undefined;
  isSettled?: boolean;
  /** The messages that the promise answers. */
  requests?: readonly Request[];
  /** For `Promise.all` and `allSettled`. */
  members?: readonly Outcome[] | undefined;
}

const outcomes = createHiddenField<Outcome>();

export function outcomeOf(promise: object): Outcome {
  return outcomes.of(promise) ?? outcomes.set(promise, {});
}

export function replyName(request: Request): string {
  return `${request.name} reply`;
}

/** The function that has got the request returns. */
export function answer(request: Request, result: unknown, isUsed: boolean, parts: InstanceParts): void {
  const outcome = isPromise(result) ? outcomeOf(result) : undefined;
  if (outcome?.isSettled) outcome.replies = [createReply(request, unknownValue, parts)];
  else if (outcome !== undefined) outcome.requests = [...(outcome.requests ?? []), request];
  else if (isUsed && parts.owners.instanceOf(result) !== request.to) parts.replies = [createReply(request, result, parts)];
}

export function settleOutcome(promise: object, parts: InstanceParts): void {
  const outcome = outcomeOf(promise);
  const own = outcome.requests?.map((request) => createReply(request, unknownValue, parts));
  outcome.replies = own ?? outcome.members?.flatMap((each) => each.replies ?? []) ?? parts.replies;
  outcome.isSettled = true;
  outcome.members = undefined;
}

/** A node has got a value. `isExact`: it can't be a list or a field of the reply. @returns whether that was one */
export function deliverReplies(to: Instance, got: unknown, site: number, parts: InstanceParts, isExact = false): boolean {
  const { replies } = parts;
  let isReply = false;
  for (let at = 0; replies !== undefined && got !== undefined && at < replies.length; at++) {
    const { request, departure, value } = replies[at]!;
    if (request.from !== to || value === undefined) continue;
    if (!(isExact ? isData(got) && isCopy(got, value) : value === unknownValue || contains(got, value))) continue;
    const values = value !== unknownValue ? [value] : replies.length === 1 ? [got] : [];
    const own = isData(values[0]) ? parts.callNames.ofContent(facts, values) : '';
    const name = own === '' || own === request.name ? replyName(request) : own;
    parts.deliveries.record({ departure, to, way: 'result', name, isReply: true, site, facts, values });
    replies[at]!.value = undefined;
    isReply = true;
  }
  return isReply;
}

function createReply(request: Request, value: unknown, { deliveries }: InstanceParts): Reply {
  return { request, value, departure: deliveries.depart(request.to, request.site) };
}
