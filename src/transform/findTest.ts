// Finds the test at a line of a source file.

import type { FindTest, TestLocation } from '../model/source/testLocation.ts';
import { testCalls } from '../model/testRunners.ts';
import { forEachChild } from './children.ts';
import { LineIndex } from './lineIndex.ts';
import { lastSegment } from './names.ts';
import { parse } from './parse.ts';
import { is, type Node } from './syntax.ts';

const suiteCall = new RegExp(`^(?:${testCalls.suite}|${testCalls.rareSuite}|(?:${testCalls.test})\\.describe)\\b`);
const testCall = new RegExp(`^(?:${testCalls.test}|${testCalls.rareTest})\\b(?!\\.(?:before|after|step))`);
/** In the title of `test.each`: `%s`, `$name`. */
const placeholder = /%[\w#$%]|\$[\w.#]+/;

export const findTest: FindTest = (source, fileName, line) => {
  let found: TestLocation | null = null;
  const lines = new LineIndex(source);
  const visit = (node: Node, outerTitles: TestLocation['titles']): void => {
    if (line < lines.lineAt(node.start) || line > lines.lineAt(node.end)) return;
    const test = toTest(node, lines, outerTitles);
    found = test ?? found;
    // Runners can't select a part of a test.
    if (test?.isSuite !== false) forEachChild(node, (child) => visit(child, test?.titles ?? outerTitles));
  };
  visit(parse(source, fileName, 'unambiguous'), []);
  return found;
};

function toTest(node: Node, lines: LineIndex, outerTitles: TestLocation['titles']): TestLocation | null {
  if (!is(node, 'CallExpression') || node.arguments.length < 2) return null;
  const callee = calleePath(node.callee);
  const isSuite = suiteCall.test(callee);
  if (!isSuite && !testCall.test(callee)) return null;
  const texts = fixedTextsOf(node.arguments[0]!);
  const title = /\.(?:each|for)$/.test(callee) ? texts.flatMap((text) => text.split(placeholder)) : texts;
  return { line: lines.lineAt(node.start), isSuite, titles: [...outerTitles, title] };
}

/** `it.only.each` for `it.only.each(rows)`. */
function calleePath(node: Node): string {
  if (is(node, 'CallExpression')) return calleePath(node.callee);
  if (is(node, 'TaggedTemplateExpression')) return calleePath(node.tag);
  const name = lastSegment(node)?.name ?? '';
  return is(node, 'MemberExpression') ? `${calleePath(node.object)}.${name}` : name;
}

function fixedTextsOf(title: Node): readonly string[] {
  if (is(title, 'StringLiteral')) return [title.value];
  return is(title, 'TemplateLiteral') ? title.quasis.map(({ value }) => value.cooked) : ['', ''];
}
