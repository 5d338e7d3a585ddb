import { loadItem } from '../../../src/items.ts';

export default defineEventHandler(async (event) => loadItem(getRouterParam(event, 'name')));
