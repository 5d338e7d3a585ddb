// Stores the id of a promise in a private field of the promise, invisible to the program.

/** A subclass adds its private fields to the object that this constructor returns: the fastest way to attach an id to a promise. */
export class ReturnsItsArgument {
  constructor(object: object) {
    // biome-ignore lint/correctness/noConstructorReturn: returning the argument is the purpose of this class
    return object;
  }
}

export class PromiseStamp extends ReturnsItsArgument {
  /** The reader of heap snapshots finds the field by this name. */
  readonly #promiseId: number;

  constructor(promise: object, id: number) {
    super(promise);
    this.#promiseId = id;
  }

  /** @returns the id; 0 if the object has none */
  static of(object: object): number {
    return #promiseId in object ? (object as PromiseStamp).#promiseId : 0;
  }
}
