// Loads the built extension with fresh state. Its workers run in this thread, because starting one costs more than a test.

import childProcess from 'node:child_process';
import { EventEmitter } from 'node:events';
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { basename, dirname, join } from 'node:path';
import { PassThrough } from 'node:stream';
import { compileFunction } from 'node:vm';
import { root } from './workspace.ts';

const initialPath = process.env.PATH;
const compiled = new Map();
const parameters = ['module', 'exports', 'require', '__dirname', '__filename', 'setTimeout', 'setInterval'];

/** Runs a bundle, which gets `modules` instead of those of Node.js, and `timers` instead of the global ones. */
function load(filename: string, modules, timers) {
  if (!compiled.has(filename)) compiled.set(filename, compileFunction(readFileSync(filename, 'utf8'), parameters, { filename }));
  const require = (name: string) =>
    name.startsWith('./') ? load(join(dirname(filename), name), modules, timers) : (modules[name] ?? createRequire(filename)(name));
  const module = { exports: {} };
  compiled.get(filename)(module, module.exports, require, dirname(filename), filename, timers.setTimeout, timers.setInterval);
  return module.exports;
}

/** Timers that end with their window or worker. */
function createTimers() {
  const started = new Map();
  let isStopped = false;
  const track = (start) => (work, delayMs) => {
    const timer = start(() => isStopped || work(), delayMs).unref();
    started.set(timer, { work, delayMs });
    return timer;
  };
  return {
    setTimeout: track(setTimeout),
    setInterval: track(setInterval),
    /** Fires the timers of this length now. */
    elapse(ms: number) {
      for (const [timer, { work, delayMs }] of [...started]) if (delayMs === ms && started.delete(timer)) work(clearTimeout(timer));
    },
    stop() {
      isStopped = true;
      for (const timer of started.keys()) clearTimeout(timer);
    },
  };
}

function workersIn(running: Set<unknown>, scripts: string[]) {
  return class Worker extends EventEmitter {
    readonly #port = new EventEmitter();
    readonly #timers = createTimers();

    constructor(script: string, { workerData }) {
      super();
      running.add(this);
      scripts.push(basename(script));
      const parentPort = Object.assign(this.#port, { postMessage: (message) => this.#deliver(this, message) });
      setImmediate(() => {
        try {
          load(script, { 'node:worker_threads': { parentPort, workerData } }, this.#timers);
        } catch (error) {
          this.emit('error', error);
        }
      });
    }
    postMessage(message) {
      this.#deliver(this.#port, message);
    }
    async terminate(code = 1) {
      this.#timers.stop();
      if (running.delete(this)) setImmediate(() => this.emit('exit', code));
    }
    #deliver(target: EventEmitter, message) {
      const copy = structuredClone(message);
      setImmediate(() => running.has(this) && target.emit('message', copy));
    }
  };
}

/** A process that a test plays. `end` prints a last value as JSON. */
function createPlayedProcess(args: string[], { cwd, env }) {
  const stdio = Array.from({ length: 4 }, () => new PassThrough());
  const [stdin, stdout, stderr, lifeline] = stdio;
  const child = Object.assign(new EventEmitter(), { args: args.slice(1), cwd, env, stdio, stdin, stdout, stderr, lifeline });
  child.end = (report?: object, code = 0) => {
    stdout.end(report === undefined ? '' : `${JSON.stringify(report)}\n`);
    stderr.end();
    setImmediate(() => child.emit('close', code, null));
  };
  return child;
}

/** Unless `isLive`, `explore` and `replay` start no process but add one to `played`. `versionOf` can answer for each Node.js executable. */
export function loadExtension(vscode: object, { isLive, versionOf }) {
  const [timers, workers, played] = [createTimers(), new Set(), []];
  /** Of all workers so far. */
  const workerScripts = [];
  const spawn = (file, args, options) =>
    isLive || !['explore', 'replay'].includes(args[1])
      ? childProcess.spawn(file, args, options)
      : played[played.push(createPlayedProcess(args, options)) - 1];
  const execFile = (file, args, options, done) => {
    if (args[0] !== '--version') return childProcess.execFile(file, args, options, done);
    if (versionOf !== undefined) return done(null, versionOf(file));
    // The runner of the tests has put this version on the PATH. Asking for it would start a process for most windows.
    if (!isLive && file === 'node' && process.env.PATH === initialPath) return setImmediate(done, null, process.version);
    return childProcess.execFile(file, args, options, done);
  };
  const modules = {
    vscode,
    'node:worker_threads': { Worker: workersIn(workers, workerScripts) },
    'node:child_process': { ...childProcess, spawn, execFile },
  };
  const { activate } = load(join(root, 'dist/extension.cjs'), modules, timers);
  function unload() {
    timers.stop();
    for (const worker of workers) void worker.terminate();
  }
  return { activate, unload, workers, workerScripts, played, elapse: timers.elapse };
}
