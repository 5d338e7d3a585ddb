// The probes of `--variables`. See transform/values/ and the README of this folder.

import { enterSpot, exitSpot } from '../../../model/facts/spots.ts';
import { guarded } from '../../base/guard.ts';
import type { VariableFiles } from '../../loading/variableFiles.ts';
import type { Tracer } from '../../sources/feature.ts';
import { createMemoryProbes } from '../memory/memoryProbes.ts';
import { memoryLogOf } from '../memory/memorySharing.ts';
import type { Probes } from '../probes/probes.ts';
import { heapWatchOf } from '../profile/liveAllocations.ts';
import { fingerprintsOf } from '../secrets/fingerprintFile.ts';
import { evaluate, type Operand, peekExactly, unreadable } from '../sharedState/operands.ts';
import { Account } from './account.ts';
import { ForwardedValues } from './forwardedValues.ts';
import { ValueRecorder, type ValueSink } from './valueRecorder.ts';

const part = 'variables';

export function withValues(probes: Probes, tracer: Tracer): Probes {
  const { loading, recorder } = tracer;
  if (loading?.variables === undefined) return probes;
  if (!tracer.contract.tracksAccesses) recorder.observe('variablesRecorded', 0, {});
  return { ...probes, V: Object.freeze(createValueProbes(tracer, loading.variables)) };
}

/** An `id` of 0 says that the call or pass is over its budget. */
function createValueProbes(tracer: Tracer, files: VariableFiles): object {
  const { recorder, contract } = tracer;
  const memory = memoryLogOf(tracer);
  const watchHeap = heapWatchOf(tracer);
  const values = new ValueRecorder(recorder, files, memory, (number, spellings) => fingerprintsOf(tracer).addValue(number, spellings));
  const accounts: Account[] = [];
  files.onSites = (end) => {
    for (let at = accounts.length; at < end; at++) accounts[at] = new Account();
  };
  const refillAccounts = (): void => {
    for (const account of accounts) account.refill();
  };
  const sink: ValueSink = contract.tracksAccesses ? new ForwardedValues(files, refillAccounts) : values;
  const writeStep = sink.step.bind(sink);
  const writeValue = sink.value.bind(sink);
  const writeOperand = (site: number, spot: number, id: number, operand: Operand, scope: number): void => {
    const value = evaluate(operand, peekExactly);
    if (value !== unreadable) sink.value(site, spot, id, value, scope);
    else sink.unreadable(site, spot);
  };
  const writeMissed = (site: number, spot: number): void => {
    const { missedAt } = accounts[site]!;
    for (let at = missedAt.length; at < spot; at++) missedAt[at] = 0;
    sink.missed(site, spot);
    missedAt[spot] = values.values;
  };
  let starts = 0;
  let isWriting = false;
  /** A built-in that the program has replaced has probes too. They stay silent when it is the tracer that calls it. */
  const write = (action: (...args: never[]) => void, site: number, spot: number, a?: number, b?: unknown, c?: number): void => {
    if (isWriting || recorder.isBusy) return;
    isWriting = true;
    try {
      guarded(part, action as (...args: unknown[]) => void, site, spot, a, b, c);
    } finally {
      isWriting = false;
    }
  };
  const record = (site: number, spot: number, id: number, value: unknown, scope = 0): unknown => {
    write(writeValue, site, spot, id, value, scope);
    return value;
  };
  const miss = (site: number, spot: number): void => {
    if (accounts[site]!.missedAt[spot] !== values.values) write(writeMissed, site, spot);
  };
  const change = (site: number, spot: number, id: number, value: unknown, scope?: number): unknown => {
    if (id) record(site, spot, id, value, scope);
    else miss(site, spot);
    return value;
  };
  // A loop of promises never returns to the event loop. While packages are loaded, the heap grows by their code.
  const countStart = (): void => {
    if (++starts % 256 === 0 && !values.budgets.isLoading) watchHeap();
  };
  const start = (site: number, outer = 0): number => {
    const id = ++values.objects.lastId;
    accounts[site]!.lastId = id;
    countStart();
    write(writeStep, site, enterSpot, id, outer);
    return id;
  };
  const startPass = (site: number, spot: number, id: number): number => {
    const pass = ++values.objects.lastId;
    write(writeStep, site, spot, id, pass);
    return pass;
  };
  /** `payer`: the site of the function, or that of the loop. */
  const admits = (site: number, spot: number, payer: number, isAsync = false): boolean => {
    const account = accounts[payer]!;
    if (isWriting || recorder.isBusy) return false;
    const budget = values.budgetAt(site);
    const paying = budget === values.budgets.loading ? account.forLoading : account;
    if (paying.pay(budget, values.isSharer(site), isAsync, values.otherRecords)) return true;
    miss(site, spot);
    account.refusedAt = recorder.records;
    return false;
  };
  const tryCall = (site: number, outer: number): number => (admits(site, enterSpot, site) ? start(site, outer) : 0);
  const tryPass = (site: number, spot: number, id: number, loop: number): number =>
    admits(site, spot, loop) ? startPass(site, spot, id) : 0;
  const enter = (site: number, outer: number): number => (accounts[site]!.refusedAt === recorder.records ? 0 : tryCall(site, outer));
  return {
    /** A call starts. */
    e: enter,
    /** An async call starts. Those of the user are always recorded, because any two of them can be a race. */
    y(site: number, outer: number): number {
      if (!files.isOfPackage(site) || admits(site, enterSpot, site, true)) return start(site, outer);
      countStart();
      return 0;
    },
    /** Top-level code starts. It runs once, and is always recorded. */
    o(site: number): number {
      if (files.isOfPackage(site)) values.budgets.startLoading(values.objects.lastId + 1);
      return start(site);
    },
    /** The initial value of a field starts, and ends. */
    f: (site: number, outer: number): number => (accounts[site]!.lastId = enter(site, outer)),
    z(site: number, id: number, _self: unknown, value: unknown): unknown {
      if (id) write(writeStep, site, exitSpot, id, 0);
      return value;
    },
    t: (site: number): number => accounts[site]!.lastId,
    l: (site: number, spot: number, id: number, loop: number): number =>
      accounts[loop]!.refusedAt === recorder.records ? 0 : tryPass(site, spot, id, loop),
    s: (site: number, spot: number, id: number): void => write(writeStep, site, spot, id, 0),
    p: (site: number, spot: number, id: number, operand: Operand, scope = 0): void => write(writeOperand, site, spot, id, operand, scope),
    r: (site: number, spot: number, id: number, value: unknown, scope?: number): unknown =>
      id ? record(site, spot, id, value, scope) : value,
    /** As `r`, for a spot that changes something. */
    w: change,
    m: miss,
    N: (): object => recorder.counter,
    k: (_site: number, value: unknown): unknown => value,
    ...createMemoryProbes(memory, () => values.otherRecords),
  };
}
