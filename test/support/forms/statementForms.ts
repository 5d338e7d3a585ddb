// The pieces of generated modules: forms of TypeScript that have broken probes or could, and the code that can stand around them.
//
// Each form logs what it observes. `a` and `b` are two different names, which other forms and the options of the tracer also use.

export interface Form {
  /** Set if Node.js can't strip it. */
  readonly needsCompiler?: true;
  /** Set if it can stand only directly in a file or in a namespace. */
  readonly isOuter?: true;
  /** `id` differs between all forms of a program. */
  write(a: string, b: string, id: number): string;
}

export const forms: readonly Form[] = [
  {
    write: (a, b) => `attempt(() => {
  function* body(${a}: any): any {
    yield
    [${a}] = [2]
    try { const { ${b} } = yield function () {}; log(${b}); yield* [${a}]; } finally { if (${a}) return; else return(yield), 1 }
  }
  const step = (task: any) => task.next({ ${b}: 3 });
  const task = body(1);
  log(step(task), step(task).value.name, step(task), task.return(4), showsProbe(\`\${body}\${step}\`));
  attempt(() => [...(function* (): any { (yield)(); })()]);
  for (const each of [function* (): any { const [first] = yield; }, function* (): any { for (const item of yield); }])
    try { [...each()]; } catch (error: any) { log(error.name, showsProbe(error.message)); }
});`,
  },
  { isOuter: true, write: (_a, _b, id) => `declare var absent${id}: unknown; log(typeof absent${id});` },
  {
    isOuter: true,
    write: (_a, _b, id) =>
      `declare function absent${id}(): void; declare class Absent${id} {} log(typeof absent${id}, typeof Absent${id});`,
  },
  {
    isOuter: true,
    write: (_a, _b, id) => `declare namespace Ambient${id} { var absent${id}: 1; } log(typeof absent${id}, typeof Ambient${id});`,
  },
  {
    isOuter: true,
    write: (_a, _b, id) => `declare const counted${id}: number[]; count('counted${id}'); counted${id}.push(1); log(reads());`,
  },
  { write: () => 'log(typeof module, typeof exports, typeof require, typeof define);' },
  { write: (a, b) => `attempt(() => { let ${a}; const run = () => ${a}?.[${b}].run(); log(run()); const ${b} = 1; });` },
  { write: (a, b) => `attempt(() => { let ${a}; log(${a}?.x[${b}].y.z, ${a}?.x.get(${b}).run(), ${a}?.(...${b})); const ${b} = []; });` },
  {
    write: (a, b) =>
      `attempt(() => { let ${a}; const [x] = ${a}?.[${b}] ?? [1]; for (const y of ${a}?.[${b}] ?? []); log(x); class ${b} {} });`,
  },
  {
    write: (a, b) =>
      `attempt(() => { const ${a} = [[1]]; log((${a} ?? ${b}).length, ...(${a} ? ${a} : ${b})); ${a}[0] ||= ${b}; let ${b}; });`,
  },
  { write: (a) => `attempt(() => { const ${a}: any = {}; ${a}.list.push(1); });` },
  { write: (a, b) => `attempt(() => { const ${a}: any = { ${b}: 1 }; for (const each of ${a}.${b}) log(each); });` },
  { write: (_a, _b, id) => `attempt(() => { (function (x = typeof late${id}) { var late${id} = 1; log(x, late${id}); })(); });` },
  { write: (_a, _b, id) => `attempt(() => { log({ [typeof key${id}](key${id}: number) { return key${id}; } }.undefined(1)); });` },
  { write: (_a, _b, id) => `switch (typeof chosen${id}) { case 'undefined': let chosen${id} = 1; log(chosen${id}); }` },
  {
    write: (a) =>
      `attempt(() => { const made = function ${a}() { return typeof ${a}; }; log(made(), made.name, class ${a} { static own = ${a}.name; }.own); });`,
  },
  {
    write: (a, b) =>
      `attempt(() => { let ${a} = 'follower'; const change = () => { ${a} = 'leader'; }; change(); const ${b} = () => {}; log(${a}, ${b}.name); });`,
  },
  {
    write: (a, b) => `attempt(() => {
  class Member {
    ${a} = 'follower';
    #${b}: object[] = [];
    static { var ${a} = 1; log(${a}); }
    receive({ type }: { type: 'vote' | '€' | '😀' }, ...rest: Array<'é'>) { this.#${b}.push({ type }); this.${a} = type; return this.#${b}.shift(); }
  }
  log(new Member().receive({ type: 'vote' }));
  text(Member);
});`,
  },
  {
    write: (a) =>
      `attempt(() => { const price = (${a}: number, unit: '€' | '$'): \`\${string}€\` => \`\${${a}} \${unit}\`; log(price(1, '€')); text(price); });`,
  },
  { write: (a, b) => `later(async () => { const ${a} = { n: 0 }; const ${b} = ${a}?.n; await null; ${a}.n = ${b} + 1; log(${a}); });` },
  {
    needsCompiler: true,
    isOuter: true,
    write: (a, b, id) => `namespace Net${id} {
  export var ${a}: object[] = [];
  export let ${b} = 'follower';
  export function send(message: object) { ${a}.push(message); [${b}] = ['candidate']; ${b} += '!'; for (const each of ${a}) log(each, { ${b} }); return ${a}.shift(); }
}
namespace Net${id} { export const sent = send({ ${b}, length: ${a}.length }); log(typeof ${b}, ${a}?.[0]); }
log(Net${id}.${b}, Net${id}.sent);`,
  },
  {
    needsCompiler: true,
    isOuter: true,
    write: (
      a,
      b,
      id,
    ) => `namespace Outer${id}.Inner { var hidden${id} = 1; export const ${a} = { ${b}: hidden${id} }; export const read = (${b} = ${a}) => ${b}.${b}++; }
namespace Outer${id} { export async function run() { const old = Inner.${a}.${b}; await null; Inner.${a}.${b} = old + 1; log(Inner.read()); } }
log(typeof hidden${id}); later(Outer${id}.run);`,
  },
  {
    needsCompiler: true,
    write: (a, b, id) => `enum Role${id} { Follower, Leader = Follower + Number('2'), ${a} = Leader * 2 }
enum Role${id} { Other = Role${id}.${a} + 1 }
attempt(() => { let ${b} = Role${id}.Follower; (() => { ${b} = Role${id}.Leader; })(); log({ type: Role${id}.Other }, ${b}); });`,
  },
  {
    needsCompiler: true,
    write: (a, b) =>
      `attempt(() => { class Member { constructor(public ${a}: string, private ${b} = [${a}]) { this.${b}.push(${a}); } } log({ ...new Member('x') }); });`,
  },
  {
    needsCompiler: true,
    write: (a) => `attempt(() => {
  const logged = (value: any, { name }: any) => { log(name); return value; };
  @logged class Member { @logged accessor ${a} = 'follower'; @logged win() { this.${a} = 'leader'; return this.${a}; } }
  log(new Member().win(), Member.name);
});`,
  },
];

