// Probes that tell which function runs, with `--instances`. An inner function passes the frame of the call that has created it.
//
//   take(message) {                                                    …  return     X ;  …                 }
//                  const f1=e(site,facts,f0,this,[message],new.target);try{      r(f1,X)     }finally{x(f1)}

import { runtimeGlobal as G } from '../../model/contract/launch.ts';
import { encodeFunctionFacts, functionTraits, rebuiltParameter } from '../../model/source/instanceProbes.ts';
import { canBeBlock } from '../declarations.ts';
import { escapeNonAscii } from '../editList.ts';
import { anonymous, factsOfCallback, lastSegment, nameOfNode } from '../names.ts';
import { canReadArguments, isArgument, outermost } from '../probePlaces.ts';
import { type FunctionNode, is, isFunction, type Node } from '../syntax.ts';
import { bodyOf, type IndexedPath, inSubtree } from '../treeIndex.ts';
import { type Walk, wrapExpression } from '../walk.ts';
import { findBodyTraits, rootOf } from './functionTraits.ts';
import { holdProbeOf } from './holdProbes.ts';

type FunctionPath = IndexedPath<FunctionNode>;

export const variableOf = ({ order }: IndexedPath): string => `${G}n${order}`;

/** To be called before any other probe is planned. @returns the function that ends the probes of blocks, to be called after the walk */
export function addFrameProbes(chosen: readonly string[], walk: Walk): () => void {
  const { tree, edits } = walk;
  const traits = findBodyTraits(tree);
  const probed = new Set(tree.all('Function').filter((path) => hasFrame(path, walk)));
  const ends: (readonly [at: number, text: string])[] = [];
  const addResult = (owner: FunctionPath, value: Node): void => wrapExpression(value, `${G}.n.r(${variableOf(owner)},`, [], walk);
  for (const path of probed) {
    const body = path.node.body!;
    const name = nameOf(path, walk.source);
    const site = edits.site('call', name, path.node);
    // The title of a test or the event of a listener can be the same word.
    const isChosen = chosen.includes(name) && (!isArgument(path) || Boolean(path.node.id));
    const own = traits.get(path.node)! | traitsOfHead(path, walk) | (isChosen ? functionTraits.isChosen : 0);
    const hold = holdProbeOf(path, variableOf(path), walk);
    const start = `const ${variableOf(path)}=${G}.n.e(\0,${operandsOf(path, name, own | hold.traits, probed, walk)});${hold.open}try{`;
    const end = `}finally{${G}.n.x(${variableOf(path)})}${hold.close}`;
    if (is(body, 'BlockStatement')) {
      edits.insert(body.directives.at(-1)?.end ?? body.start + 1, `;${start}`, site);
      ends.push([body.end - 1, end]);
    } else {
      walk.statements.add('before', bodyOf(path)!, { text: start, sites: [site] });
      walk.statements.add('after', bodyOf(path)!, { text: end, sites: [] });
      addResult(path, body);
    }
  }
  for (const { node, owner } of tree.all('ReturnStatement')) if (node.argument && probed.has(owner!)) addResult(owner!, node.argument);
  return () => {
    for (const [at, text] of ends) edits.insert(at, text);
  };
}

/** A getter only looks, and no probe tells when a synchronous generator suspends. Both run as their caller. */
function hasFrame(path: FunctionPath, walk: Walk): boolean {
  const { node } = path;
  if (!node.body || node.kind === 'get' || (node.generator && !node.async) || !walk.mayProbe(path)) return false;
  if (canBeBlock(node)) return true;
  if (!node.async) walk.edits.skip('the node of a function', node, 'it declares the name of an inner function twice');
  return false;
}

function nameOf(path: FunctionPath, source: string): string {
  const parent = outermost(path).parent!.node;
  const name = nameOfNode(path.node, parent, source);
  return name === anonymous ? (factsOfCallback(path.node, parent, source).event ?? '') : name.slice(name.lastIndexOf('.') + 1);
}

function traitsOfHead(path: FunctionPath, { compiled, isOfPackage }: Walk): number {
  const { node } = path;
  // An async function that was compiled to ES5 returns at once, and its steps are an inner function.
  const isAsync = node.async && !compiled.restored.get(node);
  return (
    (isAsync ? functionTraits.isAsync : 0) |
    (node.generator ? functionTraits.isGenerator : 0) |
    (node.kind === 'constructor' ? functionTraits.isConstructor : 0) |
    (isMethod(path) ? 0 : functionTraits.isPlain) |
    (isOfPackage ? functionTraits.isOfPackage : 0) |
    (isArgument(path) ? functionTraits.isCallback : 0)
  );
}

