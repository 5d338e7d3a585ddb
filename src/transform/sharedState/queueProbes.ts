// Probes that follow a job from `queue.push(job)` to the worker function with which the queue was created, for its async context.

import { entryOf } from '../../model/entryOf.ts';
import { contextSteps } from '../../model/kinds/accessKinds.ts';
import { literalOperand, operandOf } from '../operands.ts';
import { contains, type Path, statementOf } from '../paths.ts';
import { scopeOf } from '../scopes.ts';
import { type CallNode, type FunctionNode, is, isFunction, type Node, unwrap } from '../syntax.ts';
import type { Walk } from '../walk.ts';
import { calledAs, lastNameOfNode, qualifiedCallee, receiverOf } from './flows.ts';

export interface StoreRead {
  readonly call: Path;
  /** The function in whose context it runs. */
  readonly worker: Path;
  /** Undefined if the call only may read a storage, in another file. */
  readonly storage: Node | undefined;
}

/** What identifies a job: the worker's first parameter, or the first property into which that is destructured. */
interface JobIdentity {
  readonly variable: Node;
  readonly key: string;
}

/** Names only select the probes. The tracer compares two contexts if the worker has got the very value that was passed. */
export function addQueueProbes(reads: readonly StoreRead[], calls: readonly Path[], walk: Walk): void {
  if (walk.isDebugged || reads.length === 0) return;
  const queues = new Map<Node | string, string>();
  for (const [target, value] of walk.bindings.all) {
    if (!is(value, 'CallExpression', 'NewExpression')) continue;
    for (const passed of value.arguments.map(unwrap))
      entryOf(queues, isFunction(passed) ? passed : nameOfPassed(passed), () => lastNameOfNode(target));
  }
  queues.delete('');
  const workers = [...Map.groupBy(reads, (read) => read.worker)].filter(([each]) => queues.has(each.node) || queues.has(calledAs(each)));
  if (workers.length === 0) return;
  const callsByReceiver = Map.groupBy(calls, ({ node }) => lastNameOfNode(receiverOf((node as CallNode).callee)));
  const called = new Set(calls.map(({ node }) => qualifiedCallee(node)));
  for (const [worker, own] of workers) {
    const name = calledAs(worker);
    const queue = queues.get(worker.node) ?? (called.has(name) ? undefined : queues.get(name));
    const pushes = queue ? (callsByReceiver.get(queue) ?? []).filter(({ node }) => canBeJob((node as CallNode).arguments[0])) : [];
    const job = pushes.length === 0 ? undefined : identityOf(worker.node as FunctionNode, walk);
    if (job === undefined) continue;
    const site = walk.edits.site('access', queue!, worker.node);
    for (const { node } of pushes) probePush(node as CallNode, (node as CallNode).arguments[0]!, site, job.key, walk);
    for (const read of own)
      if (scopeOf(lastNameOfNode(job.variable), read.call) === worker) probeWork(read, site, operandOf(job.variable, read.call), walk);
  }
}

/** In the form of `calledAs`. Also for `this.work.bind(this)`. */
function nameOfPassed(passed: Node): string {
  if (is(passed, 'CallExpression')) return qualifiedCallee(passed) === '.bind' ? nameOfPassed(receiverOf(passed.callee)!) : '';
  return (receiverOf(passed) ? '.' : '') + lastNameOfNode(passed);
}

function canBeJob(argument: Node | undefined): boolean {
  return argument !== undefined && argument.type !== 'SpreadElement' && !isFunction(unwrap(argument));
}

function identityOf(worker: FunctionNode, { bindings }: Walk): JobIdentity | undefined {
  const [parameter] = worker.params;
  const property = is(parameter, 'ObjectPattern') ? parameter.properties[0] : undefined;
  const isNamed = is(property, 'ObjectProperty') && !property.computed;
  const [variable, key] = isNamed ? [property.value, lastNameOfNode(property.key)] : [parameter, ''];
  if (!is(variable, 'Identifier')) return undefined;
  const isAssigned = bindings.all.some(
    ([target]) => is(target, 'Identifier') && target.name === variable.name && contains(worker.body, target),
  );
  return isAssigned ? undefined : { variable, key };
}

/** `push(X)` → `push(C(site,[queue,[workerSite],[X,key]])[2][0])` */
export function probePush(call: CallNode, job: Node, workerSite: number, key: string, walk: Walk): void {
  const sites = [walk.edits.site('access', lastNameOfNode(call.callee), call), workerSite];
  const text = `${walk.probes.open('C', '\0')}[${contextSteps.indexOf('queue')},[\0],[`;
  walk.statements.surround(job, { text, sites }, `${key && `,${literalOperand(key)}`}]])[2][0]`);
}

/** `job`: an operand. */
export function probeWork({ call, storage }: StoreRead, site: number, job: string | undefined, walk: Walk): void {
  const operand = storage ? operandOf(storage, call) : '[]';
  if (operand === undefined) return;
  const text = `${walk.probes.open('C', '\0')}[${contextSteps.indexOf('work')},${operand},${job ?? '[]'}])`;
  walk.statements.add('before', statementOf(call), walk.statements.statement({ text, sites: [site] }));
}
