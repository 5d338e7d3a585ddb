// The budget of `--variables`. It counts records and not time, so that a replay keeps the same values.
//
// Each function and each loop has an account, from which it pays for a recorded call or pass. The cost rises once the thread has more
// values than it may, but later for a sharer, which is a function that uses a shared place (see sharing.ts). Something new, such as a
// line that runs for the first time, starts a burst: a stretch of values at the usual cost, in which the requests in progress are whole.
// A call of a package's async function is free until its cost rises, which is as late as for a sharer.

/** An account starts with this credit, and never has more. */
const maxCredit = 1000;
/** What it earns for each other record of the thread. So the values grow with the rest of the trace, and each request gets some. */
const earnedPerRecord = 4;
/** A call or a pass costs 1 until the thread has this many values, and `usualCost` from then on. */
export const cheapValues = 200_000;
const usualCost = 20;
/** The values that a thread may have at the usual cost: so many, and some for each other record. */
const allowedValues = 400_000;
const allowedPerRecord = 1;
/** Once async calls have had to pay. Most other records are then their own, and must not pay for them. */
const allowedPerLateRecord = 0.1;
/** Beyond that, the cost doubles with each such number of values. The hottest code then loses its records first. */
const valuesPerDoubling = 15_000;
const maxCost = 200_000;
/** The cost of a sharer or an async call starts to rise only when other code has almost lost its records. */
const sharerMargin = 10 * valuesPerDoubling;
/** Sharers have so many values in any case, and async ones as many again, because other code can take all that is allowed. */
const sharerReserve = 300_000;
/** So many calls of each async function are free at a raised cost too, so that two rare calls that overlap are both recorded. */
const spareAsyncCalls = 50;
/** About 20 requests of a web framework. */
const valuesPerBurst = 25_000;
/** The values of all bursts: so many, and some for each other record. */
const burstReserve = 100_000;
const burstValuesPerRecord = 0.1;

export class ValueBudget {
  /** The records of the code that this budget is for. */
  records = 0;
  /** The values for which sharers have paid. */
  sharerValues = 0;
  asyncSharerValues = 0;
  bursts = 0;
  #burstValues = 0;
  #burstEnd = 0;
  /** The number of other records when an async call first had to pay. */
  #lateFrom = Infinity;

  /** @param others - the number of the thread's records that are not those of values */
  costOf(isSharer: boolean, isAsync: boolean, others: number): number {
    const excess = this.#excessFor(isSharer, isAsync, others);
    const isRaised = excess > 0 && this.records >= this.#burstEnd;
    if (!isRaised && isAsync) return 0;
    if (!isRaised) return this.records < cheapValues ? 1 : usualCost;
    if (isAsync && others < this.#lateFrom) this.#lateFrom = others;
    const cost = usualCost * 2 ** (excess / valuesPerDoubling);
    return cost > maxCost ? maxCost : cost | 0;
  }

  #excessFor(isSharer: boolean, isAsync: boolean, others: number): number {
    const ofThread = this.#excess(others) - (isSharer || isAsync ? sharerMargin : 0);
    if (!isSharer) return ofThread;
    const ofSharers = (isAsync ? this.asyncSharerValues : this.sharerValues) - sharerReserve;
    return ofSharers < ofThread ? ofSharers : ofThread;
  }

  #excess(others: number): number {
    const late = others > this.#lateFrom ? others - this.#lateFrom : 0;
    return this.records - allowedValues - allowedPerRecord * (others - late) - allowedPerLateRecord * late;
  }

  /** Prolongs a burst that is in progress. */
  startBurst(others: number): void {
    const values = this.records;
    if (this.#excess(others) <= 0 || this.#burstValues >= burstReserve + burstValuesPerRecord * others) return;
    const left = values < this.#burstEnd ? this.#burstEnd - values : 0;
    if (left === 0) this.bursts++;
    this.#burstValues += valuesPerBurst - left;
    this.#burstEnd = values + valuesPerBurst;
  }
}

export class Account {
  /** `Recorder.records` at its last refusal. Nothing changes until there is another record. */
  refusedAt = -1;
  /** By spot: `ValueRecorder.values` when it was last recorded as missed. */
  readonly missedAt: number[] = [0];
  /** The id of its last start. */
  lastId = 0;
  #forLoading: Account | undefined;
  #credit = maxCredit;
  #earnedAt = 0;
  #spareCalls = spareAsyncCalls;
  /** At its last payment: the number of bursts, plus 1 for a sharer, and what it has paid above the usual cost. */
  #discounts = 0;
  #surcharge = 0;

  /** Pays instead of this account while a package is being loaded. */
  get forLoading(): Account {
    this.#forLoading ??= new Account();
    return this.#forLoading;
  }

  /** For a process that runs the program again. */
  refill(): void {
    this.refusedAt = -1;
    this.missedAt.length = 1;
    this.missedAt[0] = 0;
    this.#forLoading = undefined;
    this.#credit = maxCredit;
    this.#spareCalls = spareAsyncCalls;
  }

  /** @returns whether the next call or pass is recorded */
  pay(budget: ValueBudget, isSharer: boolean, isAsync: boolean, others: number): boolean {
    // A debt from a raised cost would outlast a burst, or the rise of the function to a sharer. So the usual cost replaces that cost.
    const discounts = budget.bursts + (isSharer ? 1 : 0);
    const refund = discounts === this.#discounts ? 0 : this.#surcharge;
    const credit = this.#credit + refund + earnedPerRecord * (others - this.#earnedAt);
    if (credit <= 0) return isAsync && this.#takeSpareCall();
    const cost = budget.costOf(isSharer, isAsync, others);
    this.#discounts = discounts;
    this.#surcharge = cost > usualCost ? cost - usualCost : 0;
    this.#earnedAt = others;
    this.#credit = (credit > maxCredit ? maxCredit : credit) - cost;
    return true;
  }

  #takeSpareCall(): boolean {
    if (this.#spareCalls === 0) return false;
    this.#spareCalls--;
    return true;
  }
}
