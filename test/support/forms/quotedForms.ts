// Expressions that get probes, in each place where an error of V8 quotes the code.

const operands = [
  'o.role',
  'o[key]',
  'list[0].role',
  'list.shift()',
  'nothing()',
  'id(o.role)',
  'id(list[0].role)',
  'o?.role',
  'map.get(key)',
  '(role = 1)',
  '(role = Kind.Leader)',
  '(o.role = Kind.Leader)',
  '(o.role ??= 1)',
  '(o.role += 1)',
  '(role++)',
  '(o = { role: Kind.Leader })',
  '({ role: Kind.Leader }).role',
  '[nothing()][0]',
  '(nothing(), role)',
  '(o ? o.role : role)',
  '(nothing() ?? role)',
  '([role] = [1]).role',
  '`${nothing()}`.length',
  'new Member().role',
  'list.push(...list)',
  '(await id(1))',
  '(await nothing())',
];

const places = [
  (x: string) => `${x}()`,
  (x: string) => `${x}.run(1)`,
  (x: string) => `o[${x}].run()`,
  (x: string) => `o[${x}]()`,
  (x: string) => `new (${x})()`,
  (x: string) => `(${x})\`\``,
  (x: string) => `[...${x}]`,
  (x: string) => `id(...${x})`,
  (x: string) => `const [first] = ${x}`,
  (x: string) => `const { first: { second } } = ${x}`,
  (x: string) => `[role] = ${x}`,
  (x: string) => `({ role } = ${x})`,
  (x: string) => `for (const each of ${x});`,
  (x: string) => `for await (const each of ${x});`,
];

/** The probes of waits and of `--node-state` must stand around these, and V8 then quotes `(intermediate value)` in place of some other code. */
const hasOtherText = /^for await|^for .*await|\brole\]?(?: [+?]*=|\+\+)|role \} =/;

/** A module that logs the error of each combination, or at least whether it names a probe. */
export function writeQuotedForms(): string {
  const start = "let role = 1, o = { role: 1 }, key = 'role'; const list = [{ role: 1 }], map = new Map();";
  const cases = places.flatMap((place) => operands.map((operand) => place(operand)));
  return `const Kind = { Leader: 1 }, id = (value) => value, nothing = () => {};
class Member { role = 1; }
${cases.map((code) => `await (async () => { ${start} (() => { role = 1; o.role = 1; })(); ${code}; })().catch((error) => log(${JSON.stringify(code)}, ${hasOtherText.test(code) ? 'showsProbe(error.message)' : 'error.message'}));`).join('\n')}`;
}
