// Connects the search box to the filter of the timeline, in both directions.

import { SearchBox } from '../panels/search/searchBox.ts';
import type { RowControl } from '../state/rowControl.ts';
import type { TimelineArea } from './lanes/timelineArea.ts';
import type { ViewContext } from './viewContext.ts';

export function connectSearch(
  { source, store, rowControl, links, announcer, onError }: ViewContext,
  { lanes, tiles }: Pick<TimelineArea, 'lanes' | 'tiles'>,
): SearchBox {
  const change = (options: Parameters<RowControl['setFilter']>[0]): Promise<void> =>
    rowControl.setFilter(options, (list) => tiles.prepare(lanes.viewport(list)));
  const box = new SearchBox({
    search: (query, limit) => source.search(query, limit),
    filter: (filter) => change({ filter }),
    toggleRows: () => void change({ hideUnmatched: !store.get().rowOptions.hideUnmatched }).catch(onError),
    select: links.select,
    announce: announcer.announce,
    leave: () => lanes.timeline.focus(),
    onError,
  });
  store.subscribe(({ rowOptions }, before) => {
    if (rowOptions !== before.rowOptions) box.show(rowOptions);
  });
  return box;
}
