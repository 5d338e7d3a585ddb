// Probes that follow a named function from the calls to which it is passed to its reads of an `AsyncLocalStorage`.

import { entryOf } from '../../model/entryOf.ts';
import { hasWord } from '../../model/words.ts';
import { operandOf } from '../operands.ts';
import type { Path } from '../paths.ts';
import { type CallNode, is, type Node, unwrap } from '../syntax.ts';
import type { Walk } from '../walk.ts';
import { calledAs, lastNameOfNode } from './flows.ts';
import { describeExpression } from './places.ts';
import { probePush, probeWork, type StoreRead } from './queueProbes.ts';

interface Handover {
  readonly call: CallNode;
  readonly argument: Node;
}

/**
 * The function itself identifies the job, so it does not matter what keeps it in between. It is followed only if the file does nothing
 * with it but pass it: then each of its calls goes back to one of these places.
 */
export function addPassedFunctionProbes(reads: readonly StoreRead[], calls: readonly Path[], walk: Walk): void {
  if (walk.isDebugged || reads.length === 0) return;
  const workers = Map.groupBy(reads, (read) => read.worker);
  const byName = findHandovers(calls, new Set([...workers.keys()].map(calledAs)));
  if (byName.size === 0) return;
  // A file that leaves a context on purpose may do so in a helper.
  const leaves = calls.filter(({ node }) => /^(?:exit|disable)$/.test(lastNameOfNode((node as CallNode).callee)));
  if (leaves.some(({ node }) => !describeExpression((node as CallNode).callee).startsWith('process.'))) return;
  let uses: ReadonlyMap<string, readonly string[]> | undefined;
  for (const [worker, own] of workers) {
    const [name, passes] = [calledAs(worker), byName.get(calledAs(worker))];
    if (passes === undefined || isExported(worker) || passes.some((each) => !canProbe(each, walk))) continue;
    uses ??= Map.groupBy(walk.source.match(/[\p{ID_Continue}$]+/gu)?.filter((word) => byName.has(word)) ?? [], (word) => word);
    if (uses.get(name)?.length !== passes.length + 1) continue;
    for (const { call, argument } of passes) probePush(call, argument, walk.edits.site('access', name, worker.node), '', walk);
    for (const read of own) {
      const site = walk.edits.site('access', describeExpression(passes[0]!.call.callee), read.call.node);
      probeWork(read, site, operandOf(passes[0]!.argument, read.call), walk);
    }
  }
}

function findHandovers(calls: readonly Path[], names: ReadonlySet<string>): ReadonlyMap<string, readonly Handover[]> {
  const byName = new Map<string, Handover[]>();
  for (const { node } of calls) {
    const call = node as CallNode;
    for (const argument of call.arguments) {
      const passed = unwrap(argument);
      if (is(passed, 'Identifier') && names.has(passed.name)) entryOf(byName, passed.name, () => []).push({ call, argument });
    }
  }
  return byName;
}

function canProbe({ call, argument }: Handover, { statements }: Walk): boolean {
  const callee = lastNameOfNode(call.callee);
  // `run` gives it a store, and a bound copy has the context of its binding.
  return !statements.has(argument) && callee !== 'run' && callee !== 'bind' && !hasWord(callee, 'otherContext');
}

function isExported({ node, parent }: Path): boolean {
  const declaration = is(node, 'FunctionDeclaration') ? parent : parent?.parent?.parent;
  return declaration?.node.type.startsWith('Export') === true;
}
