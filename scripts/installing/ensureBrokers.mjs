// Provides the servers of `integration/brokers` in build/brokers, unless the machine has them. Nothing here needs root.

import { execFileSync, spawnSync } from 'node:child_process';
import { existsSync, globSync, mkdirSync, rmSync } from 'node:fs';
import { delimiter, join, resolve } from 'node:path';
import { find } from './systemPrograms.mjs';

const folder = resolve(import.meta.dirname, '../../build/brokers');
const options = { stdio: ['ignore', 'ignore', 'inherit'] };
/** By program. */
const condaPackages = {
  'rabbitmq-server': 'rabbitmq-server=4.2',
  kcat: 'kafkacat',
  'redis-server': 'redis-server',
  postgres: 'postgresql',
};

/** Runs `install` unless an earlier call has completed it. @type {(name: string, install: (target: string) => void) => string} */
function once(name, install) {
  const target = join(folder, name);
  if (existsSync(join(target, 'complete'))) return target;
  console.error(`Installing ${name} into build/brokers`);
  rmSync(target, { recursive: true, force: true });
  install(target);
  mkdirSync(join(target, 'complete'));
  return target;
}

function fromConda(program) {
  const micromamba = process.env.MAMBA_EXE || 'micromamba';
  if (spawnSync(micromamba, ['--version']).status !== 0) return [];
  const source = ['--override-channels', '--channel', 'conda-forge', condaPackages[program]];
  const create = (target) => execFileSync(micromamba, ['create', '--yes', '--quiet', '--prefix', target, ...source], options);
  return [join(once(program, create), 'bin')];
}

/** conda-forge has no NATS. Debian's package would start a service, so it is only unpacked, with lists of packages of its own. */
function natsFromDebian() {
  if (!existsSync('/etc/debian_version')) return [];
  const unpack = (target) => {
    const lists = join(target, 'apt');
    mkdirSync(join(lists, 'partial'), { recursive: true });
    const settings = [`Dir::State::Lists=${lists}`, `Dir::Cache=${lists}`, 'APT::Sandbox::User=root'].flatMap((each) => ['-o', each]);
    execFileSync('apt-get', [...settings, 'update', '-qq'], options);
    execFileSync('apt-get', [...settings, 'download', '-qq', 'nats-server'], { ...options, cwd: lists });
    execFileSync('dpkg-deb', ['-x', globSync(join(lists, '*.deb'))[0], target], options);
    rmSync(lists, { recursive: true });
  };
  return [join(once('nats-server', unpack), 'usr/sbin')];
}

/** Returns the folders of the programs that it has installed, as in `PATH`. */
export function ensureBrokers() {
  const isMissing = (program) => find([program]) === null && !(program === 'postgres' && existsSync('/usr/lib/postgresql'));
  const ofConda = Object.keys(condaPackages).filter(isMissing).flatMap(fromConda);
  return [...ofConda, ...(isMissing('nats-server') ? natsFromDebian() : [])].join(delimiter);
}
