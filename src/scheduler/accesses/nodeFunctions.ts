// Classifies the functions of Node.js that can wait or look outside the program, by what `explore --all` knows about them.
//
// - `modelled`: the search sees what it does, and tries its orders or says why it can't.
// - `harmless`: it only computes, builds on modelled functions, or returns the same value in each run.
// - `unknown`: its result or its callbacks depend on something that the search does not control. So does a function that is not listed.
//
// `model/schedule/nodeApis.ts` classifies the other modules as a whole. A name that starts with `_` is private, and has no class.

export type FunctionClasses = Readonly<Partial<Record<'modelled' | 'harmless' | 'unknown', string>>>;

interface Owner extends FunctionClasses {
  /** The module whose loading makes it reachable. */
  readonly module: string;
  /** The properties that lead from the exports to it. */
  readonly path?: readonly string[];
}

const ofAnyFileApi = `access appendFile chmod chown copyFile cp glob lchmod lchown link lstat lutimes mkdir mkdtemp mkdtempDisposable mkstemp
  open opendir readFile readdir readlink realpath rename rm rmdir stat symlink truncate unlink utimes writeFile`;
const ofDescriptors = 'close exists fchmod fchown fdatasync fstat fsync ftruncate futimes read readv write writev';
const withSyncForms = (names: string): string => names.replaceAll(/\w+/g, '$& $&Sync');
const ofWritable = 'cork destroy end setDefaultEncoding uncork write';
const testOptions = 'expectFailure only skip todo';
const testHooks = 'after afterEach before beforeEach';

