// Lists the private parts of Node.js that the tracer and the scheduler rely on.
//
// A member is a path from its owner, such as `FileHandle.prototype.close()`:
//
//     name      a property that must exist          [name]    a symbol, by its description
//     name()    a function                          a|b       one of the two, depending on the version of Node.js
//     name?     may be missing, because only some versions or some states of the object have it
//
// Not checked: the binding `natives`, whose source of Node.js decides only about one blank line of a fatal error.
// Nor is the list `seen` of `util.inspect`, through which errors/returnedPromises.ts reads a promise. Without it, that error is unknown.
// The check of a shape can't see that a function takes other arguments. Only the tests of behavior on each version find that.

const streamMethods = 'writeBuffer() writev() writeUtf8String() writeLatin1String() writeAsciiString() writeUcs2String() shutdown()';
const fileJobs = 'ReadFileJob?.prototype.run() WriteFileJob?.prototype.run() CpDirJob?.prototype.run()';
const removals = 'rmSync? unlink rmdir';
const timeoutFields = '_idleStart _idleTimeout _idleNext _idlePrev _onTimeout _repeat _destroyed';
const inPrototype = (type: string, members: string): string => members.replaceAll(/\S+/g, `${type}.prototype.$&`);

/** By owner: the part of the tracer that needs it, and its members. `sources/shapes.ts` checks the first real object of each. */
export const tracerParts = {
  process: ['the end of the process', '_fatalException() _getActiveHandles() _exiting _events _eval? moduleLoadList'],
  Module: ['the loading of modules', '_cache _extensions _findPath() prototype._compile()'],
  console: ['the console', '[kWriteToConsole]()'],
  'binding fs': [
    'the file system',
    `open() openFileHandle() close() readFileUtf8() writeFileUtf8() copyFile() rename() fstat() statValues writeBuffer() writeBuffers()
    writeString() FileHandle.prototype.close() ${fileJobs}` as string,
  ],
  'binding process_wrap': ['child processes', 'Process.prototype.spawn() Process.prototype.getAsyncId()'],
  'binding spawn_sync': ['synchronous child processes', 'spawn()'],
  Timeout: ['timers', `${timeoutFields} [asyncId] [refed]` as string],
  AsyncHook: ['the async hooks of the program', '[init] [before] [after] [kNoPromiseHook]?'],
  AsyncLocalStorage: ['async contexts', 'prototype._enable?'],
  PerformanceObserver: ['garbage collections', 'prototype.[kMaybeBuffer]()'],
  EventEmitter: ['listeners', '_events _eventsCount'],
  EventTarget: ['the listeners of event targets', '[kEvents]'],
  MessagePort: ['ports', 'prototype.[nodejs.internal.kHybridDispatch]()'],
  BroadcastChannel: ['broadcast channels', '[kHandle]'],
  Worker: ['workers', '[kHandle].stopThread() [kHandle].onexit() [kPort] [kPublicPort]'],
  ChildProcess: ['the states of child processes', '_handle.[owner_symbol] _handle.onexit() _closesGot _closesNeeded [kChannelHandle]?'],
  Readable: ['readable streams', '_read() _readableState.buffer _readableState.length _readableState.highWaterMark _readableState.errored'],
  Writable: [
    'writable streams',
    '_write() _writableState.length _writableState.ended _writableState.finished _writableState.[kBufferedValue]?',
  ],
  Transform: ['transform streams', '[kCallback]'],
  ReadableStream: [
    'web streams',
    '[kState].state [kState].reader [kState].disturbed [kState].controller.[kState].queue [kState].controller.[kState].highWaterMark',
  ],
  'Test of node:test': ['the tests of Node', 'computeInheritedHooks() getReportDetails() fail()'],
  Socket: [
    'sockets',
    '_writeGeneric() _destroy() _handle _parent _host _pendingData [kHandle] [kBufferCb] _peername? _httpMessage? _type?',
  ],
  'TCP handle': ['the bytes of sockets', `${streamMethods} connect() close() reset() open() getAsyncId()` as string],
  Server: ['servers', '_handle _connectionKey? _pipeName?'],
  'UDP handle': ['UDP sockets', 'bind() bind6() send() send6() recvStart()'],
  'dgram.Socket': ['queued datagrams', '[state symbol].bindState'],
  ServerResponse: ['HTTP servers', '_header _headerSent'],
  ClientRequest: ['HTTP clients', '_header _headerSent [kOutHeaders]'],
  // No socket leads to its pool, so the symbols [queued] and [connections] of a pool are not checked.
  'socket of fetch': ['the queues of fetch', '[client].[queue] [client].[pending index] [client].[running index] [parser]?'],
  'HTTP/2 session handle': ['HTTP2 sessions', 'consume()'],
  'HTTP/2 stream handle': ['HTTP2 streams', 'destroy() trailers()'],
  // Only the compatibility API sets [response], whose symbol [stream] leads back.
  Http2Stream: ['HTTP2 messages', '[kHandle] session.[socket] session.[server]? [response]? [sent-trailers]?'],
} as const;

