// Lists the described libraries.

import type { Library } from '../library.ts';
import { amqplib } from './amqplib.ts';
import { bull } from './bull.ts';
import { bullmq } from './bullmq.ts';
import { graphileWorker } from './graphileWorker.ts';
import { grpc } from './grpc.ts';
import { hocuspocus } from './hocuspocus.ts';
import { kafkajs } from './kafkajs.ts';
import { mcp } from './mcp.ts';
import { mqtt } from './mqtt.ts';
import { nats } from './nats.ts';
import { pgBoss } from './pgBoss.ts';
import { piscina } from './piscina.ts';
import { redis } from './redis.ts';
import { socketIo } from './socketIo.ts';
import { sqs } from './sqs.ts';
import { tinypool } from './tinypool.ts';

export const libraries: readonly Library[] = [
  amqplib,
  bull,
  bullmq,
  graphileWorker,
  grpc,
  hocuspocus,
  kafkajs,
  mcp,
  mqtt,
  nats,
  pgBoss,
  piscina,
  redis,
  socketIo,
  sqs,
  tinypool,
];
