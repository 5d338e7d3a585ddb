// The help texts of `export` and `import`, at most 80 columns wide.

import { exportFormats } from '../../interchange/exportFormats.ts';
import { explainTrace } from '../help.ts';

export const exportHelp: string = `Usage: trace-concurrency export [TRACE] [--format FORMAT] -o FILE

Converts a trace to another format. Without --format, the extension of FILE
chooses it, in the order of the list below:
${exportFormats.map(({ extension }) => `.${extension}`).join(' ')}

${explainTrace}

${exportFormats.map(({ name, description }) => `  --format ${name.length > 8 ? `${name}\n${' '.repeat(19)}` : name.padEnd(8)} ${description}`).join('\n')}
  -o, --out FILE    The file to write; "-" for stdout
  --overwrite       Replace that file even if it is not an earlier export
  --otlp URL        With --format otlp and instead of -o: send the spans to this
                    receiver of OTLP/HTTP, with the headers in
                    OTEL_EXPORTER_OTLP_HEADERS. The exit code is 1 unless it
                    accepts them all
  --from 90s        Export only the part of the run after its first 90 seconds
  --to 2m           Export only the part before this time
  --invariants FILE With svg and mermaid: mark where these are violated
  --with-output     With svg and mermaid: show what each node has printed
  --with-clocks     With svg: write the vector clock below each event
  --variables       Disclose the values that "run --variables" has recorded: all
                    in html and ndjson, the inputs of calls in otlp and chrome

If a run is very long, an HTML file has its end, and other formats need a time
range.
`;

export const importHelp: string = String.raw`Usage: trace-concurrency import FILE -o FILE.ctrace

Converts the trace or log of another tool, so that the timeline and the Messages
view can show it. The file may be packed with gzip.

  -o, --out FILE    The trace to write
  --format shiviz   A log with vector clocks, such as that of GoVector or TLC
  --format otlp     OpenTelemetry spans as JSON, JSON Lines or protobuf
  --format jaeger   The JSON that the UI of Jaeger downloads
  --format zipkin   Spans of Zipkin as JSON, version 2
  --format chrome   The Trace Event Format of Chrome
                    Default: detected from the content
  --parser RE       For a log: a regular expression with the groups host, clock
                    and event, such as
                    '(?<host>\S*) (?<clock>{.*})\n(?<event>.*)'
                    Default: the first line of the log, or a guess
  --delimiter RE    For a log: what separates its executions. The group trace
                    names them

Limits: 256 MB, 2 million events, 1,000 hosts, threads or services, and JSON
that is nested 100 levels deep.
`;
