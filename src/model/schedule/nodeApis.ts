// Classifies the built-in modules and globals of Node.js by what a search knows about them.
//
// - `understood`: it starts asynchronous work or acts outside the thread, and the scheduler and the guard cover that.
// - `harmless`: it only computes, or builds on understood APIs.
// - `unknown`: it can act where the scheduler or the guard can't see it. A search needs consent for it, and can't try all orders.

type ApiClass = 'understood' | 'harmless' | 'unknown';

const modules: Readonly<Record<ApiClass, string>> = {
  understood: `child_process cluster crypto dgram dns dns/promises fs fs/promises http http2 https net perf_hooks process sqlite test timers
    timers/promises tls tty worker_threads zlib`,
  harmless: `_http_agent _http_client _http_common _http_incoming _http_outgoing _http_server _stream_duplex _stream_passthrough
    _stream_readable _stream_transform _stream_wrap _stream_writable _tls_common _tls_wrap assert assert/strict async_hooks buffer console
    constants diagnostics_channel domain events inspector inspector/promises module os path path/posix path/win32 punycode querystring
    readline readline/promises repl sea stream stream/consumers stream/promises stream/web string_decoder sys test/reporters url util
    util/types v8 vm`,
  unknown: 'bench bench/reporters dtls ffi quic stream/iter trace_events vfs wasi zlib/iter',
};

const globals: Readonly<Record<ApiClass, string>> = {
  understood: `AbortSignal Atomics BroadcastChannel CompressionStream Crypto Date DecompressionStream EventSource Intl Math MessageChannel
    MessagePort Navigator Performance PerformanceObserver Promise SharedArrayBuffer Storage SubtleCrypto Temporal WebSocket clearImmediate
    clearInterval clearTimeout crypto fetch localStorage navigator performance process queueMicrotask setImmediate setInterval setTimeout`,
  harmless: `AbortController AggregateError Array ArrayBuffer AsyncDisposableStack BigInt BigInt64Array BigUint64Array Blob Boolean Buffer
    ByteLengthQueuingStrategy CloseEvent CountQueuingStrategy CryptoKey CustomEvent DOMException DataView DisposableStack Error ErrorEvent
    EvalError Event EventTarget File FinalizationRegistry Float16Array Float32Array Float64Array FormData Function Headers Infinity
    Int16Array Int32Array Int8Array Iterator JSON Map MessageEvent NaN Number Object PerformanceEntry PerformanceMark PerformanceMeasure
    PerformanceObserverEntryList PerformanceResourceTiming Proxy QuotaExceededError RangeError ReadableByteStreamController ReadableStream
    ReadableStreamBYOBReader ReadableStreamBYOBRequest ReadableStreamDefaultController ReadableStreamDefaultReader ReferenceError Reflect
    RegExp Request Response Set String SuppressedError Symbol SyntaxError TextDecoder TextDecoderStream TextEncoder TextEncoderStream
    TransformStream TransformStreamDefaultController TypeError URIError URL URLPattern URLSearchParams Uint16Array Uint32Array Uint8Array
    Uint8ClampedArray WeakMap WeakRef WeakSet WebAssembly WritableStream WritableStreamDefaultController WritableStreamDefaultWriter atob
    btoa console decodeURI decodeURIComponent encodeURI encodeURIComponent escape eval global globalThis isFinite isNaN parseFloat parseInt
    sessionStorage structuredClone undefined unescape`,
  unknown: 'Worker',
};

/** They are all classes. A global that is not classified may be the program's own, so only a test can find a new one of Node.js. */
export const unknownGlobals: readonly string[] = namesIn(globals.unknown);

const knownModules: ReadonlySet<string> = new Set(namesIn(`${modules.understood} ${modules.harmless}`));

/** True also for a module that is newer than this list. `name` has no prefix `node:`. */
export function isUnknownModule(name: string): boolean {
  return !knownModules.has(name);
}

/** @public test/e2e/safety/nodeApis.test.ts compares it with the newest Node.js. */
export function listClassified(kind: 'modules' | 'globals'): readonly string[] {
  return Object.values(kind === 'modules' ? modules : globals).flatMap(namesIn);
}

function namesIn(list: string): readonly string[] {
  return list.split(/\s+/);
}
