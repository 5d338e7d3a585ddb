// Growable tables of a tile's rectangles, returned in the order of hue, then row, so that the drawing color changes rarely.

import { IntegerColumn } from '../../model/columns/integerColumn.ts';
import type { SliceIndex, WaitIndex } from '../../model/trace/indexes.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { FloatColumn, orderByKey } from '../columns.ts';
import type { Bars, Tile } from '../geometry.ts';
import { hueCount } from '../hue.ts';
import { offsetIn, type TileWindow } from './tileWindow.ts';

class Rectangles {
  protected readonly from: FloatColumn = new FloatColumn();
  protected readonly to: FloatColumn = new FloatColumn();
  protected readonly row: IntegerColumn = new IntegerColumn();
  protected readonly hue: IntegerColumn = new IntegerColumn();
  readonly #window: TileWindow;

  constructor(window: TileWindow) {
    this.#window = window;
  }

  protected addRectangle(row: number, hue: number, from: Nanoseconds, to: Nanoseconds): void {
    this.from.push(offsetIn(this.#window, from));
    this.to.push(offsetIn(this.#window, to));
    this.row.push(row);
    this.hue.push(hue);
  }

  protected order(): Uint32Array {
    return orderByKey(this.hue, hueCount);
  }

  /** The columns that all rectangles share, in this order. */
  protected takeShared(order: Uint32Array): Bars {
    return { from: this.from.take(order), to: this.to.take(order), row: this.row.take(order), hue: this.hue.takeBytes(order) };
  }
}

export class SliceColumns extends Rectangles {
  readonly #slice = new IntegerColumn();

  add(row: number, hue: number, from: Nanoseconds, to: Nanoseconds, slice: SliceIndex): void {
    this.addRectangle(row, hue, from, to);
    this.#slice.push(slice);
  }

  take(): Tile['slices'] {
    const order = this.order();
    return { ...this.takeShared(order), slice: this.#slice.take(order) };
  }
}

export class StripColumns extends Rectangles {
  readonly #busy = new IntegerColumn();
  readonly #slice = new IntegerColumn();
  readonly #count = new IntegerColumn();

  /** @param part - fraction of the strip's time in which something ran, 0–1 */
  add(row: number, hue: number, from: Nanoseconds, to: Nanoseconds, part: number, slice: SliceIndex, count: number): void {
    this.addRectangle(row, hue, from, to);
    this.#busy.push(Math.max(1, Math.min(255, Math.round(part * 255))));
    this.#slice.push(slice);
    this.#count.push(count);
  }

  take(): Tile['strips'] {
    const order = this.order();
    return { ...this.takeShared(order), busy: this.#busy.takeBytes(order), slice: this.#slice.take(order), count: this.#count.take(order) };
  }
}

export class WaitColumns extends Rectangles {
  readonly #ready = new IntegerColumn();
  readonly #wait = new IntegerColumn();

  add(row: number, hue: number, from: Nanoseconds, to: Nanoseconds, ready: boolean, wait: WaitIndex): void {
    this.addRectangle(row, hue, from, to);
    this.#ready.push(ready ? 1 : 0);
    this.#wait.push(wait);
  }

  take(): Tile['waits'] {
    const order = this.order();
    return { ...this.takeShared(order), ready: this.#ready.takeBytes(order), wait: this.#wait.take(order) };
  }
}

export class CallColumns extends Rectangles {
  add(row: number, hue: number, from: Nanoseconds, to: Nanoseconds): void {
    this.addRectangle(row, hue, from, to);
  }

  take(): Tile['calls'] {
    return this.takeShared(this.order());
  }
}
