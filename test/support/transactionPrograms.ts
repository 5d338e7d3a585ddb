// Runs small transactions that overlap, and compares the findings with the truth: whether a serial order has the same outcome.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import * as fc from 'fast-check';
import { collectFindings } from '../../src/analysis/rules/collectFindings.ts';
import { recordProgram } from './serviceCases.ts';

const recordedLevels = ['READ COMMITTED', 'REPEATABLE READ', 'SERIALIZABLE'];
export const levelsOf = { postgres: recordedLevels, mysql: ['READ UNCOMMITTED', ...recordedLevels], sqlite: [] };

const rows = [
  { id: 1, org: 7, mail: 'a' },
  { id: 2, org: 7, mail: 'b' },
  { id: 3, org: 8, mail: 'a' },
];

/** Each names one row. The last ones hide a part of the key. */
const keyForms = [
  ({ id }) => `id = ${id}`,
  ({ id }) => `id IN (${id}, 99)`,
  ({ org, mail }) => `org = ${org} AND mail = '${mail}'`,
  ({ org, mail }) => `org = ${org} AND lower(mail) = '${mail}'`,
  ({ org, mail }) => `org = ${org} AND mail LIKE '${mail}'`,
  ({ org, id }) => `org = ${org} AND id BETWEEN ${id} AND ${id}`,
];

/** How a call reads a row, and how it writes. `T` stands for the table. */
const styles = {
  inline: { read: (sql) => `(await query(\`${sql}\`))[0]`, write: (sql, value) => `await query(\`${sql}\`, [${value}])` },
  helpers: { read: (sql) => `(await findOne(query, \`${sql}\`))`, write: (sql, value) => `await store(query, \`${sql}\`, ${value})` },
};
const helpers = `async function findOne(query, sql) { const [row] = await query(sql); return row; }
async function store(query, sql, value) { await query(sql, [value]); }`;

/** `own` and `other` are conditions. `n` is a number that no other operation has. */
const operations = {
  deposit: ({ read, write, own, n }) =>
    `const row = ${read(`SELECT n FROM T WHERE ${own}`)}; ${write(`UPDATE T SET n = ? WHERE ${own}`, `row.n + ${n}`)};`,
  depositById: ({ read, write, own, id, n }) =>
    `const row = ${read(`SELECT * FROM T WHERE ${own}`)}; ${write(`UPDATE T SET n = ? WHERE id = ${id}`, `row.n + ${n}`)};`,
  lockedDeposit: ({ read, write, own, n, lock }) =>
    `const row = ${read(`SELECT n FROM T WHERE ${own}${lock}`)}; ${write(`UPDATE T SET n = ? WHERE ${own}`, `row.n + ${n}`)};`,
  withdraw: ({ read, write, own }) =>
    `const row = ${read(`SELECT n FROM T WHERE ${own}`)}; if (row.n >= 60) ${write(`UPDATE T SET n = n - ? WHERE ${own}`, '60')};`,
  guardedWithdraw: ({ read, write, own }) =>
    `const row = ${read(`SELECT n FROM T WHERE ${own}`)}; if (row.n >= 60) ${write(`UPDATE T SET n = n - ? WHERE ${own} AND n >= 60`, '60')};`,
  increment: ({ write, own, n }) => `${write(`UPDATE T SET n = n + ? WHERE ${own}`, n)};`,
  assign: ({ write, own, n }) => `${write(`UPDATE T SET n = ? WHERE ${own}`, 500 + n)};`,
  claim: ({ read, write, own, n }) =>
    `const row = ${read(`SELECT * FROM T WHERE ${own}`)}; if (!row.guest) ${write(`UPDATE T SET guest = ? WHERE ${own}`, `'g${n}'`)};`,
  copy: ({ read, write, own, other, n }) =>
    `const row = ${read(`SELECT n FROM T WHERE ${other}`)}; ${write(`UPDATE T SET n = ? WHERE ${own}`, `row.n * 2 + ${n}`)};`,
  limit: ({ read, write, own, org }) =>
    `const row = ${read(`SELECT sum(n) AS funds FROM T WHERE org = ${org}`)}; if (row.funds >= 150) ${write(`UPDATE T SET n = n - ? WHERE ${own}`, '150')};`,
  signUp: ({ read, write, org, n }) =>
    `const row = ${read(`SELECT id FROM T WHERE org = ${org} AND mail = 'c'`)}; if (!row) ${write(`INSERT INTO T (id, org, mail, n) VALUES (?, ${org}, 'c', 0)`, 10 + n)};`,
  look: ({ read, own, other }) => `${read(`SELECT * FROM T WHERE ${own}`)}; ${read(`SELECT n FROM T WHERE ${other}`)};`,
};