function operandsOf(path: FunctionPath, name: string, traits: number, probed: ReadonlySet<IndexedPath>, walk: Walk): string {
  const { node } = path;
  const hasArguments = node.type !== 'ArrowFunctionExpression' && !walk.compiled.restored.has(node);
  const readsArguments = hasArguments && canReadArguments(bodyOf(path)!);
  const parameters = node.params
    .filter((each) => !(is(each, 'Identifier') && each.name === 'this'))
    .map((each, at) => readParameter(each, readsArguments ? `arguments[${at}]` : undefined));
  const facts = JSON.stringify(
    encodeFunctionFacts({ traits, name, selector: selectorOf(path, walk), parameters: parameters.map(([key]) => key) }),
  );
  const target = hasArguments && !node.async && (node.kind ?? 'constructor') === 'constructor' ? ',new.target' : '';
  const values = valuesOf(parameters.map(([, value]) => value));
  return escapeNonAscii(`${facts},${outerFrameOf(path, probed)},${selfOf(path, target !== '', walk)},${values}${target}`);
}

/** A spread of the rest parameter would call the iterator of arrays, which the program may have replaced. */
function valuesOf(values: readonly string[]): string {
  const rest = values.at(-1);
  if (!rest?.startsWith('...')) return `[${values.join()}]`;
  return `${G}.n.R([${values.slice(0, -1).join()}],${rest.slice('...'.length)})`;
}

/** The value of its first `switch`, or else one that it compares with several texts. */
function selectorOf(path: FunctionPath, { tree }: Walk): string {
  const value = inSubtree(tree.all('SwitchStatement'), path).find(({ owner }) => owner === path)?.node.discriminant;
  if (is(value, 'Identifier')) return value.name;
  const compared = inSubtree(tree.all('BinaryExpression'), path).flatMap(({ node, owner }) =>
    owner === path && node.operator.startsWith('==') && node.right.type === 'StringLiteral' ? fieldOf(node.left) : [],
  );
  return (value && fieldOf(value)) || (compared.find((field, at) => field !== '' && compared.indexOf(field) < at) ?? '');
}

/** `.step` for `message.step` and for `step`. The state of the receiver is no field of a message. */
function fieldOf(value: Node): string {
  const name = is(rootOf(value), 'Identifier') ? lastSegment(value)?.name : undefined;
  return name === undefined ? '' : `.${name}`;
}

/** The default of a parameter does not see the variables of its function's body. */
function outerFrameOf({ node, owner }: FunctionPath, probed: ReadonlySet<IndexedPath>): string {
  for (let at = owner; at !== undefined; at = at.owner)
    if (probed.has(at) && node.start >= at.node.body!.start && node.end <= at.node.body!.end) return variableOf(at);
  return 'null';
}

/** A function that is no method, and does not use its `this`, is no code of the node that calls it as a listener or a field. */
function selfOf(path: FunctionPath, canConstruct: boolean, { tree }: Walk): string {
  if (!hasOwnThis(path)) return 'null';
  if (isMethod(path) || inSubtree(tree.all('ThisExpression'), path).length > 0) return 'this';
  return canConstruct ? 'new.target&&this' : 'void 0';
}

function isMethod(path: FunctionPath): boolean {
  const parent = outermost(path).parent!.node;
  const holder = is(parent, 'AssignmentExpression') && is(parent.left, 'MemberExpression') ? lastSegment(parent.left.object) : null;
  return path.type.endsWith('Method') || parent.type.endsWith('Property') || /proto/i.test(holder?.name ?? '');
}

/** The `this` of a callback is whatever calls it, such as a peer that emits an event. A derived constructor has none at first. */
function hasOwnThis(path: FunctionPath): boolean {
  const owner = path.parent!.parent?.node;
  if (path.node.kind === 'constructor') return is(owner, 'ClassDeclaration', 'ClassExpression') && !owner.superClass;
  if (path.type !== 'ArrowFunctionExpression') return !isArgument(path);
  for (let at: IndexedPath = path; at.parent !== undefined && !isFunction(at.parent.node); at = at.parent) {
    const member = at.parent.node;
    if (is(member, 'ClassProperty', 'ClassPrivateProperty')) return member.value === at.node;
  }
  return false;
}

/** `whole`: the code for the argument of a pattern. Without it, the probe gets an object with the fields that the pattern binds. */
function readParameter(node: Node, whole: string | undefined): readonly [name: string, value: string] {
  if (is(node, 'Identifier')) return [node.name, node.name];
  if (is(node, 'AssignmentPattern')) {
    const [name, value] = readParameter(node.left, whole);
    // A default object would look like a copy that the caller has not passed.
    return [name, node.right.type.endsWith('Literal') ? value : (whole ?? value)];
  }
  if (is(node, 'TSParameterProperty')) return readParameter(node.parameter, whole);
  if (is(node, 'RestElement') && is(node.argument, 'Identifier')) return ['', `...${node.argument.name}`];
  if (whole !== undefined || !is(node, 'ObjectPattern')) return ['', whole ?? 'void 0'];
  const fields = node.properties.flatMap((each) =>
    is(each, 'ObjectProperty') && !each.computed && is(each.key, 'Identifier')
      ? `["${each.key.name}"]:${readParameter(each.value, undefined)[1]}`
      : [],
  );
  return [rebuiltParameter, `{${fields.join()}}`];
}
