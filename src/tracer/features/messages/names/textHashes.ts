// A set of texts that keeps only their hashes, outside of the program's heap.

/** At most half of the slots are used, and a slot has 8 bytes: a million texts in 16 MiB. Further texts are not added. */
const maxSlots = 1 << 21;

// Captured at startup, because the program may replace them.
const { imul } = Math;
const Slots = Int32Array;

/** A hash has 63 bits, so even a full set takes fewer than one in 10¹² other texts for a member. */
export class TextHashes {
  /** Two numbers for each slot. The second is 0 if the slot is free. */
  #slots: Int32Array;
  #size = 0;
  #low = 0;
  #high = 0;

  /** `slots`: those of another set, which can then only be searched. */
  constructor(slots: Int32Array = new Slots(16)) {
    this.#slots = slots;
  }

  get slots(): Int32Array {
    return this.#slots;
  }

  get isFull(): boolean {
    return this.#size * 2 >= maxSlots;
  }

  /** Adds a part of `text`. Equal texts with different tags are different members. */
  add(tag: number, text: string, start: number, end: number): void {
    this.#hash(tag, text, start, end);
    if (!this.isFull) this.#insert(this.#low, this.#high);
    if (this.#size * 4 > this.#slots.length) this.#grow();
  }

  has(tag: number, text: string, start: number, end: number): boolean {
    this.#hash(tag, text, start, end);
    return this.#slots[this.#find(this.#low, this.#high) + 1] !== 0;
  }

  #hash(tag: number, text: string, start: number, end: number): void {
    let low = imul(tag + 1, 0x27d4eb2f);
    let high = imul(tag + 1, 0x165667b1);
    for (let at = start; at < end; at++) {
      const unit = text.charCodeAt(at);
      low = imul(low ^ (low >>> 15) ^ unit, 0x9e3779b1);
      high = imul(high ^ (high >>> 13) ^ unit, 0x85ebca6b);
    }
    this.#low = low ^ (low >>> 16);
    this.#high = high | 1;
  }

  /** The slot of this hash, or the free one where it belongs. */
  #find(low: number, high: number): number {
    const slots = this.#slots;
    const mask = slots.length - 2;
    let at = low & mask;
    while (slots[at + 1] !== 0 && (slots[at] !== low || slots[at + 1] !== high)) at = (at + 2) & mask;
    return at;
  }

  #insert(low: number, high: number): void {
    const at = this.#find(low, high);
    if (this.#slots[at + 1] === 0) this.#size++;
    this.#slots[at] = low;
    this.#slots[at + 1] = high;
  }

  #grow(): void {
    const old = this.#slots;
    this.#slots = new Slots(old.length * 2);
    this.#size = 0;
    for (let at = 0; at < old.length; at += 2) if (old[at + 1] !== 0) this.#insert(old[at]!, old[at + 1]!);
  }
}
