// Makes a trace that has only commands of one database, from their SQL.

import { activityOutcomes } from '../../src/model/vocabulary.ts';
import { SqlShaper } from '../../src/tracer/features/services/content/sqlShaper.ts';
import { ValueHasher } from '../../src/tracer/features/services/content/valueHasher.ts';
import { readStatement } from '../../src/tracer/features/services/sqlStatements.ts';

const hasher = new ValueHasher('0'.repeat(32));

/**
 * Each command is its text, or `{ sql, rows, count, error, connection }`, and starts after the one before it has ended. A parameter is a
 * value without a hash. A write has changed one row by default.
 */
export function drawnCommands(drawn, service = 'Postgres') {
  const shaper = new SqlShaper(hasher, service);
  const strings = [''];
  const intern = (text) => strings.push(text) - 1;
  const spans = { name: [], detail: [], outcome: [], thread: [], startNs: [], endNs: [] };
  const inTransaction = new Set();
  const commands = drawn.map((each, span) => {
    const { sql, rows = [], count, error, connection = 1 } = typeof each === 'string' ? { sql: each } : each;
    const { name, role } = readStatement(Buffer.from(sql), 0, sql.length, '"'.charCodeAt(0));
    if (role === 'begin') inTransaction.add(connection);
    if (/^(?:COMMIT|ROLLBACK)$/.test(sql)) inTransaction.delete(connection);
    spans.name.push(intern(`${service} ${name}`));
    spans.detail.push(intern(error ?? ''));
    spans.outcome.push(activityOutcomes.indexOf(error === undefined ? 'succeeded' : 'failed'));
    spans.thread.push(0);
    spans.startNs.push(10 * span);
    spans.endNs.push(10 * span + 5);

    const { text, slots } = shaper.ofText(sql);
    const content = {
      shape: text,
      inputs: slots.map(({ literal }) => literal),
      database: 4,
      columns: Object.keys(rows[0] ?? {}),
      cells: rows.map((row) => Object.values(row).map((value) => hasher.ofValue(value))),
      count: count ?? (role === 'write' ? 1 : rows.length),
    };
    return { span, service, peer: 0, connection, role, isAnswered: true, isInTransaction: inTransaction.has(connection), content };
  });
  return { commands, spans, strings };
}
