// Lists the described libraries.

import type { Library } from '../library.ts';
import { bullmq } from './bullmq.ts';
import { nats } from './nats.ts';
import { redis } from './redis.ts';

export const libraries: readonly Library[] = [bullmq, nats, redis];
