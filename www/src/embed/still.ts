// The picture of a cluster that has not started, with what the author has put into the element: a description, or a picture.

const SERVERS = 5;

/** The picture of a cluster that has not started, with what the author has put into the element. */
export function still(): HTMLElement {
  const box = document.createElement("div");
  box.className = "still";
  const places = Array.from({ length: SERVERS }, (_, i) => {
    const angle = (2 * Math.PI * i) / SERVERS;
    return { name: `S${i + 1}`, x: Math.round(130 + 90 * Math.sin(angle)), y: Math.round(110 - 80 * Math.cos(angle)) };
  });
  box.innerHTML = `<svg viewBox="0 0 260 210" aria-hidden="true">${places
    .map(({ name, x, y }) => `<circle cx="${x}" cy="${y}" r="21"/><text x="${x}" y="${y + 5}">${name}</text>`)
    .join("")}</svg><p><slot>A cluster of servers, which starts when it comes into view.</slot></p>`;
  return box;
}
