// Names a SQL statement by its verb and its first table.

import type { CommandRole } from '../../../model/kinds/serviceKinds.ts';
import { hasRoom } from '../../base/refusals.ts';
import { type Statement, unnamed } from './decoder.ts';
import { hashOf, SqlWords } from './sqlWords.ts';

interface Verb extends Statement {
  /** The hash of the word that precedes its table; {@link directly} or {@link noTable}. */
  readonly before: number;
  /** By table. */
  readonly statements: Map<string, Statement>;
}

const [directly, noTable] = [-1, -2];
/** For each verb. More tables have generated names. */
const maxTables = 500;

const verbs = new Map<number, Verb>();
function addVerbs(names: string, role: CommandRole, before: number): void {
  for (const name of names.split(' ')) verbs.set(hashOf(name), { name, role, before, statements: new Map() });
}
addVerbs('SELECT', 'read', hashOf('FROM'));
addVerbs('DELETE', 'write', hashOf('FROM'));
addVerbs('INSERT REPLACE MERGE', 'write', hashOf('INTO'));
addVerbs('UPDATE TRUNCATE LOCK', 'write', directly);
addVerbs('COPY', 'other', directly);
addVerbs('CREATE ALTER DROP', 'other', hashOf('TABLE'));
addVerbs('BEGIN START', 'begin', noTable);
addVerbs('COMMIT END', 'commit', noTable);
addVerbs('ROLLBACK ABORT', 'rollback', noTable);
addVerbs('ANALYZE CALL CHECKPOINT CLOSE CLUSTER COMMENT DEALLOCATE DECLARE DESCRIBE DISCARD DO EXECUTE EXPLAIN FETCH', 'other', noTable);
addVerbs('FLUSH GRANT KILL LISTEN LOAD MOVE NOTIFY OPTIMIZE PREPARE REFRESH REINDEX RELEASE RENAME RESET REVOKE', 'other', noTable);
addVerbs('SAVEPOINT SET SHOW TABLE UNLISTEN UNLOCK USE VACUUM VALUES WITH XA', 'other', noTable);

const hashesOf = (words: string): ReadonlySet<number> => new Set(words.split(' ').map(hashOf));
const modifiers = hashesOf('ONLY IF NOT EXISTS TABLE TABLES IGNORE LOW_PRIORITY LATERAL');
const distinct = hashOf('DISTINCT');

/** `quote`: the byte that encloses identifiers. O(bytes up to the table). */
export function readStatement(bytes: Buffer, start: number, end: number, quote: number): Statement {
  const words = new SqlWords(bytes, start, end, quote);
  const first = words.next() ? verbs.get(words.hash) : undefined;
  if (first === undefined) return unnamed;
  const verb = first.name === 'WITH' ? (findMainVerb(words) ?? first) : first;
  const table = verb.before === noTable ? '' : findTable(words, verb.before);
  if (table === '') return verb;
  const known = verb.statements.get(table);
  if (known !== undefined || !hasRoom(verb.statements, maxTables, 'details')) return known ?? verb;
  const statement = { name: `${verb.name} ${table}`, role: verb.role };
  verb.statements.set(table, statement);
  return statement;
}

/** `word`: in upper case. */
export function isVerb(word: string): boolean {
  return verbs.get(hashOf(word))?.name === word;
}

function findMainVerb(words: SqlWords): Verb | undefined {
  const { depth } = words;
  while (words.next()) {
    const verb = words.depth === depth ? verbs.get(words.hash) : undefined;
    if (verb?.role === 'read' || verb?.role === 'write') return verb;
  }
  return undefined;
}

/** Skips what is in parentheses, such as `extract(year from born)`. Empty if there is none, or it is a subquery. */
function findTable(words: SqlWords, before: number): string {
  const { depth } = words;
  for (let previous = 0; before !== directly; previous = words.hash) {
    if (!words.next()) return '';
    if (words.hash === before && words.depth === depth && previous !== distinct) break;
  }
  do if (!words.next() || words.depth !== depth) return '';
  while (modifiers.has(words.hash));
  // Without its schema, which is often named after a tenant.
  while (words.isBeforeDot) if (!words.next()) return '';
  return words.text;
}
