// Decides whether a command of a database may change data. It may, unless its verb and its functions are known not to.

import type { AnyService, CommandRole } from '../kinds/serviceKinds.ts';

export interface CommandFacts {
  readonly service: AnyService;
  readonly role: CommandRole;
  /** The first word of its name, such as `SELECT` or `getMore`. */
  readonly verb: string;
  /** See `CommandContent`. It is undefined if the command has no content. */
  readonly shape: string | undefined;
}

const wordsOf = (text: string): ReadonlySet<string> => new Set(text.split(/\s+/));

/** These commands have no role as a read, but change at most their own connection. */
const sqlVerbs = wordsOf(`CLOSE DEALLOCATE DESCRIBE DISCARD FETCH LISTEN LOCK MOVE PRAGMA PREPARE RELEASE RESET SAVEPOINT SET SHOW TABLE
  UNLISTEN UNLOCK USE`);
const harmlessVerbs: Readonly<Record<AnyService, ReadonlySet<string>>> = {
  Postgres: sqlVerbs,
  MySQL: sqlVerbs,
  SQLite: sqlVerbs,
  Redis: wordsOf(`ASKING BF.EXISTS CLIENT CLUSTER COMMAND DBSIZE ECHO EVAL_RO EVALSHA_RO FCALL_RO FT.AGGREGATE FT.SEARCH HSCAN INFO MEMORY
    OBJECT PING PSUBSCRIBE PUBSUB PUNSUBSCRIBE RANDOMKEY READONLY READWRITE ROLE SCAN SCRIPT SELECT SENTINEL SSCAN SSUBSCRIBE SUBSCRIBE
    SUNSUBSCRIBE TIME TS.RANGE UNSUBSCRIBE UNWATCH WAIT WAITAOF WATCH XINFO XPENDING XRANGE XREAD XREVRANGE ZSCAN`),
  MongoDB: wordsOf(
    'abortTransaction buildInfo endSessions explain getMore killCursors listCollections listDatabases listIndexes ping serverStatus',
  ),
};

/** The keywords that can precede a parenthesis, the types with a size, and the built-in functions that only compute a value. */
const pureWords = wordsOf(`all and any array as between by case cast distinct else except exists filter from group having in intersect join
  lateral like limit materialized not offset on or over row select some then union using values when where
  char decimal numeric timestamp varchar
  abs array_agg array_length avg bool_and bool_or ceil char_length coalesce concat concat_ws count current_database current_schema
  current_setting date date_format date_part date_trunc datetime dense_rank extract floor generate_series greatest group_concat ifnull
  json_agg json_array json_arrayagg json_build_array json_build_object json_extract json_object jsonb_agg jsonb_build_array
  jsonb_build_object lag lead least length lower max md5 min now nullif rank replace round row_number row_to_json strftime string_agg substr
  substring sum to_char to_json to_jsonb to_timestamp trim unnest upper version`);
/** A server releases these locks when their connection breaks, so a lost response leaves nothing behind. */
const sessionLock = /^(?:pg_(?:try_)?advisory_\w+|get_lock|release_lock)$/i;
/** A word or a quoted name before a parenthesis. */
const beforeParenthesis = /(\b[a-z_][\w$]*["`]?|["`])\s*\(/gi;
const writesWithinRead = /\(\s*(?:INSERT|UPDATE|DELETE|MERGE)\b|\sINTO\s/i;
const furtherStatement = /;\s*(?!(?:SELECT|SET|SHOW|BEGIN|START|COMMIT|ROLLBACK)\b)[^\s;]/i;
/** The shape of a script that a described library runs for its queue has the name of that library before the keys. */
const queueScript = /^EVAL(?:SHA)? [^$]/;

export function mayChangeData({ service, role, verb, shape }: CommandFacts): boolean {
  if (role === 'connect' || role === 'close') return false;
  if (shape !== undefined && isQueueScript(shape)) return false;
  const isOfTransaction = role === 'begin' || role === 'commit' || role === 'rollback';
  if (role !== 'read' && !isOfTransaction && !harmlessVerbs[service].has(verb)) return true;

  if (shape === undefined || service === 'Redis' || service === 'MongoDB') return false;
  if (furtherStatement.test(shape)) return true;
  if (role !== 'read') return false;
  return shape === '' || writesWithinRead.test(shape) || findStoredFunction(shape) !== undefined;
}

/** The first function in a statement that may change data. */
export function findStoredFunction(sql: string): string | undefined {
  const name = listUnknownFunctions(sql).find((each) => !sessionLock.test(each));
  return name?.replace(/["`]$/, '');
}

/** Lists the words before a parenthesis that are not known to only compute a value. A quoted name keeps its closing quote. */
export function listUnknownFunctions(sql: string): readonly string[] {
  const words = Array.from(sql.matchAll(beforeParenthesis), ([, word]) => word!);
  return words.filter((word) => !pureWords.has(word.toLowerCase()));
}

export function isQueueScript(shape: string): boolean {
  return queueScript.test(shape);
}
