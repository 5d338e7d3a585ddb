// Starts Postgres, Redis, MariaDB and MongoDB on free ports of loopback, for the programs in test/packages/libraries/programs/services.

import { execFileSync, type SpawnOptions, spawn } from 'node:child_process';
import { once } from 'node:events';
import { chmodSync, chownSync, existsSync, mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, dirname, join } from 'node:path';
import { freePort } from './freePort.ts';

export interface ServiceServer {
  readonly port: number;
  /** Has its Unix socket. */
  readonly folder: string;
  stop(): Promise<void>;
}

export const host = '127.0.0.1';
const debianFolder = '/usr/lib/postgresql';

/** Debian keeps the programs of Postgres and the servers outside of a user's PATH. `SERVER_FOLDERS` has those in build/brokers. */
export function findProgram(name: string): string | undefined {
  const versions = existsSync(debianFolder) ? readdirSync(debianFolder).map((version) => join(debianFolder, version, 'bin')) : [];
  const listed = [process.env.SERVER_FOLDERS, process.env.PATH].flatMap((folders) => (folders ? folders.split(delimiter) : []));
  return [...versions, ...listed, '/usr/sbin'].map((folder) => join(folder, name)).find(existsSync);
}

/** Postgres and MariaDB refuse to run as root. */
function createHome(): { readonly folder: string; readonly options: SpawnOptions } {
  const folder = mkdtempSync(join(tmpdir(), 'service-'));
  const user = process.getuid?.() === 0 ? { uid: 65534, gid: 65534 } : undefined;
  if (user !== undefined) chownSync(folder, user.uid, user.gid);
  return { folder, options: { cwd: folder, ...user } };
}

async function start({ folder, options }: ReturnType<typeof createHome>, ready: RegExp, command: (port: number) => readonly string[]) {
  const port = await freePort();
  const [program, ...args] = command(port);
  const server = spawn(program!, args, { ...options, env: { ...process.env, LC_ALL: 'C' }, stdio: ['ignore', 'pipe', 'pipe'] });
  const closed = once(server, 'close');
  let log = '';
  await new Promise<void>((resolve, reject) => {
    for (const stream of [server.stdout!, server.stderr!])
      stream.on('data', (chunk) => {
        log = (log + chunk).slice(-20_000);
        if (ready.test(log)) resolve();
      });
    closed.then(() => reject(new Error(`${program} has ended:\n${log}`)), reject);
  });
  const stop = async (): Promise<void> => {
    server.kill(program!.endsWith('postgres') ? 'SIGQUIT' : 'SIGKILL');
    await closed;
    rmSync(folder, { recursive: true, force: true });
  };
  return { port, folder, stop };
}

/** Returns the paths of a self-signed certificate and its key. */
function createCertificate({ folder, options }: ReturnType<typeof createHome>): readonly [string, string] {
  const [certificate, key] = [join(folder, 'server.crt'), join(folder, 'server.key')];
  const args = 'req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -subj /CN=localhost'.split(' ');
  execFileSync('openssl', [...args, '-out', certificate, '-keyout', key], { ...options, stdio: 'ignore' });
  chmodSync(key, 0o600);
  return [certificate, key];
}

export function startPostgres(hasTls = false): Promise<ServiceServer> {
  const home = createHome();
  const [program, data] = [findProgram('postgres')!, join(home.folder, 'data')];
  execFileSync(join(dirname(program), 'initdb'), ['-N', '-A', 'trust', '-U', 'postgres', '--no-locale', data], {
    ...home.options,
    stdio: 'ignore',
  });
  const [certificate, key] = hasTls ? createCertificate(home) : [];
  const tls = hasTls ? ['-l', '-c', `ssl_cert_file=${certificate}`, '-c', `ssl_key_file=${key}`] : [];
  return start(home, /ready to accept/, (port) => [program, '-D', data, '-F', '-h', host, '-p', `${port}`, '-k', home.folder, ...tls]);
}

/** With TLS, its port serves nothing else. */
export function startRedis(hasTls = false): Promise<ServiceServer> {
  const home = createHome();
  const [certificate, key] = hasTls ? createCertificate(home) : [];
  const tls = ['--port', '0', '--tls-cert-file', `${certificate}`, '--tls-key-file', `${key}`, '--tls-auth-clients', 'no', '--tls-port'];
  const common = [findProgram('redis-server')!, '--bind', host, '--save', '', '--unixsocket', join(home.folder, 'redis.sock')];
  return start(home, /ready to accept/i, (port) => [...common, ...(hasTls ? tls : ['--port']), `${port}`]);
}

export function startMariaDb(): Promise<ServiceServer> {
  const home = createHome();
  const common = ['--no-defaults', `--datadir=${join(home.folder, 'data')}`];
  execFileSync(findProgram('mariadb-install-db')!, [...common, '--auth-root-authentication-method=normal'], {
    ...home.options,
    stdio: 'ignore',
  });
  const [certificate, key] = createCertificate(home);
  const rest = [`--bind-address=${host}`, `--socket=${join(home.folder, 'mysql.sock')}`, `--ssl-cert=${certificate}`, `--ssl-key=${key}`];
  return start(home, /ready for connections/, (port) => [findProgram('mariadbd')!, ...common, ...rest, `--port=${port}`]);
}

export function startMongoDb(program: string): Promise<ServiceServer> {
  const { folder } = createHome();
  const args = ['--dbpath', folder, '--bind_ip', host, '--nounixsocket', '--port'];
  return start({ folder, options: {} }, /waiting for connections/i, (port) => [program, ...args, `${port}`]);
}
