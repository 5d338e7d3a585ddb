// A store in an S3 bucket. The client takes its credentials, region and endpoint from the standard variables and files.

import { GetObjectCommand, ListObjectsV2Command, PutObjectCommand, S3Client } from '@aws-sdk/client-s3';
import { checkSize, type ObjectStore } from './objectStore.ts';

/** The client repeats a request that fails, but not one whose body is cut. */
const bodyAttempts = 3;

/** `root`: empty, or ends with `/`. */
export function openS3Store(Bucket: string, root: string): ObjectStore {
  const { env } = process;
  // Without other credentials, the client would ask the metadata service of EC2. The program has started, so it does not see this.
  env.AWS_EC2_METADATA_DISABLED ||= 'true';
  env.AWS_SDK_JS_NODE_VERSION_SUPPORT_WARNING_DISABLED = 'true';
  const client = new S3Client({
    // Not all servers know the newer checksums. The signature covers the content, and a trace has checksums of its own.
    requestChecksumCalculation: 'WHEN_REQUIRED',
    responseChecksumValidation: 'WHEN_REQUIRED',
    requestHandler: { connectionTimeout: 10_000, socketTimeout: 30_000 },
  });
  // Other servers than those of AWS rarely have a host name for each bucket. The client knows all places that can name such a server.
  const { endpointProvider } = client.config;
  client.config.endpointProvider = (params, context) =>
    endpointProvider({ ...params, ForcePathStyle: params.Endpoint !== undefined }, context);
  const options = (signal: AbortSignal | undefined): object => (signal === undefined ? {} : { abortSignal: signal });
  return {
    async put(key, Body, signal) {
      await client.send(new PutObjectCommand({ Bucket, Key: root + key, Body }), options(signal));
    },
    async get(key, maxBytes, signal) {
      for (let attempt = 1; ; attempt++) {
        const { Body, ContentLength = 0 } = await client.send(new GetObjectCommand({ Bucket, Key: root + key }), options(signal));
        checkSize(key, ContentLength, maxBytes);
        try {
          return await readBody(key, Body as AsyncIterable<Uint8Array>, maxBytes);
        } catch (error) {
          if (attempt === bodyAttempts || (error as NodeJS.ErrnoException).code !== 'ECONNRESET') throw error;
        }
      }
    },
    async *list(prefix, after, signal) {
      const range = { Bucket, Prefix: root + prefix, ...(after !== '' && { StartAfter: root + after }) };
      for (let ContinuationToken: string | undefined, isLast = false; !isLast; isLast = !ContinuationToken) {
        const page = await client.send(new ListObjectsV2Command({ ...range, ContinuationToken }), options(signal));
        for (const { Key } of page.Contents ?? []) if (Key?.startsWith(root)) yield Key.slice(root.length);
        ContinuationToken = page.IsTruncated ? page.NextContinuationToken : undefined;
      }
    },
    close: () => client.destroy(),
  };
}

async function readBody(key: string, body: AsyncIterable<Uint8Array>, maxBytes: number): Promise<Uint8Array> {
  const parts: Uint8Array[] = [];
  let bytes = 0;
  for await (const part of body) {
    bytes += part.length;
    checkSize(key, bytes, maxBytes);
    parts.push(part);
  }
  return Buffer.concat(parts);
}
