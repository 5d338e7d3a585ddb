// A server on loopback that answers as S3 does for one bucket, with the bucket in the path. Keeps the AWS SDK of this process from any other.

import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { createServer, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { onTestFinished, vi } from 'vitest';

export interface MockS3 {
  readonly port: number;
  /** The SDK reads it when a store is first used. */
  readonly configFile: string;
  readonly objects: Map<string, Uint8Array>;
  /** By key: what happens instead of the answer to each of its next reads. */
  readonly faults: Map<string, ((response: ServerResponse) => void)[]>;
}

export const bucket = 'traces';

export const failWith =
  (status: number, code: string) =>
  (response: ServerResponse): void =>
    void response.writeHead(status).end(`<Error><Code>${code}</Code><Message>${code}</Message></Error>`);

export function cutBody(response: ServerResponse): void {
  response.writeHead(200, { 'content-length': 100 }).write('start', () => response.socket!.end());
}

/** For the current test. */
export async function startMockS3(): Promise<MockS3> {
  const [objects, faults]: [MockS3['objects'], MockS3['faults']] = [new Map(), new Map()];
  const server = createServer((request, response) => {
    const { pathname, searchParams } = new URL(request.url!, 'http://localhost');
    if (!pathname.startsWith(`/${bucket}`)) return failWith(404, 'NoSuchBucket')(response);
    const key = decodeURIComponent(pathname.slice(bucket.length + 2));
    const fault = faults.get(key)?.shift();
    if (fault !== undefined) return fault(response);
    if (key !== '') return objects.has(key) ? response.end(objects.get(key)) : failWith(404, 'NoSuchKey')(response);
    const keys = [...objects.keys()].filter((each) => each.startsWith(searchParams.get('prefix')!)).sort();
    return response.end(`<ListBucketResult>${keys.map((each) => `<Contents><Key>${each}</Key></Contents>`).join('')}</ListBucketResult>`);
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const { port } = server.address() as AddressInfo;
  const folder = mkdtempSync(join(tmpdir(), 'trace-concurrency-test-'));
  const configFile = join(folder, 'config');
  isolateSdk({
    AWS_ENDPOINT_URL: `http://127.0.0.1:${port}`,
    AWS_CONFIG_FILE: configFile,
    AWS_SHARED_CREDENTIALS_FILE: join(folder, 'none'),
  });
  onTestFinished(() => {
    vi.unstubAllEnvs();
    server.close().closeAllConnections();
    rmSync(folder, { recursive: true });
  });
  return { port, configFile, objects, faults };
}

/** The SDK makes one attempt, because it would sleep between them. */
function isolateSdk(variables: Readonly<Record<string, string>>): void {
  for (const name of Object.keys(process.env)) if (name.startsWith('AWS_')) vi.stubEnv(name, undefined);
  const account = { AWS_ACCESS_KEY_ID: 'made-up', AWS_SECRET_ACCESS_KEY: 'made-up', AWS_REGION: 'nowhere' };
  for (const [name, value] of Object.entries({ ...account, AWS_EC2_METADATA_DISABLED: 'true', AWS_MAX_ATTEMPTS: '1', ...variables }))
    vi.stubEnv(name, value);
}
