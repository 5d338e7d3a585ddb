// Arranges all that is done for one activity as a tree, across threads and processes, with the messages between its parts.
//
//     test ── call ── outgoing call ── request of a traced server ── call ─┬─ command
//                                                                          ├─ message ── listener in a worker
//                                                                          └─ send ─┬─ attempt 1 of the job
//                                                                                   └─ attempt 2 ── call ── …

import { spanCode, taskCode, transportCode } from '../../model/codes.ts';
import type { Basis } from '../../model/trace/attribution.ts';
import type { Send } from '../../model/trace/handoffs.ts';
import type { EventIndex, MessageIndex, SpanIndex, TaskIndex } from '../../model/trace/indexes.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { exchangeOf } from '../activities/httpExchanges.ts';
import { innerOperationOf, operationsWithin, outermostOf } from '../activities/operations.ts';
import { handlersOfActivity, otelSpansBelow, positionOfSend, requestOfCall } from './caused.ts';
import { sendsOfActivity } from './handoffs.ts';
import { activityWithin, starterOf } from './operationWork.ts';
import { sendBehind } from './remoteOwners.ts';
import { ownerOfStart, remoteOwnerOf, workByOwner } from './remoteWork.ts';
import { ownerOfSend } from './senders.ts';
import type { Work } from './workTree.ts';

type Item = Work['item'];

/** A row of the tree. The index of a send is its position in `sendsOf`. */
export interface Branch extends Omit<Work, 'item' | 'startNs'> {
  readonly item: Item | { readonly kind: 'send'; readonly index: number };
  /** For a job or a handler: the send above it. */
  readonly send?: Send;
}

export interface Waterfall {
  /** In preorder, and the children of each by their starts. The first is the activity itself. */
  readonly work: readonly Branch[];
  /** An end is null if no part of the tree is known to be there. */
  readonly messages: readonly { readonly message: MessageIndex; readonly from: Item | null; readonly to: Item | null }[];
}

interface Node extends Omit<Branch, 'depth'> {
  readonly startNs: number;
  readonly children: Node[];
}

type SpanNode = Node & { readonly item: Extract<Item, { kind: 'span' }> };
type TaskNode = Node & { readonly item: Extract<Item, { kind: 'task' }> };
type Line = Waterfall['messages'][number];

/** A batch with several causes in the tree is below the first one. O(its work), after O(tasks + messages) once per trace. */
export function waterfallOf(trace: Trace, activity: SpanIndex): Waterfall {
  if (outermostOf(trace, activity) !== activity) return waterfallOfOperation(trace, activity);
  const root = spanNode(trace, activity, 'recorded');
  const messages: Line[] = [];
  // The loop also visits what it appends. A damaged trace could lead back to a span.
  const activities = new Map([[activity, root]]);
  for (const [span, node] of activities) {
    const isCall = trace.spans.kind[span] === spanCode.outgoing;
    const next = isCall ? addServer(trace, node, messages) : addWork(trace, node, messages);
    for (const { parent, child } of next) {
      if (activities.has(child.item.index)) continue;
      parent.children.push(child);
      activities.set(child.item.index, child);
    }
  }
  const exchange = trace.spans.kind[activity] === spanCode.request ? exchangeOf(trace, activity) : null;
  if (exchange !== null) messages.push({ message: exchange.request, from: null, to: root.item });
  if (exchange !== null && exchange.response >= 0) messages.push({ message: exchange.response, from: root.item, to: null });
  return { work: inPreorder(root), messages };
}

/** The branch of an operation in the tree of its request, job or test. */
function waterfallOfOperation(trace: Trace, operation: SpanIndex): Waterfall {
  const { work } = waterfallOf(trace, outermostOf(trace, operation));
  const first = work.findIndex(({ item }) => item.kind === 'span' && item.index === operation);
  const { depth } = work[first];
  const end = work.findIndex((branch, at) => at > first && branch.depth <= depth);
  return { work: work.slice(first, end < 0 ? undefined : end).map((branch) => ({ ...branch, depth: branch.depth - depth })), messages: [] };
}

/** An activity that can have work of its own, and its place in the tree. */
interface Next {
  readonly parent: Node;
  readonly child: SpanNode;
}

/** Returns the request, if its server is traced. */
function addServer(trace: Trace, call: SpanNode, messages: Line[]): readonly Next[] {
  const exchange = exchangeOf(trace, call.item.index);
  if (exchange === null) return [];
  const span = requestOfCall(trace, call.item.index);
  const request = span < 0 ? null : spanNode(trace, span, 'recorded');
  messages.push({ message: exchange.request, from: call.item, to: request?.item ?? null });
  if (exchange.response >= 0) messages.push({ message: exchange.response, from: request?.item ?? null, to: call.item });
  return request === null ? [] : [{ parent: call, child: request }];
}

