// Descriptions of the machine, the processes and the sampler of a run.

/** Values that the operating system does not provide are absent. */
export interface MachineDescription {
  readonly hostname: string;
  readonly platform: string;
  readonly architecture: string;
  readonly cpuModel: string;
  /** Number of logical CPUs. */
  readonly cpus: number;
  readonly memoryBytes: number;
  /** Number of logical CPUs that the launcher may use, from `os.availableParallelism()`. */
  readonly availableParallelism?: number;
  readonly topology?: ProcessorTopology;
  readonly controlGroup?: ControlGroupLimits;
  /** `docker`, `podman`, `kubernetes`, `lxc`, or `container` if the kind is unknown. Absent outside containers. */
  readonly container?: string;
  /** `kvm`, `vmware`, `hyper-v`, `wsl`, or `virtual machine` if the kind is unknown. Absent on physical machines. */
  readonly virtualMachine?: string;
  /** On Linux, identifies this boot of the machine with its namespaces of network and time. Containers differ in it. */
  readonly instance?: string;
  /** One sentence that says why OS threads were not sampled. Absent if they were. */
  readonly unsampled?: string;
}

/** On a machine with identical CPUs, the number of logical CPUs is sockets × coresPerSocket × threadsPerCore. */
export interface ProcessorTopology {
  readonly sockets: number;
  readonly coresPerSocket: number;
  readonly threadsPerCore: number;
}

/** Limits of the run's Linux control group; null means unlimited. */
export interface ControlGroupLimits {
  readonly version: 1 | 2;
  /** May be fractional, such as 1.5. */
  readonly cpus: number | null;
  readonly memoryBytes: number | null;
}

export interface ProcessDescription {
  readonly pid: number;
  /** Version of Node.js, like `v8` and `uv` for their libraries. Empty if unknown. */
  readonly node: string;
  readonly v8: string;
  readonly uv: string;
  /** Number of threads in the libuv thread pool. */
  readonly threadPoolSize: number;
  /** The main thread's `--max-old-space-size`, or else V8's limit for its whole heap. Absent if unknown. */
  readonly heapLimitBytes?: number;
  /** The version of Trace Concurrency that has recorded the process. Absent if unknown, as before 0.8.0. */
  readonly tracerVersion?: string;
}

/** First record of the sampler's segment. */
export interface SamplerHeader {
  readonly runId: string;
  readonly startNs: number;
  /** Interval between two passes in milliseconds. The sampler lengthens it if sampling becomes too expensive. */
  readonly everyMs: number;
}

/** Last record of the sampler's segment. Missing if the launcher was killed. */
export interface SamplerEnd {
  readonly passes: number;
  /** Total time that the passes took on the launcher's thread. */
  readonly costNs: number;
  /** Number of threads that were not sampled, because there were too many or access was denied. */
  readonly unsampledThreads: number;
}

export interface SamplerDescription {
  readonly everyMs: number;
  /** Null while the sampler runs, or if its last record is missing. */
  readonly end: SamplerEnd | null;
}

const defaultPoolSize = 4;
const largestPoolSize = 1024;

/** Interprets `UV_THREADPOOL_SIZE` like libuv: default 4, minimum 1, maximum 1,024. */
export function threadPoolSizeOf(setting: string | undefined): number {
  if (setting === undefined) return defaultPoolSize;
  const size = Number.parseInt(setting, 10) || 0;
  // libuv stores the value as an unsigned integer, so a negative number becomes a huge one.
  return size < 0 ? largestPoolSize : Math.min(largestPoolSize, Math.max(1, size));
}

/** Whether the run is that of a simulated cluster. Its times are then virtual, and its pids are not real. */
export function isSimulated({ machine }: { readonly machine: MachineDescription }): boolean {
  return machine.unsampled === 'the run is simulated';
}
