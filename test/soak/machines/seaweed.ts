// SeaweedFS as an S3 server, on the loopback address of this machine.

import { type ChildProcess, execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { CreateBucketCommand, S3Client } from '@aws-sdk/client-s3';
import { freePort } from '../../support/freePort.ts';

export const bucket = 'traces';
export const secretKey = 'made-up-secret-of-the-soak';

export interface Seaweed {
  /** For a client on this machine. Names no file of the user. */
  readonly env: Readonly<Record<string, string>>;
  readonly port: number;
  start(): Promise<void>;
  kill(): Promise<void>;
}

/** `WEED` names the program. Otherwise it is installed from conda-forge. */
function findWeed(): string {
  const prefix = join(import.meta.dirname, '../../../build/seaweedfs');
  const path = process.env.WEED ?? join(prefix, 'bin/weed');
  if (!existsSync(path)) execFileSync('micromamba', ['create', '-y', '-q', '-p', prefix, '-c', 'conda-forge', 'seaweedfs']);
  return path;
}

export async function createSeaweed(folder: string): Promise<Seaweed> {
  mkdirSync(folder);
  const credentials = { accessKeyId: 'soak', secretAccessKey: secretKey };
  const identity = { name: 'soak', credentials: [{ accessKey: 'soak', secretKey }], actions: ['Admin', 'Read', 'Write', 'List'] };
  writeFileSync(join(folder, 's3.json'), JSON.stringify({ identities: [identity] }));
  const ports: Record<string, number> = {};
  for (const part of ['master', 'volume', 'filer', 's3'])
    for (const name of ['port', 'port.grpc']) ports[`${part}.${name}`] = await freePort();
  // By default it listens on the outer address of the machine, and reports its use.
  const args = [
    ...[
      'server',
      `-dir=${folder}`,
      '-ip=127.0.0.1',
      '-ip.bind=127.0.0.1',
      '-master.telemetry=false',
      '-master.volumeSizeLimitMB=64',
      '-volume.max=20',
    ],
    ...[
      '-filer',
      `-filer.localSocket=${folder}/filer.sock`,
      '-s3',
      '-s3.port.iceberg=0',
      `-s3.localSocket=${folder}/s3.sock`,
      `-s3.config=${folder}/s3.json`,
    ],
    ...Object.entries(ports).map(([name, port]) => `-${name}=${port}`),
  ];
  const endpoint = `http://127.0.0.1:${ports['s3.port']}`;
  const weed = findWeed();
  let server: ChildProcess | undefined;
  return {
    port: ports['s3.port'],
    env: {
      AWS_ENDPOINT_URL: endpoint,
      AWS_REGION: 'us-east-1',
      AWS_ACCESS_KEY_ID: 'soak',
      AWS_SECRET_ACCESS_KEY: secretKey,
      AWS_CONFIG_FILE: '/dev/null',
      AWS_SHARED_CREDENTIALS_FILE: '/dev/null',
      AWS_EC2_METADATA_DISABLED: 'true',
    },
    async start() {
      server = spawn(weed, args, { cwd: folder, stdio: 'ignore' });
      const client = new S3Client({ endpoint, region: 'us-east-1', credentials, forcePathStyle: true, maxAttempts: 1 });
      const isReady = (): Promise<boolean> =>
        client.send(new CreateBucketCommand({ Bucket: bucket })).then(
          () => true,
          (error: Error) => error.name.startsWith('BucketAlready'),
        );
      for (let tries = 0; !(await isReady()); tries++) {
        if (tries === 240 || server.exitCode !== null) throw new Error('SeaweedFS did not start.');
        await sleep(500);
      }
      client.destroy();
    },
    async kill() {
      if (server?.exitCode === null && server.signalCode === null && server.kill('SIGKILL')) await once(server, 'exit');
    },
  };
}
