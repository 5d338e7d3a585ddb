// The module that every server uses, and that the test edits while the server runs.
interface Item {
  name: string;
  version: string;
}

export async function loadItem(name: string): Promise<Item> {
  await new Promise((resolve) => setTimeout(resolve, 1));
  return { name, version: 'first' };
}
