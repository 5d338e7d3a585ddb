// `explore --duplicate` with the transactions and locks of a real Postgres, and with a request that is never answered.

import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { duplicate, makeProject } from '../../e2e/duplicates/duplicate.ts';
import { serviceFolder } from '../../support/serviceCases.ts';
import { findProgram, host, type ServiceServer, startPostgres } from '../../support/serviceServers.ts';

it('gives the client the only answer if the other copy never gets one', { timeout: 120_000 }, async () => {
  const folder = makeProject({
    'app.mjs': `import { post, serve } from './serve.mjs';
      let count = 0;
      const url = await serve({ stuck: () => (count++ === 0 ? new Promise(() => {}) : 201) });
      console.log('status', (await post(url + '/stuck')).status);`,
  });
  const { verdicts, stderr } = await duplicate(join(folder, 'app.mjs'));
  expect(verdicts).toEqual({ 'POST /stuck': 'unanswered' });
  expect(stderr).toContain('status 201');
});

describe.skipIf(!findProgram('postgres') || !findProgram('redis-server'))('with Postgres and Redis', () => {
  let server: ServiceServer;
  beforeAll(async () => {
    server = await startPostgres();
  }, 120_000);
  afterAll(() => server.stop());

  it('finds the races in and after transactions, and accuses no lock and no retry', { timeout: 300_000 }, async () => {
    const { verdicts, report } = await duplicate('tickets.mjs', join(serviceFolder, 'setup.mjs'), host, String(server.port));
    expect(verdicts).toEqual({
      'POST /in-transaction': 'race',
      'POST /after-transaction': 'race',
      'POST /not-retried': 'race',
      'POST /row-lock': 'same',
      'POST /one-connection': 'same',
      'POST /retried': 'same',
    });
    expect(report.servers).toMatchObject([{ protocol: 'Postgres', effect: 'write' }]);
  });
});
