import { loadItem } from '../../../src/items.ts';

export async function GET(request, { params }) {
  return Response.json(await loadItem((await params).name));
}
