// The settings with which each run of the editor takes TEST_START_MS to start, while its timeline is open.

import { join } from 'node:path';

const { TEST_START_MS } = process.env;
const preload = join(import.meta.dirname, '../../fixtures/slowStart.cjs');

/** Without the prefix of the extension. Empty unless that variable is set. */
export const slowStartSettings =
  TEST_START_MS === undefined
    ? {}
    : { openTimeline: 'whileRunning', environment: { NODE_OPTIONS: `--require ${JSON.stringify(preload)}`, TEST_START_MS } };
