// A function adds a method to a promise and returns it, which an await would prevent. One that keeps the promise has missed its result.
async function download() {
  await null;
  return { size: 1 };
}

function beginDownload(controller) {
  const transfer = download();
  transfer.cancel = () => controller.abort();
  return transfer;
}

function labelDownload() {
  const file = download(); // finds: not-awaited: download() is not awaited: its promise is used instead of its result.
  file.label = 'report';
}

function describeDownload() {
  const file = download(); // finds: not-awaited: download() is not awaited: its promise is used instead of its result.
  file.label = `${file.size} bytes`;
  return file;
}

function growDownload() {
  const file = download(); // finds: not-awaited: download() is not awaited: its promise is used instead of its result.
  file.size += 1;
  return file;
}

describeDownload();
growDownload();
beginDownload(new AbortController());
labelDownload();
await new Promise((resolve) => setImmediate(resolve));
