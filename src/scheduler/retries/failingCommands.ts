// Lets a command or a call fail before it takes effect, with an error that its server or its connection can really give.
//
// The server of a database gets a command that fails in place of the client's. If its connection broke instead, a client would send the
// command again, or would be unusable for the rest of the test.

import { mayChangeData } from '../../model/trace/commandEffects.ts';
import { redisStatement } from '../../tracer/features/services/redisCommands.ts';
import type { NodeSocket, UnderstoodProtocol } from '../effects/socketWrites.ts';
import { createRefusal } from './injectedErrors.ts';

/** Makes the command fail, and returns the bytes to write in its place, if any. */
type Failure = () => Buffer | undefined;

/** Undefined if these bytes can't be made to fail. */
type FailurePlanner = (bytes: Buffer, socket: NodeSocket) => Failure | undefined;

/** This is the error of a statement that has reached its time limit. */
const canceled = "DO $$BEGIN RAISE query_canceled USING MESSAGE = 'canceling statement: the search for retries has made it fail'; END$$";
const outOfMemory = "return redis.error_reply('OOM command not allowed: the search for retries has made it fail')";
const controlsTransaction = /^\s*(?:BEGIN|START|COMMIT|END|ROLLBACK|ABORT|SAVEPOINT|RELEASE)\b/i;
const headerBytes = 5;

const planners: Readonly<Record<UnderstoodProtocol, FailurePlanner | null>> = {
  HTTP: (_, socket) => () => void socket.destroy(createRefusal()),
  Postgres: planPostgresFailure,
  Redis: planRedisFailure,
  MySQL: null,
  MongoDB: null,
};

export function planFailure(protocol: UnderstoodProtocol, bytes: Buffer, socket: NodeSocket): Failure | undefined {
  return planners[protocol]?.(bytes, socket);
}

/** After an error, the server skips the rest of an extended query. */
function planPostgresFailure(bytes: Buffer): Failure | undefined {
  let start = 0;
  while (start + headerBytes <= bytes.length) {
    const end = start + 1 + bytes.readUInt32BE(start + 1);
    const type = bytes.toString('latin1', start, start + 1);
    if (end > bytes.length || !/[QPBDE]/.test(type)) return undefined;

    const [first = '', second = ''] = bytes.toString('latin1', start + headerBytes, end).split('\0', 2);
    if (controlsTransaction.test(type === 'P' ? second : first)) return undefined;
    const replaceWith = (messages: readonly Buffer[]): Buffer =>
      Buffer.concat([bytes.subarray(0, start), ...messages, bytes.subarray(end)]);
    if (type === 'Q') return () => replaceWith([message('Q', `${canceled}\0`)]);
    if (type === 'E')
      return () => replaceWith([message('P', `\0${canceled}\0\0\0`), message('B', '\0'.repeat(8)), message('E', '\0'.repeat(5))]);
    start = end;
  }
  return undefined;
}

function message(type: string, body: string): Buffer {
  const bytes = Buffer.from(`${type}\0\0\0\0${body}`, 'latin1');
  bytes.writeUInt32BE(bytes.length - 1, 1);
  return bytes;
}

/** Only a single command can fail, because the others of a pipeline would still run. */
function planRedisFailure(bytes: Buffer): Failure | undefined {
  const [verb] = readWholeCommand(bytes.toString('latin1')) ?? [];
  if (verb === undefined) return undefined;
  const { name, role } = redisStatement(verb);
  if (!mayChangeData({ service: 'Redis', role, verb: name, shape: undefined })) return undefined;
  const words = ['EVAL', outOfMemory, '0'];
  return () => Buffer.from(`*${words.length}\r\n${words.map((word) => `$${word.length}\r\n${word}\r\n`).join('')}`);
}

/** Undefined unless the text is exactly one command. */
function readWholeCommand(text: string): readonly string[] | undefined {
  const count = /^\*(\d+)\r\n/.exec(text);
  if (count === null) return undefined;
  const words: string[] = [];
  const wordHeader = /\$(\d+)\r\n/y;
  let at = count[0].length;
  while (words.length < Number(count[1])) {
    wordHeader.lastIndex = at;
    const length = wordHeader.exec(text)?.[1];
    if (length === undefined) return undefined;
    const end = wordHeader.lastIndex + Number(length);
    words.push(text.slice(wordHeader.lastIndex, end));
    at = end + 2;
  }
  return at === text.length ? words : undefined;
}
