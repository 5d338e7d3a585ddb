// Rewrites the tracer's sources for its bundle, so that they never enter a built-in that the traced program has replaced.
//
//   list.push(x)            $push(list).push(x)
//   for (x of list)         for (x of $items(list))           also a spread, `yield*`, `[a, b] = list` and `new Set(list)`
//   ([key, value]) => …     ({ 0: key, 1: value }) => …       a pattern without a value of its own reads by index
//   Object.keys(x)          $Object_keys(x)                   taken before the program runs
//   new Map()               new $Map()                        a subclass with its own copies of the methods
//
// A guard such as `$push` compares the method with its original, and returns its argument if they are the same. So the call stays as it
// was for V8, which inlines the guard. Otherwise the guard returns a stand-in of src/tracer/base/originalMethods.ts.
// Each guard is a function of its own, because V8 can't optimize a property access whose name varies. No edit moves a line.

import { createHash } from 'node:crypto';
import { readFileSync, writeFileSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { createRequire } from 'node:module';
import { basename, resolve } from 'node:path';
import { runInThisContext } from 'node:vm';
import { parse } from '@babel/parser';

const namespace = 'own-built-ins';
const baseFolder = resolve('src/tracer/base');
/** The guards use these files. */
const unchangedFiles = ['originalMethods.ts', 'intrinsics.ts', 'nodeUtil.ts'];

/** The prototypes whose methods get guards. */
const prototypes = {
  array: 'Array.prototype',
  string: 'String.prototype',
  number: 'Number.prototype',
  callable: 'Function.prototype',
  promise: 'Promise.prototype',
  regExp: 'RegExp.prototype',
  iterator: 'Object.getPrototypeOf(Object.getPrototypeOf([].values()))',
  arrayIterator: 'Object.getPrototypeOf([].values())',
  stringIterator: "Object.getPrototypeOf(''[Symbol.iterator]())",
  matchIterator: "Object.getPrototypeOf(''.matchAll(/a/g))",
  mapIterator: 'Object.getPrototypeOf(new Map().values())',
  setIterator: 'Object.getPrototypeOf(new Set().values())',
  generator: 'Object.getPrototypeOf(function* () {}).prototype',
};
/** The tracer replaces none of the functions of these globals. Only those of `Promise` need their receiver. */
const namespaces = ['Array', 'ArrayBuffer', 'JSON', 'Math', 'Number', 'Object', 'Promise', 'Reflect', 'String'];
/** intrinsics.ts has a subclass of each. */
const collections = ['Map', 'Set', 'WeakMap', 'WeakSet', 'WeakRef'];
/** The functions that iterate over their first argument. */
const consumer = /^(?:Array\.from|Object\.fromEntries|(?:Weak)?(?:Map|Set)|\w+\dArray)$/;

/** For the name of a method, the prototypes that have it. @type {Map<string, string[]>} */
const owners = new Map();
for (const [owner, expression] of Object.entries(prototypes))
  for (const [name, { value }] of Object.entries(Object.getOwnPropertyDescriptors(runInThisContext(expression))))
    if (typeof value === 'function' && name !== 'constructor') owners.set(name, [...(owners.get(name) ?? []), owner]);
// The tracer replaces that method of functions itself.
owners.set(
  'toString',
  owners.get('toString').filter((owner) => owner !== 'callable'),
);

/** The properties that a call of a method reads, as `[owner, access]`. @param {string} name @returns {string[][]} */
function lookupsOf(name) {
  const own = owners.get(name).map((owner) => [owner, `.${name}`]);
  const exec = ['regExp', '.exec'];
  if (name === 'test') return [...own, exec];
  // `replace` of a string calls `[Symbol.replace]` of the expression, which calls `exec`.
  const symbol = name === 'replaceAll' ? 'replace' : name;
  return typeof Symbol[symbol] === 'symbol' ? [...own, ['regExp', `[Symbol.${symbol}]`], exec] : own;
}

const iterationLookups = [
  ['array', '[Symbol.iterator]'],
  ['string', '[Symbol.iterator]'],
  ['iterator', '[Symbol.iterator]'],
  ['arrayIterator', '.return'],
  ...owners.get('next').map((owner) => [owner, '.next']),
];

/** @param {string[][]} lookups @param {string} standIn - an expression of `value` @returns {string} */
function guardModule(lookups, standIn) {
  const reads = lookups.map(([owner, access]) => `prototypes.${owner}${access.replace('Symbol.', 'symbols.')}`);
  return `import * as prototypes from '${namespace}:prototypes';
    import * as symbols from '${namespace}:symbols';
    import { withOriginal, withOriginalIterator } from './originalMethods.ts';
    ${reads.map((read, at) => `const original${at} = ${read};`).join('')}
    export default (value) => ${reads.map((read, at) => `${read} === original${at}`).join(' && ')} ? value : ${standIn};`;
}

/** The source of the module that provides `$name`. @param {string} name @returns {string} */
function moduleOf(name) {
  if (name === 'symbols') return 'export const { iterator, match, matchAll, replace, search, split } = Symbol;';
  if (name === 'prototypes') {
    const declarations = Object.entries(prototypes).map(([owner, expression]) => `export const ${owner} = keepOriginals(${expression});`);
    return `import { keepOriginals } from './originalMethods.ts'; ${declarations.join('')}`;
  }
  if (name === 'items') return guardModule(iterationLookups, 'withOriginalIterator(value)');
  if (collections.includes(name)) return `export { Safe${name} as default } from './intrinsics.ts';`;
  if (owners.has(name)) return guardModule(lookupsOf(name), `withOriginal(value, '${name}')`);
  return `export default ${name.replace('_', '.')}${name.startsWith('Promise_') ? '.bind(Promise)' : ''};`;
}

const isNode = (value) => typeof value?.type === 'string';
const isCall = ({ type }) => type === 'CallExpression' || type === 'OptionalCallExpression';
const isNamedMember = ({ type, computed }) => (type === 'MemberExpression' || type === 'OptionalMemberExpression') && !computed;

/** The operand that a node iterates over, if any. @param {string} callee - its text, for a call */
function iteratedIn(node, parent, callee) {
  if (node.type === 'ForOfStatement' && !node.await) return node.right;
  if (node.type === 'SpreadElement' && parent.type !== 'ObjectExpression') return node.argument;
  if (node.type === 'YieldExpression' && node.delegate) return node.argument;
  if (node.type === 'VariableDeclarator' && node.id.type === 'ArrayPattern') return node.init;
  if (node.type === 'AssignmentExpression' && node.left.type === 'ArrayPattern') return node.right;
  return consumer.test(callee) ? node.arguments[0] : undefined;
}

class Rewriter {
  /** The names of the modules that the result needs. */
  used = new Set();

  constructor(source, path) {
    this.source = source;
    this.path = path;
  }

  use(name) {
    this.used.add(name);
    return `$${name}`;
  }

  /** The text of a node with its rewritten children. `change` gets each child and its text. */
  children(node, change = (_child, text) => text) {
    const children = Object.values(node).flat().filter(isNode);
    let [text, at] = ['', node.start];
    // The key of a shorthand property starts where its value does, and is left out.
    for (const child of children.sort((a, b) => a.start - b.start || b.end - a.end)) {
      if (child.start < at) continue;
      text += this.source.slice(at, child.start) + change(child, this.print(child, node));
      at = child.end;
    }
    return text + this.source.slice(at, node.end);
  }

  print(node, parent) {
    const hasOwnValue = (parent.type === 'VariableDeclarator' && parent.init) || parent.type === 'AssignmentExpression';
    if (node.type === 'ArrayPattern' && !hasOwnValue) return this.byIndex(node);
    if (isNamedMember(node) && isCall(parent) && parent.callee === node) return this.method(node);

    const isConstructed = (parent.type === 'NewExpression' && parent.callee === node) || parent.superClass === node;
    if (isConstructed && collections.includes(node.name)) return this.use(node.name);

    const callee = node.callee ? this.source.slice(node.callee.start, node.callee.end) : '';
    const iterated = iteratedIn(node, parent, callee);
    return this.children(node, (child, text) => (child === iterated ? `${this.use('items')}(${text})` : text));
  }

  method(node) {
    const { object, property } = node;
    if (namespaces.includes(object.name)) return this.use(`${object.name}_${property.name}`);
    if (!owners.has(property.name) || object.type === 'Super') return this.children(node);

    // The guard ends an optional chain, so another one starts after it.
    const dot = node.type === 'OptionalMemberExpression' ? '?.' : '.';
    const lineBreaks = this.source.slice(object.end, property.start).replace(/[^\n]/g, '');
    return `${this.use(property.name)}(${this.print(object, node)})${lineBreaks}${dot}${property.name}`;
  }

  byIndex(node) {
    if (node.elements.some((element) => element?.type === 'RestElement'))
      throw new Error(`${this.path}:${node.loc.start.line}: this pattern can't be read by index; destructure in a declaration instead`);
    const fields = node.elements.flatMap((element, at) => (element === null ? [] : `${at}: ${this.print(element, node)}`));
    const lineBreaks = this.source.slice(node.start, node.end).replace(/[^\n]/g, '');
    return `{ ${fields.join(', ')}${lineBreaks} }`;
  }
}

/** @param {string} source - TypeScript @param {string} path @returns {string} */
function rewrite(source, path) {
  const options = { sourceType: 'module', plugins: ['typescript'], createParenthesizedExpressions: true, attachComment: false };
  const rewriter = new Rewriter(source, path);
  const { program } = parse(source, options);
  const text = rewriter.children({ ...program, start: 0, end: source.length });
  return [...rewriter.used].map((name) => `import $${name} from '${namespace}:${name}';`).join('') + text;
}

/** The results of the last build, by {@link keyOf} their sources. Rewriting all files takes seconds. */
const resultsFile = 'build/ownBuiltIns.json';
/** What a result depends on, besides its source. The version of Node.js decides which methods get guards. */
const rewriterVersion = [
  process.version,
  createRequire(import.meta.url)('@babel/parser/package.json').version,
  readFileSync(new URL(import.meta.url), 'utf8'),
].join('\n');

/** @type {(source: string) => string} */
const keyOf = (source) => createHash('sha256').update(rewriterVersion).update(source).digest('hex');

/** @returns {Record<string, string>} */
function readResults() {
  try {
    return JSON.parse(readFileSync(resultsFile, 'utf8'));
  } catch {
    // There was no earlier build, or it was interrupted.
    return {};
  }
}

/** @type {import('esbuild').Plugin} */
export const ownBuiltIns = {
  name: namespace,
  setup(build) {
    const previous = readResults();
    const results = {};
    build.onEnd(() => writeFileSync(resultsFile, JSON.stringify(results)));
    build.onResolve({ filter: new RegExp(`^${namespace}:`) }, ({ path }) => ({ namespace, path: path.slice(namespace.length + 1) }));
    build.onLoad({ filter: /./, namespace }, ({ path }) => ({ contents: moduleOf(path), resolveDir: baseFolder }));
    build.onLoad({ filter: /\.ts$/, namespace: 'file' }, async ({ path }) => {
      if (path.startsWith(baseFolder) && unchangedFiles.includes(basename(path))) return undefined;
      const source = await readFile(path, 'utf8');
      const key = keyOf(source);
      results[key] = previous[key] ?? rewrite(source, path);
      return { contents: results[key], loader: 'ts' };
    });
  },
};