/** The results of `internalBinding` that the scheduler uses. Each is checked when it is first asked for. */
export const schedulerBindings = {
  async_wrap: 'async_hook_fields async_id_fields constants.kStackLength constants.kTriggerAsyncId setCallbackTrampoline()',
  cares_wrap: `getaddrinfo() getnameinfo() ${inPrototype('ChannelWrap', 'queryA() queryAaaa() getServers()')}` as string,
  crypto: 'RandomBytesJob() randomFillSync?() startLoadingCertificatesOffThread?()',
  errors: 'setPrepareStackTraceCallback()',
  fs: `open() openFileHandle() close() read() access() stat() lstat() fstat() readdir() readlink() realpath() readFileUtf8() writeFileUtf8()
    writeBuffer() writeBuffers() writeString() ftruncate() copyFile() fsync() fdatasync() chmod() chown() utimes() fchmod() fchown()
    futimes() lchown() lutimes() mkdir() mkdtemp() mkstemp?() symlink() link() rename() cpSyncOverrideFile?()
    cpSyncCopyDir?() kUsePromises FileHandle.prototype.close() StatWatcher.prototype.start() ${removals} ${fileJobs}` as string,
  fs_dir: 'DirHandle.prototype.read()',
  fs_event_wrap: 'FSEvent.prototype.start()',
  http2: inPrototype('Http2Session', 'consume() request()') as string,
  http_parser: `HTTPParser.kOnMessageBegin ${inPrototype('HTTPParser', 'initialize() consume()')}
    ${inPrototype('ConnectionsList', 'active() expired()')}` as string,
  js_stream: inPrototype('JSStream', 'readBuffer() emitEOF() finishWrite() finishShutdown()') as string,
  pipe_wrap: `constants.SOCKET PipeConnectWrap() ${inPrototype('Pipe', 'bind() listen() connect() open() setBlocking()')}` as string,
  process_wrap: 'Process.prototype.spawn()',
  spawn_sync: 'spawn()',
  sqlite: 'Database.prototype.open()|DatabaseSync.prototype.open() backup()',
  stream_wrap: 'WriteWrap() streamBaseState kReadBytesOrError kArrayBufferOffset kBytesWritten kLastWriteWasAsync kLastWriteErr?',
  symbols: 'handle_onclose owner_symbol',
  tcp_wrap: `constants.SOCKET ${inPrototype('TCP', streamMethods)}
    ${inPrototype('TCP', 'bind() bind6() listen() connect() connect6() open() reset() close() getsockname() getpeername()')}
    ${inPrototype('TCP', 'readStart() readStop() useUserBuffer() setKeepAlive()')}` as string,
  timers: 'immediateInfo timeoutInfo getLibuvNow() scheduleTimer() toggleTimerRef() toggleImmediateRef() setupTimers()',
  tls_wrap: 'wrap()',
  udp_wrap: inPrototype(
    'UDP',
    'bind() bind6() connect() connect6() send() send6() recvStart() recvStop() getsockname() getpeername() close()',
  ) as string,
  util: 'getPromiseDetails() privateSymbols.entry_point_promise_private_symbol',
  uv: 'UV_EOF UV_EACCES UV_ECONNREFUSED UV_EAI_NONAME',
} as const;

/** As {@link schedulerBindings}, for the modules that `require` does not give to programs. */
export const schedulerModules = {
  'internal/async_context_frame': 'current() exchange()',
  'internal/async_hooks': 'emitBefore() emitAfter() defaultTriggerAsyncIdScope() symbols.destroy_symbol',
  'internal/child_process': 'kChannelHandle',
  'internal/dgram': 'kStateSymbol',
  'internal/errors': 'overrideStackTrace.set() prepareStackTraceCallback()',
  'internal/fs/promises': 'FileHandle.prototype',
  'internal/histogram': 'RecordableHistogram.prototype.recordDelta()',
  'internal/http': 'utcDate() utcDateHeader?()',
  'internal/modules/esm/hooks': 'AsyncLoaderHookWorker.prototype.makeAsyncRequest()|HooksProxy.prototype.makeAsyncRequest()',
  'internal/modules/esm/loader': 'getOrInitializeCascadedLoader()',
  'internal/modules/esm/translators': 'translators.get()',
  'internal/modules/helpers': 'loadBuiltinModule()',
  'internal/modules/typescript': 'stripTypeScriptModuleTypes()',
  'internal/options': 'getOptionValue()',
  'internal/process/task_queues': 'setupTaskQueue()',
  'internal/test_runner/test': 'Test.prototype.getRunArgs()',
  'internal/timers': `timerListQueue.peek() immediateQueue.head immediateInfoFields.kCount immediateInfoFields.kRefCount
    immediateInfoFields.kHasOutstanding insert() getTimerCallbacks() Timeout.prototype`,
} as const;

/** The private members of public objects that the scheduler uses. It finds its loaders in the closure of `process._linkedBinding`. */
export const schedulerObjects = {
  process: '_linkedBinding() _kill() _fatalException() moduleLoadList',
  Module: '_cache _pathCache prototype._compile()',
  BuiltinModule: 'id exports compileForPublicLoader()',
  ModuleLoader: 'loadCache.size',
  Socket: 'prototype._writeGeneric()',
  Timeout: timeoutFields as string,
  Worker: '[kHandle].stopThread() [kHandle].messagePort',
} as const;
