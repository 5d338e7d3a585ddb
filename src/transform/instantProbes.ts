// Finds instant probes: probes of an async function that are followed almost immediately by its next probe.
//
//   async function total(id) {       start of `total`: the next probe is the start of `load`
//     const row = await load(id);    resume after `await`: the next probe is the end of `total`
//     return row + 1;
//   }
//
// Less time passes between the two probes than a clock reading takes, so the second one reuses the reading of the first.

import { isKnownCall } from './knownFunctions.ts';
import { isUsing } from './resources.ts';
import { is, type Node, type NodeOf } from './syntax.ts';

interface Analysis {
  readonly knownFunctions: ReadonlySet<string>;
  readonly instantProbes: Set<Node>;
  /** The `isInstantAfter` of `break` and `continue` in the current loop; false outside of loops. */
  readonly isInstantAtBreak: boolean;
  readonly isInstantAtContinue: boolean;
}

/**
 * Adds to `instantProbes` each `await` whose resume probe is instant, and the function `node` if its start probe is.
 * @param knownFunctions - names of functions whose calls start with a probe
 */
export function findInstantProbes(body: Node, node: Node, knownFunctions: ReadonlySet<string>, instantProbes: Set<Node>): void {
  const analysis = { knownFunctions, instantProbes, isInstantAtBreak: false, isInstantAtContinue: false };
  const isInstant = is(body, 'BlockStatement') ? analyzeStatements(body.body, true, analysis) : analyzeExpression(body, true, analysis);
  if (isInstant) instantProbes.add(node);
}

// The functions below analyze code backwards, from the end to the start. `isInstantAfter`: whether the next probe follows
// the end of the node immediately. The result is the same for the start of the node.

function analyzeStatements(statements: readonly Node[], isInstantAfter: boolean, analysis: Analysis): boolean {
  // Disposal runs user code at the end of the block.
  if (statements.some(isUsing)) return false;
  let isInstant = isInstantAfter;
  for (let index = statements.length - 1; index >= 0; index--) isInstant = analyzeStatement(statements[index]!, isInstant, analysis);
  return isInstant;
}

function analyzeStatement(statement: Node, isInstantAfter: boolean, analysis: Analysis): boolean {
  if (is(statement, 'FunctionDeclaration', 'EmptyStatement')) return isInstantAfter;
  if (is(statement, 'ReturnStatement')) return statement.argument ? analyzeExpression(statement.argument, true, analysis) : true;
  if (is(statement, 'ExpressionStatement')) return analyzeExpression(statement.expression, isInstantAfter, analysis);
  if (is(statement, 'VariableDeclaration')) return analyzeVariables(statement, isInstantAfter, analysis);
  if (is(statement, 'IfStatement')) {
    const consequent = analyzeStatement(statement.consequent, isInstantAfter, analysis);
    const alternate = statement.alternate ? analyzeStatement(statement.alternate, isInstantAfter, analysis) : isInstantAfter;
    return analyzeExpression(statement.test, consequent && alternate, analysis);
  }
  if (is(statement, 'BlockStatement')) return analyzeStatements(statement.body, isInstantAfter, analysis);
  if (is(statement, 'BreakStatement')) return !statement.label && analysis.isInstantAtBreak;
  if (is(statement, 'ContinueStatement')) return !statement.label && analysis.isInstantAtContinue;
  if (is(statement, 'WhileStatement', 'ForStatement')) return analyzeLoop(statement, isInstantAfter, analysis);
  return false;
}

function analyzeVariables({ declarations }: NodeOf<'VariableDeclaration'>, isInstantAfter: boolean, analysis: Analysis): boolean {
  let isInstant = isInstantAfter && declarations.every(({ id }) => is(id, 'Identifier'));
  for (let index = declarations.length - 1; index >= 0; index--) {
    const { init } = declarations[index]!;
    if (init) isInstant = analyzeExpression(init, isInstant, analysis);
  }
  return isInstant;
}

