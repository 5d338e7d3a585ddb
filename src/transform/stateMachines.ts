// Probes of an async function that was compiled to ES5. Only the code that drives its state machine knows when it resumes and ends.
//
//   return         __generator(this, function (state) { case 0: return [4,          get(id) ]; case 1: return [2]; })           ;
//          (c=>D(c,                                                       s(c,site,       )                          ))(e(site))

import { taskVariable as c } from '../model/contract/debugging.ts';
import { runtimeGlobal as G } from '../model/contract/launch.ts';
import { lastSegment } from './names.ts';
import { forEachChild, is, isFunction, type Node, type NodeOf, unwrap } from './syntax.ts';
import { plainScope, type Walk } from './walk.ts';

/** The instruction of TypeScript and swc for `await`. */
const awaitCode = 4;

export function probeStateMachine(body: Node, machine: NodeOf<'CallExpression'>, name: string, site: number, walk: Walk): void {
  const { edits } = walk;
  const awaited = findAwaited(machine);
  edits.insert(machine.start, `(${c}=>${G}.D(${c},`);
  for (const value of awaited) {
    const call = unwrap(value);
    const callee = is(call, 'CallExpression') ? lastSegment(call.callee)?.name : undefined;
    edits.insert(value.start, `${G}.s(${c},\0,(`, edits.site('await', name, value, callee === undefined ? {} : { awaitedName: callee }));
  }
  walk.visit(body, body, plainScope());
  for (const value of awaited) edits.insert(value.end, '))');
  edits.insert(machine.end, `))(${G}.e(\0))`, site);
}

function findAwaited(machine: NodeOf<'CallExpression'>): readonly Node[] {
  const steps = machine.arguments.find((each) => is(each, 'FunctionExpression'))!;
  const isRegenerator = steps === machine.arguments[0];
  const [state] = steps.params;
  const awaited: Node[] = [];
  const visit = (node: Node): void => {
    const result = is(node, 'ReturnStatement') ? node.argument : undefined;
    const value = result && (isRegenerator ? yieldedValue(result, state) : awaitedValue(result));
    if (value) awaited.push(value);
    else if (!isFunction(node)) forEachChild(node, visit);
  };
  forEachChild(steps, visit);
  return awaited;
}

/** `[4, value]` */
function awaitedValue(result: Node): Node | null | undefined {
  const [code, value] = is(result, 'ArrayExpression') ? result.elements : [];
  return is(code, 'NumericLiteral') && code.value === awaitCode ? value : undefined;
}

/** Regenerator yields whatever is returned, except the calls of methods of its state, which jump or end the function. */
function yieldedValue(result: Node, state: Node | undefined): Node | undefined {
  const owner = is(result, 'CallExpression') && is(result.callee, 'MemberExpression') ? result.callee.object : undefined;
  return is(owner, 'Identifier') && is(state, 'Identifier') && owner.name === state.name ? undefined : result;
}