/** The key of an owner starts the names of its functions in a report. */
export const functionOwners: Readonly<Record<string, Owner>> = {
  fs: {
    module: 'fs',
    modelled: `${withSyncForms(`${ofAnyFileApi} ${ofDescriptors}`)} createReadStream createWriteStream FileReadStream FileWriteStream
      ReadStream Utf8Stream WriteStream`,
    harmless: 'Dir Dirent Stats unwatchFile',
    unknown: 'openAsBlob openAsBlobSync statfs statfsSync watch watchFile',
  },
  'fs.promises': { module: 'fs/promises', modelled: ofAnyFileApi, unknown: 'statfs watch' },
  dir: { module: 'fs', path: ['Dir', 'prototype'], modelled: 'close closeSync entries read readSync' },
  timers: { module: 'timers', modelled: 'clearImmediate clearInterval clearTimeout setImmediate setInterval setTimeout' },
  'timers.promises': { module: 'timers/promises', modelled: 'setImmediate setInterval setTimeout' },
  stream: {
    module: 'stream',
    harmless: `addAbortSignal compose destroy Duplex duplexPair finished getDefaultHighWaterMark isDestroyed isDisturbed isErrored isReadable
      isWritable PassThrough pipeline Readable setDefaultHighWaterMark Stream Transform Writable`,
  },
  Readable: { module: 'stream', path: ['Readable'], harmless: 'from fromWeb ReadableState toWeb wrap' },
  Writable: { module: 'stream', path: ['Writable'], harmless: 'fromWeb toWeb WritableState writeKnownBuffer' },
  Duplex: { module: 'stream', path: ['Duplex'], harmless: 'from fromWeb toWeb' },
  readable: {
    module: 'stream',
    path: ['Readable', 'prototype'],
    harmless: `addListener asIndexedPairs compose destroy drop every filter find flatMap forEach isPaused iterator map off on pause pipe push
      read reduce removeAllListeners removeListener resume setEncoding some take toArray unpipe unshift wrap`,
  },
  writable: { module: 'stream', path: ['Writable', 'prototype'], harmless: `${ofWritable} pipe` },
  duplex: { module: 'stream', path: ['Duplex', 'prototype'], harmless: ofWritable },
  'stream.promises': { module: 'stream/promises', harmless: 'finished pipeline' },
  'stream/consumers': { module: 'stream/consumers', harmless: 'arrayBuffer blob buffer bytes json text' },
  'stream/web': {
    module: 'stream/web',
    modelled: 'CompressionStream DecompressionStream',
    harmless: `ByteLengthQueuingStrategy CountQueuingStrategy ReadableByteStreamController ReadableStream ReadableStreamBYOBReader
      ReadableStreamBYOBRequest ReadableStreamDefaultController ReadableStreamDefaultReader ReadableStreamTee TextDecoderStream
      TextEncoderStream TransformStream TransformStreamDefaultController WritableStream WritableStreamDefaultController
      WritableStreamDefaultWriter`,
  },
  test: { module: 'test', modelled: `describe it suite test ${testOptions} ${testHooks}`, harmless: 'getTestContext', unknown: 'run' },
  suite: { module: 'test', path: ['suite'], modelled: testOptions },
  mock: {
    module: 'test',
    path: ['mock', '__proto__'],
    harmless: 'fn getter method property reset restoreAll setter',
    unknown: 'module',
  },
  os: {
    module: 'os',
    modelled: 'uptime',
    harmless: `arch availableParallelism endianness getPriority homedir hostname machine networkInterfaces platform release setPriority tmpdir
      totalmem type userInfo version`,
    unknown: 'cpus freemem loadavg',
  },
  process: {
    module: 'process',
    modelled: 'abort chdir cpuUsage dlopen exit hrtime loadEnvFile nextTick openStdin reallyExit resourceUsage threadCpuUsage uptime',
    harmless: `addUncaughtExceptionCaptureCallback assert binding constrainedMemory cwd emitWarning getBuiltinModule getegid geteuid getgid
      getgroups getuid hasUncaughtExceptionCaptureCallback ref setSourceMapsEnabled setUncaughtExceptionCaptureCallback umask unref`,
    unknown: 'availableMemory execve getActiveResourcesInfo initgroups kill memoryUsage setegid seteuid setgid setgroups setuid',
  },
  'process.memoryUsage': { module: 'process', path: ['memoryUsage'], unknown: 'rss' },
  'process.report': { module: 'process', path: ['report'], unknown: 'getReport writeReport' },
  crypto: {
    module: 'crypto',
    modelled: 'getRandomValues prng pseudoRandomBytes randomBytes randomFill randomFillSync randomInt randomUUID rng',
    harmless: `argon2 argon2Sync Certificate Cipheriv createCipheriv createDecipheriv createHash createHmac createMac createPublicKey
      createSecretKey createVerify decapsulate Decipheriv diffieHellman getCipherInfo getCiphers getCurves getFips getHashes getMacs hash Hash
      hkdf hkdfSync Hmac KeyObject pbkdf2 pbkdf2Sync privateDecrypt publicDecrypt scrypt scryptSync timingSafeEqual verify Verify
      X509Certificate`,
    unknown: `checkPrime checkPrimeSync createDiffieHellman createDiffieHellmanGroup createECDH createPrivateKey createSign DiffieHellman
      DiffieHellmanGroup ECDH encapsulate generateKey generateKeyPair generateKeyPairSync generateKeySync generatePrime generatePrimeSync
      getDiffieHellman parsePKCS12 privateEncrypt publicEncrypt randomUUIDv7 secureHeapUsed setEngine setFips sign Sign`,
  },
  'crypto.subtle': {
    module: 'crypto',
    path: ['subtle', '__proto__'],
    harmless: 'decapsulateBits decapsulateKey decrypt deriveBits deriveKey digest exportKey getPublicKey importKey unwrapKey verify',
    unknown: 'encapsulateBits encapsulateKey encrypt generateKey sign wrapKey',
  },
  perf_hooks: {
    module: 'perf_hooks',
    modelled: 'createHistogram eventLoopUtilization monitorEventLoopDelay timerify',
    harmless: `importHistogram Performance PerformanceEntry PerformanceMark PerformanceMeasure PerformanceObserver
      PerformanceObserverEntryList PerformanceResourceTiming`,
    unknown: 'createSlidingWindowHistogram',
  },
  util: {
    module: 'util',
    harmless: `aborted callbackify convertProcessSignalToExitCode debug debuglog deprecate diff format formatWithOptions getCallSites
      getSystemErrorMap getSystemErrorMessage getSystemErrorName inherits inspect isArray isDeepStrictEqual isPartialDeepStrictEqual
      markPromiseAsHandled MIMEParams MIMEType parseArgs parseEnv promisify setTraceSigInt stripVTControlCharacters styleText TextDecoder
      TextEncoder toUSVString transferableAbortController transferableAbortSignal`,
    unknown: 'debounce throttle',
  },
  child_process: { module: 'child_process', modelled: 'ChildProcess exec execFile execFileSync execSync fork spawn spawnSync' },
  net: {
    module: 'net',
    modelled: 'connect createConnection createServer Server Socket Stream',
    harmless: `BlockList getDefaultAutoSelectFamily getDefaultAutoSelectFamilyAttemptTimeout isIP isIPv4 isIPv6 setDefaultAutoSelectFamily
      setDefaultAutoSelectFamilyAttemptTimeout SocketAddress`,
    unknown: 'BoundSocket',
  },
  vm: {
    module: 'vm',
    harmless: 'compileFunction createContext createScript isContext runInContext runInNewContext runInThisContext Script',
    unknown: 'measureMemory',
  },
  v8: {
    module: 'v8',
    harmless: 'cachedDataVersionTag DefaultDeserializer DefaultSerializer deserialize Deserializer serialize Serializer',
    unknown: `GCProfiler getCppHeapStatistics getHeapCodeStatistics getHeapSnapshot getHeapSpaceStatistics getHeapStatistics
      isStringOneByteRepresentation queryObjects setFlagsFromString setHeapProfileNearHeapLimit setHeapSnapshotNearHeapLimit startCpuProfile
      startHeapProfile stopCoverage takeCoverage writeHeapSnapshot`,
  },
};

/** The methods of the classes that no module exports. */
export const hiddenOwners: Readonly<Record<'filehandle' | 'timeout' | 't' | 'weakRef' | 'finalizationRegistry', FunctionClasses>> = {
  filehandle: {
    modelled: `appendFile chmod chown createReadStream createWriteStream datasync read readableWebStream readFile readLines readv stat sync
      truncate utimes write writeFile writev`,
    harmless: 'getAsyncId',
  },
  timeout: { modelled: 'close hasRef ref refresh unref' },
  t: { modelled: `plan test waitFor ${testHooks}`, harmless: 'diagnostic log runOnly skip todo' },
  weakRef: { unknown: 'deref' },
  finalizationRegistry: { harmless: 'unregister', unknown: 'register' },
};

/** Returns the names of the owner's public functions that `listed` lacks. Only a getter of a class is read, because others have effects. */
export function listFunctionsExcept(owner: object, listed: readonly (string | undefined)[]): readonly string[] {
  const names = new Set(['constructor', ...listed.join(' ').split(/\s+/)]);
  const isFunction = (name: string): boolean => {
    const { value, get } = Object.getOwnPropertyDescriptor(owner, name)!;
    const isLazyClass = get !== undefined && /^[A-Z][a-z]/.test(name);
    return typeof (isLazyClass ? Reflect.get(owner, name) : value) === 'function';
  };
  return Object.getOwnPropertyNames(owner).filter((name) => !names.has(name) && !name.startsWith('_') && isFunction(name));
}