/** A loop counts as instant only if every iteration has a probe, because the number of iterations is unknown. */
function analyzeLoop(loop: NodeOf<'WhileStatement' | 'ForStatement'>, isInstantAfter: boolean, analysis: Analysis): boolean {
  if (is(loop, 'ForStatement') && isUsing(loop.init)) return false;
  const analyzeIteration = (isInstantAfterIteration: boolean): boolean => {
    const isInstantAtContinue =
      is(loop, 'ForStatement') && loop.update ? analyzeExpression(loop.update, isInstantAfterIteration, analysis) : isInstantAfterIteration;
    const inBody = analyzeStatement(loop.body, isInstantAtContinue, { ...analysis, isInstantAtBreak: isInstantAfter, isInstantAtContinue });
    return loop.test ? analyzeExpression(loop.test, inBody && isInstantAfter, analysis) : inBody;
  };
  const head = analyzeIteration(false) && analyzeIteration(true);
  const init = is(loop, 'ForStatement') ? loop.init : null;
  if (!init) return head;
  return is(init, 'VariableDeclaration') ? analyzeVariables(init, head, analysis) : analyzeExpression(init, head, analysis);
}

function analyzeExpression(node: Node, isInstantAfter: boolean, analysis: Analysis): boolean {
  if (is(node, 'AwaitExpression')) {
    if (isInstantAfter) analysis.instantProbes.add(node);
    // The suspend probe follows the argument.
    return analyzeExpression(node.argument, true, analysis);
  }
  if (is(node, 'CallExpression'))
    return analyzeExpression(
      node.callee,
      analyzeExpressions(node.arguments, isKnownCall(node, analysis.knownFunctions), analysis),
      analysis,
    );
  if (is(node, 'BinaryExpression')) {
    // `in` and `instanceof` can run user code: a proxy trap or `Symbol.hasInstance`.
    const isPlain = node.operator !== 'in' && node.operator !== 'instanceof';
    return analyzeExpression(node.left, analyzeExpression(node.right, isInstantAfter && isPlain, analysis), analysis);
  }
  if (is(node, 'LogicalExpression'))
    return analyzeExpression(node.left, analyzeExpression(node.right, isInstantAfter, analysis) && isInstantAfter, analysis);
  if (is(node, 'UnaryExpression')) return analyzeExpression(node.argument, isInstantAfter && node.operator !== 'delete', analysis);
  if (is(node, 'UpdateExpression')) return isInstantAfter && is(node.argument, 'Identifier');
  if (is(node, 'AssignmentExpression')) {
    const isAlways = !/^(?:&&|\|\||\?\?)=$/.test(node.operator);
    return is(node.left, 'Identifier') && analyzeExpression(node.right, isInstantAfter, analysis) && (isAlways || isInstantAfter);
  }
  if (is(node, 'ConditionalExpression')) {
    const consequent = analyzeExpression(node.consequent, isInstantAfter, analysis);
    return analyzeExpression(node.test, analyzeExpression(node.alternate, isInstantAfter, analysis) && consequent, analysis);
  }
  if (is(node, 'ParenthesizedExpression', 'TSAsExpression', 'TSNonNullExpression', 'TSSatisfiesExpression'))
    return analyzeExpression(node.expression, isInstantAfter, analysis);
  return isInstantAfter && isConstantOrVariable(node);
}

function analyzeExpressions(nodes: readonly Node[], isInstantAfter: boolean, analysis: Analysis): boolean {
  let isInstant = isInstantAfter;
  for (let index = nodes.length - 1; index >= 0; index--) isInstant = analyzeExpression(nodes[index]!, isInstant, analysis);
  return isInstant;
}

/** An operator can still call the `valueOf` of an object in a variable. That is rare, and its duration is ignored. */
function isConstantOrVariable(node: Node): boolean {
  return (
    is(node, 'Identifier', 'ThisExpression', 'ArrowFunctionExpression', 'FunctionExpression') ||
    is(node, 'NumericLiteral', 'StringLiteral', 'BooleanLiteral', 'NullLiteral')
  );
}
