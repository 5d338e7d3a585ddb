// Where a probe may stand, and which names it may read. The probes of races, `--node-state`, `--variables` and `--instances` all ask here.
//
// A probe must not change what the program does, nor what others read from its text: V8 quotes some expressions in its errors and names
// functions after their place, and Node.js looks for the exports of a CommonJS file.

import { countBefore } from '../model/columns/binarySearch.ts';
import { definesExports, isRequire, replacesExports } from './exportForms.ts';
import { closest, type Path } from './paths.ts';
import { bindingOf, isInitialized } from './scopes.ts';
import { is, isFunction, type Node, unwrap } from './syntax.ts';
import { type IndexedPath, type TreeIndex, withoutSubtrees } from './treeIndex.ts';

/** Whether any probe may stand at a node or within it. O(log program). */
export type MayProbe = (path: IndexedPath) => boolean;

/** In the body of `with`, each name can be a getter, also that of the probes. The members of an enum are rewritten as a whole. */
export function createMayProbe(tree: TreeIndex, source: string, isLibrary: (node: Node) => boolean): MayProbe {
  let closed: readonly IndexedPath[] | undefined;
  return (path) => {
    closed ??= findClosedSubtrees(tree, source);
    const found = closed;
    const last = found[countBefore(found.length, (at) => found[at]!.order <= path.order) - 1];
    return !path.isErased && (last === undefined || path.order >= last.orderAfter) && !isLibrary(path.node);
  };
}

/** In pre-order, and none within another. */
function findClosedSubtrees(tree: TreeIndex, source: string): readonly IndexedPath[] {
  const closed: IndexedPath[] = [];
  withoutSubtrees(tree.all('WithStatement', 'TSEnumDeclaration', 'CallExpression'), (path) => {
    const isClosed = path.type !== 'CallExpression' || isRequire(path.node) || definesExports(path, source);
    return isClosed && closed.push(path) > 0;
  });
  return closed;
}

/** False where a probe around the expression would end an optional chain, hide an export, or appear in an error of V8. */
export function canWrap(path: IndexedPath): boolean {
  for (let at = path; at.parent !== undefined && !isArgument(at); at = at.parent) {
    const outer = at.parent.node;
    // V8 quotes what is called, iterated or destructured.
    if (/^Optional|^(?:Call|New|TaggedTemplate|Yield)Expression$|^(?:SpreadElement|ForOfStatement|Decorator)$/.test(outer.type))
      return false;
    if (is(outer, 'VariableDeclarator')) return is(outer.id, 'Identifier');
    if (is(outer, 'AssignmentExpression', 'AssignmentPattern') && is(outer.left, 'ObjectPattern', 'ArrayPattern')) return false;
    if (isFunction(outer) || outer.type.endsWith('Statement')) break;
    if (replacesExports(outer)) return false;
  }
  return true;
}

/**
 * Whether a probe that must stand around this expression has to be an optional chain, as in `probes?.r(X)`. An error of V8 quotes that as
 * `(intermediate value)`, as it quotes an `await`.
 */
export function mustHideProbe(node: Node, tree: TreeIndex): boolean {
  const path = tree.pathOf(node);
  return path !== undefined && !canWrap(path);
}

/** Makes the callee of a probe optional. For the subject of a loop, V8 quotes even an optional call, but not a callee in parentheses. */
export function hiddenCallee(callee: string, isIterated: boolean): string {
  const optional = callee.replace('.', '?.');
  return isIterated ? `(${optional})` : optional;
}

/** JavaScript names such a value after what it is assigned to, unless a probe stands between the two. */
export function takesName(value: Node): boolean {
  return /^(?:Function|ArrowFunction|Class)Expression$/.test(unwrap(value).type);
}

/** Under a debugger, probes are strict code. */
const reservedNames = /^(?:implements|interface|let|package|private|protected|public|static|yield|await)$/;

/**
 * Whether a probe at `at` can read a variable without running any code. A global can be a getter, and so can any name within `with`.
 * @param mayBeSkipped - the program itself may not read the name there, as after `?.`, so it must have a value already
 */
export function canRead(name: string, at: Path, mayBeSkipped: boolean = false): boolean {
  const binding = bindingOf(name, at);
  if (binding === undefined || binding.kind === 'member' || reservedNames.test(name)) return false;
  if (mayBeSkipped && !isInitialized(binding, at)) return false;
  return closest(at, (node) => node === binding.scope.node || is(node, 'WithStatement')) === binding.scope;
}

/** A variable can have this name. Node's parser of TypeScript also rejects it in a constructor within a field or a static block. */
export function canReadArguments(at: Path): boolean {
  const initializer = closest(at, (node) => is(node, 'StaticBlock', 'ClassProperty', 'ClassPrivateProperty', 'ClassAccessorProperty'));
  return initializer === undefined && bindingOf('arguments', at) === undefined;
}

/** The expression with its parentheses and type operators. */
export function outermost(path: IndexedPath): IndexedPath {
  let at = path;
  while (at.parent !== undefined && unwrap(at.parent.node) !== at.parent.node) at = at.parent;
  return at;
}

export function isArgument(path: IndexedPath): boolean {
  const { node, parent } = outermost(path);
  const call = parent?.node;
  return is(call, 'CallExpression', 'OptionalCallExpression', 'NewExpression') && call.callee !== node;
}
