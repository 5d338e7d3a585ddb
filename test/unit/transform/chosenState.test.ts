// Which assignments `--node-state` follows, and the states that the tracer makes of them.

import { expect, it } from 'vitest';
import { readRecordingOptions } from '../../../src/host/options/readRecording.ts';
import { runtimeGlobal } from '../../../src/model/contract/launch.ts';
import { createChosenStates } from '../../../src/tracer/features/nodes/chosenStates.ts';
import { followStates } from '../../../src/tracer/features/nodes/stateFollower.ts';
import { instrument } from './instrument.ts';

/** The values of the states, and `note` for each note. */
function statesOf(source: string, option = 'role', showsNotes = false): string {
  const found: string[] = [];
  const stateFields = option.split(',');
  const policy = createChosenStates(stateFields, {
    change: ({ fields, names }) => found.push(Object.values({ ...fields, ...names }).join('/')),
    note: (text) => found.push(showsNotes ? text : 'note'),
  });
  const { probe: l, readAgain } = followStates((_site, _kind, operands) => operands, policy);
  new Function(runtimeGlobal, instrument(source, { format: 'commonjs', typescript: false, stateFields }))({ l });
  readAgain();
  return found.join(' ');
}

it.each([
  ['a variable of the file', "let role = 'a'; function f() { role = 'b' } f(); f()", 'a b'],
  ['a variable of a closure', 'function f() { let role = 1; return () => role++ } f()()', '1 2'],
  ['a field of a class', "class N { role = 'a'; f() { this.role += 'b' } } new N().f()", 'a ab'],
  ['a private field', "class N { #role = 'a'; f() { this.#role = 'b' } } new N().f()", 'a b'],
  ['an object that is replaced', "let s = { role: 'a' }; s.role = 'b'; s = { role: 'c' }; s.role = 'd'", 'a b c d'],
  ['no local variable', "function f() { let role = 'a'; role = 'b' } f()", ''],
  ['the only object that is passed around', "function f(n, r) { n.role = r } const s = {}; f(s, 'a'); f(s, 'b'); f({}, 'c')", 'a b note ?'],
  [
    'a parameter that is the same object',
    "const s = { role: 'a' }; function f(n, r) { n.role = r } s.role = 'b'; f({}, 'x'); f(s, 'c')",
    'a b c',
  ],
  [
    'no message and no record',
    "class Entry { constructor() { this.role = 'a' } } function f() { const m = { role: 'b' } } f(); new Entry()",
    '',
  ],
  ['Object.assign', "const s = { role: 'a' }; s.role = 'b'; Object.assign(s, { role: 'c' })", 'a b c'],
  ['no constant', "const hello = { role: 'a' }", ''],
  ['the only candidate from its creation', "const s = { role: 'a' }; ((n) => { n.role = 'b' })(s)", 'a b'],
  ['the copies of a candidate', "let s = { role: 'a' }; ((p) => { s = { ...s, ...p } })({ role: 'b' })", 'a b'],
  ['none of several candidates', "const m = { role: 'x' }, s = { role: 'a' }; Object.assign(s, { role: 'b' })", 'note ?'],
  ['the candidate that is assigned to', "const m = { role: 'x' }, s = { role: 'a' }; ((n) => { n.role = 'b' })(s)", 'a b'],
  ['no presumed holder beside a candidate', "const me = { role: 'a' }; ((peer) => { peer.role = 'b' })({})", 'note ?'],
  ['no presumed holder once a candidate exists', "((peer) => { peer.role = 'b' })({}); const me = { role: 'a' }", 'b note ?'],
  ['a computed key', "class N { role = 'a'; f() { this.role = 'x' } } const n = new N(); n['role'] = 'b'", 'a b'],
  ['destructuring', "let role = 'a'; [, role] = [0, 'b']; ({ x: { role = 'c' } } = { x: {} })", 'a b c'],
  ['a changed copy', "let s = { role: 'a' }; s.role = 'b'; s = { ...s, ...{ role: 'c' } }", 'a b c'],
  ['no getter that is added later', "const s = {}; s.role = 'a'; Object.defineProperty(s, 'role', { get: () => 'b' })", 'a ?'],
  ['no getter', "const s = { get role() { throw 1 }, set role(v) {} }; s.role = 'a'", '?'],
  ['none of several objects', "class N { f(r) { this.role = r } } new N().f('a'); new N().f('b'); new N().f('c')", 'a note ?'],
  ['each result of a reducer', 'const next = (s) => ({ role: (s?.role ?? 0) + 1 }); let s = next(); s = next(s); s = next(s)', '1 2 3'],
  ['no peer that is kept', "let leader; for (const role of 'ab') ((peer) => { leader = peer })({ role })", ''],
  ['a class, a function and a symbol', "class A {} let role = new A(); role = function b() {}; role = Symbol('c'); role = []", 'A b c ?'],
  ['all members of an enum', 'const Role = { A: 0, B: 1 }; let role = Role.A; role = Number("1"); role = 7', 'A B 7'],
  ['constants through a function', 'const A = 0; let role; function be(r) { role = r } be(A); be(1 /* Role.B */)', 'A B'],
  ['no name of a counter', 'const FIRST = 0; let role = FIRST; role++', '0 1'],
])('follows %s', (_, source, expected) => {
  expect(statesOf(source)).toBe(expected);
});

