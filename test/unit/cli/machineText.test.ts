// Descriptions of the machine, the processes and the thread pool warnings.

import { describe, expect, it } from 'vitest';
import { machineText, processTexts, warningTexts } from '../../../src/cli/summary/machineText.ts';

const machine = { hostname: 'box', platform: 'linux', architecture: 'x64', cpuModel: 'Fast CPU', cpus: 16, memoryBytes: 64e9 };

describe('machineText, processTexts and warningTexts', () => {
  it('describe the CPUs, the memory, the virtualization and the limits of the machine', () => {
    const all = {
      ...machine,
      availableParallelism: 2,
      topology: { sockets: 1, coresPerSocket: 8, threadsPerCore: 2 },
      controlGroup: { version: 2 as const, cpus: 1.5, memoryBytes: 512e6 },
      container: 'docker',
      virtualMachine: 'kvm',
    };
    expect(machineText(all)).toBe('16 × Fast CPU (1 socket × 8 cores × 2 threads), 64.0 GB, docker in kvm, limited to 1.5 CPUs and 512 MB');
  });

  it('omit unknown facts, and show the limit of CPU affinity when no control group sets one', () => {
    expect(machineText(machine)).toBe('16 × Fast CPU, 64.0 GB');
    expect(machineText({ ...machine, availableParallelism: 4 })).toBe('16 × Fast CPU, 64.0 GB, limited to 4 CPUs');
  });

  it('remove terminal control characters', () => {
    expect(machineText({ ...machine, container: '\u001b[31mred' })).not.toContain('\u001b');
  });

  it('list the versions and pool size of processes, once for identical processes', () => {
    const one = { pid: 1, node: '24.21.0', v8: '13.6', uv: '1.52.1', threadPoolSize: 4 };
    expect(processTexts([one, { ...one, pid: 2 }, { ...one, pid: 3, v8: '', uv: '', threadPoolSize: 1, tracerVersion: '0.8.0' }])).toEqual([
      'node 24.21.0, v8 13.6, uv 1.52.1, 4 pool threads, Trace Concurrency version unknown',
      'node 24.21.0, 1 pool thread, Trace Concurrency 0.8.0',
    ]);
  });

  it('explain thread pools that are too large for the machine', () => {
    const warnings = [
      { kind: 'poolTooLarge' as const, process: 'a.ts', threads: 64, forNs: 2e9, maxBusy: 30.4 },
      { kind: 'tooManyThreads' as const, threads: 13, forNs: 1e9, maxBusy: 11.8 },
    ];
    expect(warningTexts({ cpus: 1.5, processes: [], warnings })).toEqual([
      'The libuv thread pool of a.ts (64 threads) is too large: for 2.00 s, up to 30 of them competed for 1.5 CPUs. Set UV_THREADPOOL_SIZE to change its size.',
      '13 JavaScript threads are too many for this machine: for 1.00 s, up to 12 of them competed for 1.5 CPUs.',
    ]);
  });
});
