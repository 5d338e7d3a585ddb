// One server of your cluster. Its flags: --id, --members, --first-start, --listen, --http, --folder

import { runServer } from '../src/runServer.ts';
import { Machine } from './machine.ts';

await runServer(new Machine());
