// Probes that measure the synchronous functions which a file passes to installed packages. These have no task, which would show their time.
//
//   app.get('/', (request, response) => {                            body                             })
//                                        const start=M(site);try{         }finally{O(site,start,name)}

import { runtimeGlobal as G } from '../model/contract/launch.ts';
import { innermostPackageOf } from '../model/packageName.ts';
import { testRunners } from '../model/testRunners.ts';
import { type Bindings, isOwnModule, originsOf } from './bindings.ts';
import { forEachChild } from './children.ts';
import { escapeNonAscii } from './editList.ts';
import { calleeName, declaredName, withoutReceiver } from './names.ts';
import { type CallNode, type FunctionNode, is, isFunction, type Node, unwrap } from './syntax.ts';
import type { TreeIndex } from './treeIndex.ts';
import type { Walk } from './walk.ts';

/** Modules of Node.js whose callbacks are tasks, or have probes of their own. */
const builtinModule =
  /^(?:node:|(?:assert|async_hooks|child_process|cluster|crypto|dgram|dns|events|fs|http[s2]?|net|readline|stream|timers|tls|util|worker_threads|zlib)(?:\/|$))/;
const maxDerivations = 3;

/** The name of each such function. O(program). */
export function findPackageCallbacks(tree: TreeIndex, source: string, bindings: Bindings): ReadonlyMap<Node, string> {
  const names = new Map<Node, string>();
  if (![...bindings.imports.values()].some(({ module }) => isPackage(module))) return names;
  for (const { node: call } of tree.all('CallExpression', 'NewExpression')) {
    if (!call.arguments.some((each) => mayHoldFunction(unwrap(each), bindings)) || !comesFromPackage(call, bindings, maxDerivations))
      continue;
    const add = (node: Node, parent: Node): void => {
      const values = is(node, 'Identifier') && !bindings.parameters.has(node.name) ? (bindings.values.get(node.name) ?? []) : [node];
      const [callback] = values;
      if (values.length !== 1 || !isFunction(callback!) || callback.async || callback.generator || !canTakeLong(callback)) return;
      const name = is(node, 'Identifier') ? node.name : declaredName(callback, parent, '', source).replace('async …)', '…)');
      names.set(callback, parent === call || is(node, 'Identifier') ? name : `${calleeName(call.callee)}({ ${name} })`);
    };
    for (const argument of call.arguments.map(unwrap)) {
      add(argument, call);
      if (is(argument, 'ObjectExpression'))
        for (const each of argument.properties) add(is(each, 'ObjectProperty') ? each.value : each, each);
    }
  }
  return names;
}

function mayHoldFunction(argument: Node, { values }: Bindings): boolean {
  if (!is(argument, 'Identifier')) return isFunction(argument) || is(argument, 'ObjectExpression');
  const value = values.get(argument.name)?.[0];
  return value !== undefined && isFunction(value);
}

/** A function without calls and loops, such as a comparator or a selector, stays as it is. */
function canTakeLong(callback: Node): boolean {
  const nodes = [callback];
  for (const node of nodes) {
    if (/Call|^(?:New|Tagged|For|While|DoWhile)/.test(node.type)) return true;
    forEachChild(node, (child) => nodes.push(child));
  }
  return false;
}

/** Whether a function is an argument of a call that comes from a package. */
export function isPassedToPackage(node: Node, parent: Node, bindings: Bindings): boolean {
  return (
    is(parent, 'CallExpression', 'NewExpression') && parent.arguments.includes(node) && comesFromPackage(parent, bindings, maxDerivations)
  );
}

function isPackage(module: string): boolean {
  const isScoped = /^@[\w-]+\//.test(module);
  return (isScoped || !isOwnModule(module)) && !builtinModule.test(module) && !testRunners.some((each) => each.module === module);
}

/** The package that the callee is imported from, or that has made its object. Scopes are ignored, so the name must have no other meaning. */
export function calledPackageOf(call: Node, bindings: Bindings, isOrigin = false): string | undefined {
  if (is(call, 'AwaitExpression')) return calledPackageOf(unwrap(call.argument), bindings, isOrigin);
  const root = is(call, 'CallExpression', 'NewExpression') ? rootOf(call) : undefined;
  if (!is(root, 'Identifier') || bindings.parameters.has(root.name)) return undefined;
  const [module, values = []] = [bindings.imports.get(root.name)?.module, bindings.values.get(root.name)];
  if (module !== undefined) return isPackage(module) ? innermostPackageOf(`/node_modules/${module}`) : undefined;
  return isOrigin || values.length !== 1 ? undefined : calledPackageOf(values[0]!, bindings, true);
}

/** For `new Promise((resolve) => queue.push(job, resolve))`: the package whose calls have all uses of `resolve` in their arguments. */
export function wrappedPackageOf({ arguments: [executor] }: CallNode, bindings: Bindings): string | undefined {
  if (executor === undefined || !isFunction(executor) || !executor.body) return undefined;
  const [resolve] = executor.params;
  if (!is(resolve, 'Identifier')) return undefined;
  const receivers = new Set<string | undefined>();
  const pending: { node: Node; call?: Node | undefined }[] = [{ node: executor.body }];
  for (const { node, call } of pending) {
    if (is(node, 'Identifier') && node.name === resolve.name) receivers.add(call && calledPackageOf(call, bindings));
    const isArgument = (child: Node): boolean => is(node, 'CallExpression', 'NewExpression') && child !== node.callee;
    forEachChild(node, (child) => pending.push({ node: child, call: isArgument(child) ? node : call }));
  }
  return receivers.size === 1 ? [...receivers][0] : undefined;
}

/** `pool` for `this.pool.get().run()`. */
function rootOf({ callee }: CallNode): Node {
  let owner = withoutReceiver(callee);
  while (is(owner, 'CallExpression', 'NewExpression') || (is(owner, 'MemberExpression') && !is(owner.object, 'ThisExpression')))
    owner = withoutReceiver(is(owner, 'MemberExpression') ? owner.object : owner.callee);
  return is(owner, 'MemberExpression') ? owner.property : owner;
}

/** Whether the callee is imported from a package, or is a method of something that a package has returned. */
function comesFromPackage(call: CallNode, bindings: Bindings, derivations: number): boolean {
  const last = rootOf(call);
  if (!is(last, 'Identifier')) return false;
  const imported = bindings.imports.get(last.name);
  if (imported !== undefined) return isPackage(imported.module);
  return (
    derivations > 0 &&
    originsOf(bindings, last.name)
      .slice(0, 2)
      .some((origin) => comesFromPackage(origin, bindings, derivations - 1))
  );
}

/** Whether a function is such a callback, or the stage of a stream. */
export function isMeasured(node: FunctionNode, walk: Walk): boolean {
  return walk.streamStages.has(node) || walk.packageCallbacks.has(node);
}

/** The code before and after the `try` block around its body. Each has the site once. */
export function measuringProbes(node: FunctionNode, walk: Walk): { begin: string; end: string; sites: readonly number[] } {
  const stage = walk.streamStages.get(node);
  const name = stage ?? walk.packageCallbacks.get(node)!;
  return {
    begin: `const ${G}m=${G}.M(\0${stage ? ',true' : ''});`,
    end: `finally{${G}m&&${G}.O(\0,${G}m,${stage ? 'null' : escapeNonAscii(JSON.stringify(name))})}`,
    sites: [walk.edits.site('call', name, node)],
  };
}
