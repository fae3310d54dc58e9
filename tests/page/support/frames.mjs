// Without a GPU, a run that plays at 60 frames a second takes most of a core, even while its test only waits.

/**
 * Limits animation loops to about 12 frames a second, as on a slow computer. This is an init script: it runs in the
 * page. A single frame is not delayed, since the page uses those to move the focus and to measure.
 */
export function limitFrameRate() {
  // The page counts a frame as at most 100 ms, so a longer delay would slow the run down.
  const DELAY_MS = 70;
  const request = window.requestAnimationFrame;
  const pending = new Set();
  let lastId = 0;
  let isInFrame = false;
  window.requestAnimationFrame = (callback) => {
    const id = ++lastId;
    pending.add(id);
    const run = (at) => {
      if (!pending.delete(id)) return;
      isInFrame = true;
      try {
        callback(at);
      } finally {
        isInFrame = false;
      }
    };
    if (isInFrame) setTimeout(() => request(run), DELAY_MS);
    else request(run);
    return id;
  };
  window.cancelAnimationFrame = (id) => void pending.delete(id);
}