/** Returns the outgoing calls of an activity, its spans of OpenTelemetry, and the jobs and handlers that it has caused. */
function addWork(trace: Trace, activity: SpanNode, messages: Line[]): readonly Next[] {
  const { tasks, events, spans } = trace;
  const [all, owner] = [workByOwner(trace), activity.item.index];
  const nodes = new Map(Array.from(all.tasks(owner), (task) => [task, taskNode(trace, task)]));
  const nearest = createNearest(trace, nodes, owner);
  const parentOf = addOperations(trace, activity);
  /** The first task that each send has started. */
  const receivers = new Map<EventIndex, TaskNode>();
  for (const [task, node] of nodes) {
    const caller = nearest(tasks.parent[task]);
    const send = caller === null ? sendBehind(trace, task, node.startNs) : -1;
    const sender = send < 0 ? null : nearest(events.task[send]);
    if (send >= 0 && !receivers.has(send)) receivers.set(send, node);
    // A parent starts no later than its child, so that the tree has no cycle.
    const starter = caller ?? (sender !== null && sender.startNs < node.startNs ? sender : null);
    parentOf(starter, tasks.parent[task], node.startNs).children.push(node);
  }
  for (const message of all.messages(owner)) {
    // The row of its send stands for it.
    if (trace.messages.transport[message] === transportCode.broker) continue;
    const send = trace.messages.send[message];
    const from = nearest(events.task[send]) ?? (tasks.thread[events.task[send]] === spans.thread[owner] ? activity : null);
    messages.push({ message, from: from?.item ?? null, to: receivers.get(send)?.item ?? null });
  }
  const calls: Next[] = [];
  for (const start of all.spans.get(owner) ?? []) {
    // A package can send the command of one operation from the work of another one.
    const isUncertain = start.task < 0 && operationsWithin(trace, owner).length > 1;
    const child = spanNode(trace, start.span, isUncertain ? 'presumed' : ownerOfStart(trace, start)!.basis);
    const starter = starterOf(trace, start);
    const parent = parentOf(nearest(start.task), starter.task, starter.atNs);
    if (spans.kind[start.span] === spanCode.outgoing) calls.push({ parent, child });
    else parent.children.push(child);
  }
  const otelSpans = otelSpansBelow(trace, owner).map((span) => ({ parent: activity, child: spanNode(trace, span, 'recorded') }));
  return [...calls, ...otelSpans, ...addSends(trace, activity, (task, atNs) => parentOf(nearest(task), task, atNs))];
}

/** The function returns the parent for what a task does at a time: its nearest `call`, unless an operation is between them. */
function addOperations(trace: Trace, activity: SpanNode): (call: TaskNode | null, task: TaskIndex, atNs: number) => Node {
  const owner = activity.item.index;
  const nodes = new Map([[owner, activity]]);
  for (const span of operationsWithin(trace, owner)) {
    nodes.set(span, spanNode(trace, span, 'recorded'));
    (nodes.get(innerOperationOf(trace, span)!.outer) ?? activity).children.push(nodes.get(span)!);
  }
  return (call, task, atNs) => {
    const span = activityWithin(trace, owner, task, atNs);
    const isCallWithin = call !== null && (span === owner || activityWithin(trace, owner, call.item.index, call.startNs) === span);
    return isCallWithin ? call : nodes.get(span)!;
  };
}

/** Returns the jobs and handlers. */
function addSends(trace: Trace, activity: SpanNode, parentOf: (task: TaskIndex, atNs: number) => Node): readonly Next[] {
  const nodes = new Map<Send | null, Node>();
  for (const send of sendsOfActivity(trace, activity.item.index)) {
    const index = positionOfSend(trace, send);
    const node: Node = { item: { kind: 'send', index }, basis: ownerOfSend(trace, send)!.basis, startNs: send.fact.timeNs, children: [] };
    nodes.set(send, node);
    parentOf(send.fact.task, send.fact.timeNs).children.push(node);
  }
  return handlersOfActivity(trace, activity.item.index).map(({ span, send, basis }) => ({
    parent: nodes.get(send) ?? activity,
    child: { ...spanNode(trace, span, basis), ...(send && { send }) },
  }));
}

/** The function returns the node of a task, or else of the task that has led to it through timers and libraries. Amortized O(1). */
function createNearest(trace: Trace, nodes: ReadonlyMap<TaskIndex, TaskNode>, owner: SpanIndex): (task: TaskIndex) => TaskNode | null {
  const known = new Map<TaskIndex, TaskNode | null>(nodes);
  return (task) => {
    const passed: TaskIndex[] = [];
    let at = task;
    for (; !known.has(at) && remoteOwnerOf(trace, at)?.span === owner && !isHandle(trace, at); at = trace.tasks.parent[at]) passed.push(at);
    const node = known.get(at) ?? null;
    for (const each of passed) known.set(each, node);
    return node;
  };
}

/** Whoever has opened a port has not called its listener. */
function isHandle({ tasks }: Trace, task: TaskIndex): boolean {
  return tasks.kind[task] === taskCode.io && tasks.createEvent[task] < 0;
}

function taskNode(trace: Trace, index: TaskIndex): TaskNode {
  return {
    item: { kind: 'task', index },
    basis: remoteOwnerOf(trace, index)!.basis,
    startNs: trace.tasks.createdNs.at(index),
    children: [],
  };
}

function spanNode({ spans }: Trace, index: SpanIndex, basis: Basis): SpanNode {
  return { item: { kind: 'span', index }, basis, startNs: spans.startNs.at(index), children: [] };
}

function inPreorder(root: Node): Branch[] {
  const work: Branch[] = [];
  const stack: (readonly [Node, number])[] = [[root, 0]];
  for (let top = stack.pop(); top !== undefined; top = stack.pop()) {
    const [{ children, ...own }, depth] = top;
    work.push({ ...own, depth });
    for (const child of children.sort((a, b) => a.startNs - b.startNs).reverse()) stack.push([child, depth + 1]);
  }
  return work;
}