const pick = (list) => fc.constantFrom(...list);

function arbitraryScenario(server) {
  const operation = fc.record({
    name: pick(Object.keys(operations)),
    row: pick([rows[0], ...rows]),
    otherRow: pick(rows),
    form: pick([keyForms[0], ...keyForms]),
    style: pick(Object.values(styles)),
  });
  const call = fc.array(operation, { minLength: 1, maxLength: 2 });
  const levels = server === 'sqlite' ? ['none'] : ['none', 'default', ...levelsOf[server]];
  return fc.record({
    calls: fc.tuple(call, call),
    // Most races are between two calls of one function.
    isSameFunction: fc.boolean(),
    level: pick(levels),
    order: fc.array(pick([0, 1]), { minLength: 8, maxLength: 8 }),
  });
}

function sourceOfCall(server, parts, side) {
  const blocks = parts.map(({ name, row, otherRow, form, style }, at) => {
    const lock = server === 'sqlite' ? '' : ' FOR UPDATE';
    return `    { ${operations[name]({ ...style, ...row, own: form(row), other: form(otherRow), n: 2 ** (2 * side + at), lock })} }`;
  });
  return `  async (query, table) => {\n${blocks.join('\n').replaceAll(/\bT\b/g, '${table}')}\n  }`;
}

function sourceOfScenario(server, { calls: [first, second], isSameFunction, level, order }, name) {
  const alike = first.map((part, at) => ({ ...part, row: (second[at] ?? part).row }));
  const calls = [first, isSameFunction ? alike : second].map((parts, side) => sourceOfCall(server, parts, side));
  return `{ name: '${name}', order: '${order.join('')}', begin: [begin('${level}'), begin('${level}')], calls: [\n${calls.join(',\n')},\n] }`;
}

export async function judgeGenerated(server, seed, count, options) {
  const scenarios = await fc.sample(arbitraryScenario(server), { seed, numRuns: count, plugins: [fc.unbiased()] });
  const sources = scenarios.map((each, at) => sourceOfScenario(server, each, `t${at}`));
  return judge(server, `${helpers}\nconst scenarios = [${sources.join(',\n')}];`, options, sources);
}

export function judgeAnomalies(server, level, options) {
  const source = `import { anomalies } from '${urlOf('anomalies')}';
    const starts = [begin('${level}'), begin('${level}')];
    const scenarios = Object.entries(anomalies).map(([name, [order, calls]]) => ({ name, order, calls, begin: starts }));`;
  return judge(server, source, options);
}

const urlOf = (name) => pathToFileURL(join(import.meta.dirname, `../programs/databases/${name}.mjs`));

/** For each scenario: `truth` is `serializable` or `anomaly`, and `told` is a severity or `nothing`. */
async function judge(server, scenarios, options, sources = []) {
  const file = join(options.folder, 'transactions.mjs');
  const imports = `import { begin, connect } from '${urlOf('connect')}';\nimport { runScenarios } from '${urlOf('interleave')}';`;
  writeFileSync(file, `${imports}\n${scenarios}\nawait runScenarios(connect, scenarios);`);
  const { trace, output } = await recordProgram(file, [server], options);

  // The id of a race ends with its table.
  const races = collectFindings(trace).filter(({ rule }) => rule === 'read-await-write');
  const toldOf = (table) => races.find(({ id }) => id.endsWith(` ${table}`))?.severity ?? 'nothing';
  const lines = Array.from(output.matchAll(/^(\w+) (serializable|anomaly)$/gm));
  return lines.map(([, name, truth], at) => ({
    name,
    truth,
    told: toldOf(name),
    toldOfSerialRuns: [0, 1].map((first) => toldOf(`${name}_${first}`)),
    source: sources[at],
  }));
}

/** The errors and warnings about runs that are serializable, and any finding about a serial run. */
export function falseAmong(results) {
  const isFalse = ({ truth, told, toldOfSerialRuns }) =>
    (truth === 'serializable' && (told === 'error' || told === 'warning')) || toldOfSerialRuns.some((each) => each !== 'nothing');
  return results.filter(isFalse);
}
