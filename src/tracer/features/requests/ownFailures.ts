// Records the line at which the user's code sends a status of 500 or above itself, instead of leaving that to its framework.

import { dataProperty } from '../../base/properties.ts';
import { Share } from '../../resources/stackBudget.ts';
import type { Feature } from '../../sources/feature.ts';
import { Connection } from './connection.ts';

const minServerError = 500;

export const ownFailures: Feature = {
  name: 'failed responses',
  level: 'watch',
  start({ recorder, stacks }) {
    const share = new Share();
    const record = (response: object): void => {
      const request = Connection.requestOf(response);
      if (request === undefined || !stacks.take(share)) return;
      const { frame, through = [] } = stacks.places?.callerAndCallees() ?? {};
      // A framework also responds within a call of `next` or of its router, which are no methods of the response.
      const called = through.at(-1)?.name.split('.').at(-1) ?? 'end';
      if (frame === undefined || !(called in response)) return;
      recorder.observe('failureSent', stacks.siteOf(frame), { requestNs: request.startNs, isArrivalExact: request.activity === undefined });
    };
    return {
      responding(response, method) {
        if (method === 'end' && Number(dataProperty(response, 'statusCode')) >= minServerError) record(response);
      },
      streamResponding({ response, handedOut }) {
        if (response.statusCode >= minServerError && recorder.hasFullDetail) record(handedOut);
      },
    };
  },
};
