// Code under test. Compilers remove the interface, so that lines are right only if source maps are applied.

export interface Item {
  readonly name: string;
  readonly price: number;
}

export async function loadItem(name: string): Promise<Item> {
  await new Promise((resolve) => setTimeout(resolve, 1));
  if ((await Promise.resolve(name)) === 'missing') throw new Error('no such item');
  return { name, price: name === 'free' ? 0 : 3 };
}

export async function waitForStock(): Promise<void> {
  await new Promise(() => {});
}

/** For `--instances` and `--node-state`. */
class Basket {
  price = 0;

  add(price: number): void {
    this.price += price;
  }
}

new Basket().add(3);