it('follows the field of one class, and keeps the order of the option', () => {
  const source = "class A { f() { this.term = 1; this.role = 'a' } } class B { f() { this.role = 'b' } } new B().f(); new A().f()";
  expect(statesOf(source, 'A.role,term')).toBe('1 a/1');
});

it('follows a field that is never assigned, if its object has the state', () => {
  expect(statesOf("const m = { term: 9 }, s = { role: 'a', term: 1 }; s.role = 'b'", 'role,term')).toBe('a a/1 b/1');
});

it('prefers the known holder of another field to a candidate', () => {
  expect(statesOf("const m = { term: 9 }, s = {}; s.role = 'a'; ((n) => { n.term = 1 })(s)", 'role,term')).toBe('a a/1');
});

it.each(['me.role', 'N.role'])('follows %s without an assignment', (option) => {
  const source = `class N { role = 'a' } const known = { role: 'x' }, me = { role: 'a' };
    for (const each of [known, me, new N()]) Object.assign(each, { role: 'b' })`;
  expect(statesOf(source, option)).toBe('a b');
});

it('takes neither the class of a peer nor the name of an id for a value', () => {
  expect(statesOf('class Peer {} const ID = 3; let leader = ID; leader = new Peer()', 'leader')).toBe('3 ?');
});

it.each([
  ['add --instances N,', 'class N { role = 1; f() { this.role = 2 } } new N(); new N()'],
  ['add --instances R,', 'class R { constructor() { this.state = { role: 1 } } f(s) { this.state = s } } new R(); new R()'],
  ['add --instances make,', 'const make = () => { let role = 1; return () => role++ }; make(); make()'],
  ['Name it as A.role or b.role.', 'class A { f() { this.role = 1 } } const b = {}; new A().f(); b.role = 2'],
  ['Annotations', 'for (const each of [{}, {}]) ((n) => { n.role = 1 })(each)'],
])('advises "%s" for several holders', (advice, source) => {
  expect(statesOf(source, 'role', true)).toContain(advice);
});

it('leaves a file alone unless it is asked for', () => {
  expect(instrument("let role = 'a'; role = 'b'")).toBe("let role = 'a'; role = 'b'");
});

it.each([
  ['node-state', 'a b', [], /--node-state: expected up to 16 names/],
  ['message-fields', 'term,', [], /--message-fields: expected/],
  ['name-field', 'a,b', [], /the name of one field/],
  ['message-fields', 'term', ['no-names'], /can't be used with --no-names/],
])('refuses --%s %j with %j', (option, value, flags, error) => {
  expect(() => readRecordingOptions({ values: new Map([[option, value]]), flags: new Set(flags) } as never)).toThrow(error);
});

it('advises a field of a plain object, and that advice works', () => {
  const source = "let job = { owner: 'x', type: 'a' }; job = { owner: 'x', type: 'b' }";
  expect(statesOf(source, 'job', true)).toContain('as in job.FIELD.');
  expect(statesOf(source, 'job.type')).toBe('a b');
});

const promote = "function promote(node) { node.role = 'leader' }";
const copies = [
  '{ ...defaults }',
  'Object.assign({}, defaults)',
  'structuredClone(defaults)',
  'JSON.parse(JSON.stringify(defaults))',
  '{ id: defaults.id, ...defaults }',
  'create()',
  'createFrom(defaults)',
  'new Member(defaults)',
];
const withCopy = (copy: string): string => `const defaults = { role: 'follower' }; ${promote}
  function create() { const made = { ...defaults }; return made }
  const createFrom = (settings) => ({ role: settings.role });
  class Member { constructor(settings) { Object.assign(this, settings) } }
  const me = ${copy};`;

it.each(copies)('follows %s through a parameter, but no peer or message beside it', (copy) => {
  expect(statesOf(`${withCopy(copy)} promote(me)`)).toBe('leader');
  const others = ['promote({ ...defaults })', 'const peer = create(); promote(peer)', '(() => { const m = { ...me }; m.role = 1 })()'];
  for (const other of others) {
    const states = statesOf(`${withCopy(copy)} ${other}; console.assert(me.role)`, 'role', true);
    expect(states).toMatch(/^The state role is unknown.*Name it as .*me\.role.* \?$/);
    expect(states).not.toContain('defaults');
  }
});

it('takes no peer for the node that a factory has made, or that it was copied from', () => {
  expect(statesOf(`${promote} const make = () => ({ role: 'a' }), me = make(); promote(make())`)).toBe('note ?');
  expect(statesOf(`${promote} const me = { role: 'a' }, peer = { ...me }; promote(peer); if (me.role) {}`)).toBe('note ?');
});

it.each(['{ ...defaults }', 'create()'])('follows %s in a local variable, also by its name', (copy) => {
  const start = `const defaults = { role: 'a' }, create = () => ({ ...defaults }); ${promote}`;
  const source = `${start} (() => { const me = ${copy}, message = ${copy}; promote(me) })()`;
  expect([statesOf(source), statesOf(source, 'me.role')]).toEqual(['leader', 'a leader']);
});

it('takes no message for the node that it was copied from', () => {
  const source = `${promote} const me = { role: 'a' }; const win = () => { promote(me) }; (() => { const m = { ...me }; m.role = 1 })()`;
  expect(statesOf(source)).toBe('note ?');
});
