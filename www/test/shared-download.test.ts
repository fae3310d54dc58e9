import { expect, test } from "vitest";
import { SharedDownload } from "../src/engine/shared-download.js";

/** A download of four bytes. The test sends the answer to each attempt. */
function setUp() {
  const attempts: { signal: AbortSignal; answer: WritableStreamDefaultWriter }[] = [];
  const download = new SharedDownload("the file", 4, (read, signal) => {
    const { readable, writable } = new TransformStream();
    attempts.push({ signal, answer: writable.getWriter() });
    return read(new Response(readable));
  });
  const send = async (...sizes: number[]) => {
    for (const size of sizes) await attempts.at(-1)?.answer.write(new Uint8Array(size));
    await attempts.at(-1)?.answer.close();
  };
  return { attempts, download, send };
}

test("callers share one download, which goes on when one of them cancels", async () => {
  const { attempts, download, send } = setUp();
  const fractions: number[] = [];
  const staying = download.get({ progress: (fraction) => fractions.push(fraction) });
  await expect(download.get({ signal: AbortSignal.abort() })).rejects.toThrow("cancelled");
  expect(attempts[0]?.signal.aborted).toBe(false);
  await send(1, 3);
  expect(await staying).toBe(await download.get({}));
  expect(fractions).toEqual([0, 0.25, 1]);
  expect(attempts).toHaveLength(1);
});

test("a download that was cancelled, broke off or was too short is tried again", async () => {
  const { attempts, download, send } = setUp();
  const controller = new AbortController();
  await expect(Promise.all([download.get({ signal: controller.signal }), controller.abort()])).rejects.toThrow(
    "cancelled",
  );
  expect(attempts[0]?.signal.aborted).toBe(true);
  await expect(Promise.all([download.get({}), attempts[1]?.answer.abort()])).rejects.toThrow("incomplete");
  await expect(Promise.all([download.get({}), send(3)])).rejects.toThrow("incomplete");
  const [file] = await Promise.all([download.get({}), send(4)]);
  expect(file.size).toBe(4);
});
