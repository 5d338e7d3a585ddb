import { loadItem } from './items.ts';

export async function render(url: string, response: { end(body: string): void }): Promise<void> {
  response.end(JSON.stringify(await loadItem(url.split(/[/?]/)[1])));
}
