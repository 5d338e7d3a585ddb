// Probes of synchronous generators. The task is 0 if the call turns out to be a plain iterator, and the probes then do nothing.
//
//   function* job() {                          x =     yield          sleep(5)  ;  return     x ;                     }
//                     const c=e(site,0);try{       y(c,      s(c,site,        ))          t(c, )   ;t(c)}finally{x(c)}
//
// There is no `catch`, because Node.js would show an uncaught error at the line that throws it again.

import { taskVariable as c } from '../model/contract/debugging.ts';
import { runtimeGlobal as G } from '../model/contract/launch.ts';
import type { SiteFacts } from '../model/facts/sites.ts';
import { debugProbe, withoutStop } from '../model/source/probeSyntax.ts';
import { canBeBlock } from './declarations.ts';
import { isInEndlessLoop } from './loops.ts';
import { anonymous, declaredName, factsOfCallback, lastSegment, nameOfNode } from './names.ts';
import { hiddenCallee, mustHideProbe } from './probePlaces.ts';
import { type FunctionNode, is, isFunction, type Node, type NodeOf, skipTrivia, unwrap } from './syntax.ts';
import { type IndexedPath, inSubtree } from './treeIndex.ts';
import { generatorScope, openProbe, type Scope, visitBody, type Walk } from './walk.ts';

const maxMentions = 16;
/** A debugger loses its step at a `return` that leaves a `finally`. So there, a `return` sets this variable, and breaks to this label. */
const result = `${G}g`;

/** Returns false without a visit if the generator can't have probes, or if a compiler has made it from an async generator. */
export function visitGenerator(node: FunctionNode, body: NodeOf<'BlockStatement'>, className: string, walk: Walk): boolean {
  const { edits, probes, tree, compiled } = walk;
  const path = tree.pathOf(body)!.owner!;
  const isCompiled = compiled.generators.has(node) || compiled.generators.has(path.owner?.node ?? node);
  if (isCompiled || !walk.mayProbe(path) || !canBeBlock(node)) return false;
  const name = generatorName(path, className, walk.source);
  const hasBareYield = inSubtree(tree.all('YieldExpression'), path).some((each) => each.owner === path && !each.node.argument);
  const ids = ['\0', Number(hasBareYield)];
  const enter = walk.isDebugged ? `var ${c};${withoutStop(`(${c}=${debugProbe('G.e', ids)})?null:null`)}` : `const ${c}=${G}.G.e(${ids});`;
  const jumps = walk.isDebugged && inSubtree(tree.all('ReturnStatement'), path).some(({ owner }) => owner === path);
  const [label, reset, end] = jumps
    ? [`var ${result};${result}:`, withoutStop(`(${result}=void 0)??null`), `return ${result}`]
    : ['', '', ''];
  edits.insert(body.directives.at(-1)?.end ?? body.start + 1, `;${enter}${label}try{`, edits.site('generator', name, node));
  visitBody(node, body, generatorScope(name), walk);
  edits.insert(body.end - 1, `;${reset}${probes.statement('G.t', c)}}finally{${probes.statement('G.x', c)}}${end}`);
  return true;
}

/** `job` for `const job = (id) => Effect.gen(function* () {…})`. In a test or a route, it is named after that. */
export function generatorName(path: IndexedPath<FunctionNode>, className: string, source: string): string {
  const declared = declaredName(path.node, path.parent!.node, className, source, 'function*');
  for (let at: IndexedPath = path; at.parent !== undefined; at = at.parent) {
    // The variable in `const result = await run(function* () {…})` is not the generator.
    const canName = isFunction(at.node) || is(unwrap(at.node), 'CallExpression');
    const name = canName ? nameOfNode(at.node, at.parent.node, source) : anonymous;
    if (name !== anonymous) return at === path ? declared : name;
    const isOfTopic = isFunction(at.node) && factsOfCallback(at.node, at.parent.node, source).event !== undefined;
    if (isOfTopic) return declaredName(at.node, at.parent.node, '', source, 'function*');
  }
  return declared;
}

export function visitGeneratorYield(node: NodeOf<'YieldExpression'>, parent: Node, scope: Scope, walk: Walk): void {
  const { edits, probes, source } = walk;
  const site = edits.site('yield', scope.name, node, factsOfYield(node, walk));
  const resume = probes.open('G.y', c);
  const hide = (callee: string): string => hiddenCallee(callee, is(parent, 'ForOfStatement'));
  openProbe(node, !walk.isDebugged && mustHideProbe(node, walk.tree) ? resume.replace(/^[^(]+/, hide) : resume, walk);
  const suspend = probes.open(node.delegate ? 'G.f' : 'G.s', c, '\0');
  if (node.argument) {
    edits.insert(node.argument.start, suspend, site);
    walk.visit(node.argument, node, scope);
  } else edits.insert(node.end, ` ${suspend}void 0`, site);
  edits.insert(node.end, '))');
  // Such a character can't continue a `yield`, but it would continue the probe.
  const next = skipTrivia(source, node.end);
  if (/[([`+/-]/.test(source.charAt(next))) edits.insert(next, ';');
  scope.suspensions++;
}

function factsOfYield(node: NodeOf<'YieldExpression'>, { tree, source }: Walk): SiteFacts {
  if (!node.argument) return { isBare: true };
  const path = tree.pathOf(node)!;
  const call = unwrap(node.argument);
  const awaitedName = is(call, 'CallExpression') ? lastSegment(call.callee)?.name : undefined;
  const inline = inSubtree(tree.all('Function'), path).filter((each) => each.node.generator);
  const spelled = inSubtree(tree.all('Identifier'), path).map((each) => each.node.name);
  const mentions = new Set([...inline.map((each) => generatorName(each, '', source)), ...spelled]);
  return {
    ...(awaitedName !== undefined && { awaitedName }),
    ...(isInEndlessLoop(path) && { isInEndlessLoop: true }),
    ...(node.delegate && { delegates: true }),
    mentions: [...mentions].slice(0, maxMentions).join(),
  };
}

export function visitGeneratorReturn(node: NodeOf<'ReturnStatement'>, scope: Scope, walk: Walk): void {
  const { edits, probes, isDebugged } = walk;
  const keywordEnd = node.start + 'return'.length;
  if (isDebugged) edits.replace(node.start, keywordEnd, `{(${result})=`);
  if (node.argument) {
    edits.insert(node.argument.start, `${probes.open('G.t', c)}(`);
    walk.visit(node.argument, node, scope);
    edits.insert(node.argument.end, '))');
  } else edits.insert(keywordEnd, `${probes.open('G.t', c)}void 0)${node.end === keywordEnd ? ';' : ''}`);
  if (isDebugged) edits.insert(node.end, `;break ${result}}`);
}
