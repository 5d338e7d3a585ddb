// Reads the tests of a file from its source, with the conditions under which they run.
//
//     describe.runIf(isLinux)('a pipe', () => { it.skipIf(isRoot)('is closed', …) })
//
// has the test "a pipe is closed", with the conditions `isLinux` and `!(isRoot)`.

import ts from 'typescript6';

export interface DeclaredTest {
  /** The titles of its groups and its own, with their placeholders. */
  readonly fullName: string;
  /** Expressions from `runIf`, `skipIf`, and each `if` around it that names the platform. */
  readonly conditions: readonly string[];
  /** The source of its function. */
  readonly body: string;
}

export function declaredTests(source: string): readonly DeclaredTest[] {
  const tests: DeclaredTest[] = [];
  const visit = (node: ts.Node, titles: readonly string[], outer: readonly string[]): void => {
    const conditions = [...outer, ...conditionsOfBranch(node)];
    if (!isDeclaration(node)) return void ts.forEachChild(node, (child) => visit(child, titles, conditions));
    const [title, ...rest] = node.arguments;
    const ownTitles = [...titles, ts.isStringLiteralLike(title) ? title.text : title.getText()];
    conditions.push(...conditionsOfChain(node.expression));
    if (node.getText().startsWith('describe')) for (const child of rest) visit(child, ownTitles, conditions);
    else tests.push({ fullName: ownTitles.join(' '), conditions, body: rest.map((each) => each.getText()).join() });
  };
  visit(ts.createSourceFile('test.ts', source, ts.ScriptTarget.Latest, true), [], []);
  return tests;
}

function isDeclaration(node: ts.Node): node is ts.CallExpression {
  return ts.isCallExpression(node) && node.arguments.length > 1 && /^(?:describe|it|test)\b/.test(node.expression.getText());
}

function conditionsOfBranch(node: ts.Node): readonly string[] {
  const { parent } = node;
  if (parent === undefined || !ts.isIfStatement(parent)) return [];
  const condition = parent.expression.getText();
  if (!condition.includes('process.platform')) return [];
  return [node === parent.elseStatement ? `!(${condition})` : condition];
}

function conditionsOfChain(node: ts.Node): readonly string[] {
  if (ts.isPropertyAccessExpression(node)) return conditionsOfChain(node.expression);
  if (!ts.isCallExpression(node)) return [];
  const earlier = conditionsOfChain(node.expression);
  const callee = node.expression.getText();
  if (callee.endsWith('.runIf')) return [...earlier, node.arguments[0].getText()];
  if (callee.endsWith('.skipIf')) return [...earlier, `!(${node.arguments[0].getText()})`];
  return earlier;
}