/** Each puts statements into another kind of scope, which may declare the name `a`. */
export const surroundings: readonly ((inner: string, a: string) => string)[] = [
  (inner) => `{ ${inner} }`,
  (inner, a) => `(function (${a}) { { ${inner} } })(1);`,
  (inner, a) => `(({ ${a} }: any, ...rest: unknown[]) => { { ${inner} } })({});`,
  (inner, a) => `for (const ${a} of [1, 2]) { ${inner} }`,
  (inner, a) => `try { throw 1; } catch (${a}) { { ${inner} } }`,
  (inner) => `new (class { field = (() => { ${inner} })(); })();`,
  (inner) => `(class { static { ${inner} } });`,
  (inner) => `later(async () => { await 0; ${inner} });`,
  (inner) => `[...(function* () { yield 1; ${inner} })()];`,
  (inner) => `for (const task = (function* () { yield; ${inner} })(); !task.next(1).done; );`,
];

/** CommonJS as people write it. Node.js finds some of these exports in the text, and must find the same ones when it has probes. */
export const commonJsForms: readonly ((a: string, b: string, other: string) => string)[] = [
  (a, b) => `class Member {} const ${a} = 3; module.exports = { Node: Member, ${a}, ${b}: ${a}, last: Member };`,
  (a, b) => `const Kind = { Leader: 1 }, ${b} = 2; module.exports = { ${b}, first: Kind, ${a}: Kind.Leader, after: Kind };`,
  (a, b) => `exports.${a} = 'follower'; module.exports.${b} = []; exports['win'] = function () { exports.${a} = 'leader'; };`,
  (_a, _b, other) => `module.exports = require('${other}');`,
  (a, _b, other) => `const ${a} = 1; module.exports = { ...require('${other}'), ${a} };`,
  (a) => `const own = { ${a}: 1 }; Object.defineProperty(exports, '${a}', { enumerable: true, get: function () { return own.${a}; } });`,
  (a) => `function take(arguments, { ${a} }) { return [arguments, ${a}]; } log(take(1, { ${a}: 2 })); exports.take = take;`,
  (a) =>
    `const seen = []; with (new Proxy({}, { has: (_, key) => !seen.push(key) })) { (function (${a}) { [].push(${a}); log(1); })(); } log(seen);`,
];
