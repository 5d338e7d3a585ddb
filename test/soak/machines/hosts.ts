// Hosts in namespaces of this machine, each with its own addresses, name, pids and monotonic clock. Needs root on Linux.
//
//   a, b, u ── bridge ── gateway ── c        c is behind DNAT and masquerading, as a container of Docker is

import { type ChildProcess, execFileSync, spawn } from 'node:child_process';
import { findOrInstall } from '../../../scripts/installing/systemPrograms.mjs';

export type HostName = keyof typeof hosts;

/** `address`: at which the others reach it. `offsetSeconds`: by how much its monotonic clock is ahead. */
export const hosts = {
  a: { address: '10.77.0.1', offsetSeconds: 0 },
  b: { address: '10.77.0.2', offsetSeconds: 3600 },
  c: { address: '10.77.0.3', offsetSeconds: 86_400 },
  u: { address: '10.77.0.4', offsetSeconds: 777 },
} as const;

/** Where `c` listens. The gateway forwards each port from 19000 to 19099 to the one that is 100 higher. */
export const containerAddress = '10.78.0.2';

export interface Network extends Disposable {
  /** The command is the first process of the host. */
  start(host: HostName, command: readonly string[], env?: NodeJS.ProcessEnv): ChildProcess;
}

export function createNetwork(): Network {
  for (const [program, debianPackage] of [
    ['ip', 'iproute2'],
    ['nft', 'nftables'],
  ])
    if (findOrInstall([program, `/usr/sbin/${program}`], debianPackage) === null)
      throw new Error(`This test needs ${debianPackage}, and root.`);
  const nameOf = (name: string): string => `trace-concurrency-${process.pid}-${name}`;
  const ip = (name: string, line: string): unknown => execFileSync('ip', ['-n', nameOf(name), ...line.split(' ')]);
  const created: string[] = [];
  const started: ChildProcess[] = [];
  const dispose = (): void => {
    for (const child of started) child.kill('SIGKILL');
    for (const name of created) execFileSync('ip', ['netns', 'delete', nameOf(name)]);
  };
  try {
    for (const name of ['bridge', 'gateway', ...Object.keys(hosts)]) {
      execFileSync('ip', ['netns', 'add', nameOf(name)]);
      created.push(name);
      ip(name, 'link set lo up');
    }
    const addCable = (from: string, device: string, to: string, address: string): void => {
      ip(from, `link add ${device} up type veth peer eth0 netns ${nameOf(to)}`);
      ip(to, `address add ${address}/24 dev eth0`);
      ip(to, 'link set eth0 up');
    };
    ip('bridge', 'link add br0 up type bridge');
    for (const [name, { address }] of Object.entries(hosts)) {
      addCable('bridge', `to-${name}`, name === 'c' ? 'gateway' : name, address);
      ip('bridge', `link set to-${name} master br0`);
    }
    addCable('gateway', 'inner', 'c', containerAddress);
    ip('gateway', 'address add 10.78.0.1/24 dev inner');
    ip('c', 'route add default via 10.78.0.1');
    const inGateway = ['netns', 'exec', nameOf('gateway')];
    execFileSync('ip', [...inGateway, 'sh', '-c', 'echo 1 > /proc/sys/net/ipv4/ip_forward']);
    execFileSync('ip', [...inGateway, 'nft', '-f', '-'], { input: natRules() });
  } catch (error) {
    dispose();
    throw error;
  }
  return {
    start(host, command, env = process.env) {
      const isolated = [
        'unshare',
        '--time',
        `--monotonic=${hosts[host].offsetSeconds}`,
        '--uts',
        '--pid',
        '--fork',
        '--kill-child',
        '--mount-proc',
      ];
      const named = ['sh', '-c', 'hostname "$0" && exec "$@"', host];
      started.push(
        spawn('ip', ['netns', 'exec', nameOf(host), ...isolated, ...named, ...command], { env, stdio: ['ignore', 'pipe', 'inherit'] }),
      );
      return started.at(-1)!;
    },
    [Symbol.dispose]: dispose,
  };
}

function natRules(): string {
  const ports = Array.from({ length: 100 }, (_, at) => `${19_000 + at} : ${containerAddress} . ${19_100 + at}`);
  return `table ip nat {
    chain inward { type nat hook prerouting priority -100; iifname eth0 dnat ip to tcp dport map { ${ports.join(', ')} }; }
    chain outward { type nat hook postrouting priority 100; oifname eth0 masquerade; }
  }\n`;
}
