// Adapts TypeScript's CommonJS output to the project's tool: `import * as`, `import()` and `import.meta`.

import { dirname } from 'node:path';
import { pathToFileURL } from 'node:url';
import ts from 'typescript6';
import type { CompileRequest } from '../model/source/typeScript.ts';

const { factory } = ts;

export function commonJsTransformers({ path, project }: CompileRequest): ts.CustomTransformers {
  const { module = '', esModuleInterop } = project.options;
  const isLikeTsx = project.usesTsx || !/^(?:commonjs|node)/.test(module);
  const before = [replaceNodes((node) => (isImportMeta(node) ? describeFile(path) : node))];
  if (isLikeTsx || module !== 'commonjs') before.push(replaceNodes((node) => (isImportCall(node) ? keepImport(node, isLikeTsx) : node)));
  if (project.usesTsx) before.push(hoistImports);
  const hasInterop = esModuleInterop ?? (isLikeTsx || module !== 'commonjs');
  return { before, after: hasInterop ? [] : [withoutNamespaceCopies] };
}

const hoistImports: ts.TransformerFactory<ts.SourceFile> = () => (file) => {
  const isFirst = (statement: ts.Statement): boolean =>
    ts.isImportDeclaration(statement) ||
    (ts.isExportDeclaration(statement) && statement.moduleSpecifier !== undefined) ||
    (ts.isExpressionStatement(statement) && ts.isStringLiteral(statement.expression));
  return factory.updateSourceFile(file, [...file.statements.filter(isFirst), ...file.statements.filter((each) => !isFirst(each))]);
};

function replaceNodes(replace: (node: ts.Node) => ts.Node): ts.TransformerFactory<ts.SourceFile> {
  return (context) => {
    const visit = (node: ts.Node): ts.Node => replace(ts.visitEachChild(node, visit, context));
    return (file) => ts.visitEachChild(file, visit, context);
  };
}

function isImportMeta(node: ts.Node): boolean {
  return ts.isMetaProperty(node) && node.keywordToken === ts.SyntaxKind.ImportKeyword;
}

function describeFile(path: string): ts.Expression {
  const fields = Object.entries({ url: pathToFileURL(path).href, dirname: dirname(path), filename: path });
  const properties = fields.map(([name, value]) => factory.createPropertyAssignment(name, factory.createStringLiteral(value)));
  return factory.createParenthesizedExpression(factory.createObjectLiteralExpression(properties));
}

function isImportCall(node: ts.Node): node is ts.CallExpression {
  return ts.isCallExpression(node) && node.expression.kind === ts.SyntaxKind.ImportKeyword;
}

/** Node.js makes all exports of a CommonJS file the default export. The brackets keep this reaction off the timeline. */
const unwrapExports = '["then"](m=>m.default?.__esModule?m.default:m)';

/** With an identifier instead of the keyword, the compiler does not turn the call into `require`. */
function keepImport(call: ts.CallExpression, unwraps: boolean): ts.Expression {
  const kept = factory.updateCallExpression(call, factory.createIdentifier('import'), undefined, call.arguments);
  if (!unwraps) return kept;
  return factory.createCallExpression(factory.createIdentifier(`(p=>p${unwrapExports})`), undefined, [kept]);
}

/**
 * Without `esModuleInterop`, `import * as x` is the module itself, which may be a function or an instance of a class. Default imports
 * keep the interop: they could only fail without it, and it is the default of newer compilers.
 */
const withoutNamespaceCopies: ts.TransformerFactory<ts.SourceFile> = (context) => (file) => {
  const names = new Set((ts.getOriginalNode(file) as ts.SourceFile).statements.flatMap(namespaceName));
  const visit = (node: ts.Node): ts.Node => {
    if (ts.isVariableStatement(node) || ts.isVariableDeclarationList(node)) return ts.visitEachChild(node, visit, context);
    if (!ts.isVariableDeclaration(node) || !ts.isIdentifier(node.name) || !names.has(node.name.text)) return node;
    const required = node.initializer !== undefined && ts.isCallExpression(node.initializer) ? node.initializer.arguments[0] : undefined;
    if (required === undefined || !ts.isCallExpression(required)) return node;
    return factory.updateVariableDeclaration(node, node.name, undefined, undefined, required);
  };
  return ts.visitEachChild(file, visit, context);
};

function namespaceName(statement: ts.Statement): readonly string[] {
  const clause = ts.isImportDeclaration(statement) ? statement.importClause : undefined;
  const bindings = clause?.name === undefined ? clause?.namedBindings : undefined;
  return bindings !== undefined && ts.isNamespaceImport(bindings) ? [bindings.name.text] : [];
}
