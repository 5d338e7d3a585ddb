// Recognizes a protocol by the first bytes that a client writes.

import type { Service } from '../../../model/kinds/serviceKinds.ts';
import type { Conversation, Decoder } from './decoder.ts';
import { isMongoHandshake, MongoDecoder } from './mongodb.ts';
import { isMysqlLogin, MysqlDecoder } from './mysql.ts';
import { isPostgresStartup, PostgresDecoder } from './postgres.ts';
import { isRedisCommand, RedisDecoder } from './redis.ts';

export interface Protocol {
  readonly service: Service;
  readonly Decoder: new (conversation: Conversation) => Decoder;
  isStart(bytes: Buffer, length: number): boolean;
}

const protocols: readonly Protocol[] = [
  { service: 'Postgres', Decoder: PostgresDecoder, isStart: isPostgresStartup },
  { service: 'Redis', Decoder: RedisDecoder, isStart: isRedisCommand },
  { service: 'MySQL', Decoder: MysqlDecoder, isStart: isMysqlLogin },
  { service: 'MongoDB', Decoder: MongoDecoder, isStart: isMongoHandshake },
];

export function protocolOf(bytes: Buffer, length: number): Protocol | undefined {
  for (let at = 0; at < protocols.length; at++) if (protocols[at]!.isStart(bytes, length)) return protocols[at];
  return undefined;
}
