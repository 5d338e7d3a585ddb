// Hides the tracer's regular expressions from a program that reads `RegExp.$1` after a probe.

import { apply, getOwnPropertyDescriptor } from './intrinsics.ts';

const OriginalRegExp = RegExp;
const names = ['leftContext', 'lastMatch', 'rightContext', 'lastParen', '$1', '$2', '$3', '$4', '$5', '$6', '$7', '$8', '$9'];
const getters = names.map((name) => getOwnPropertyDescriptor(RegExp, name)?.get);
const firstGroup = names.indexOf('$1');

/** Runs `work`. If that has changed the last match, makes a match with the earlier texts. */
export function keepingLastMatch(work: () => void): void {
  const before = readLastMatch();
  try {
    work();
  } finally {
    if (readLastMatch().some((text, at) => text !== before[at])) repeatMatch(before);
  }
}

function readLastMatch(): readonly string[] {
  return getters.map((get): string => (get === undefined ? '' : apply(get, OriginalRegExp, [])));
}

function repeatMatch(texts: readonly string[]): void {
  const { 0: left = '', 1: match = '', 2: right = '', 3: lastGroup = '' } = texts;
  const input = left + match + right;
  const groups = texts.slice(firstGroup);
  while (groups.at(-1) === '') groups.pop();
  if ((groups.at(-1) ?? '') !== lastGroup) groups.push(lastGroup);
  const captures = groups.map((group) => `(?=[^]{${input.indexOf(group)}}([^]{${group.length}}))`).join('');
  const pattern = new OriginalRegExp(`(?<=^${captures}[^]{${left.length}})[^]{${match.length}}`, 'y');
  pattern.lastIndex = left.length;
  pattern.exec(input);
}
