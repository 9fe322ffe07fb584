/** A vertex of a directed acyclic graph. Parents that are not in the graph are ignored. */
export interface Vertex { id: string; parents: string[] }
export interface Cell { column: number; row: number }

/**
 * Places each vertex in a column to the right of its parents. Unconnected parts lie below each other, in the order of
 * their first vertices. The vertices of a cycle, and all that follow them, are omitted.
 */
export function layers(vertices: Vertex[]): Map<string, Cell> {
  const parents = new Map(vertices.map((vertex) => [vertex.id, vertex.parents]));
  const children = new Map([...parents.keys()].map((id): [string, string[]] => [id, []]));
  parents.forEach((all, id) => {
    const known = [...new Set(all)].filter((parent) => children.has(parent));
    parents.set(id, known);
    known.forEach((parent) => children.get(parent)?.push(id));
  });
  const cells = new Map<string, Cell>();
  const seen = new Set<string>();
  let top = 0;
  for (const start of parents.keys()) {
    if (!seen.has(start)) {
      // Iterating a set also visits what is added meanwhile.
      const part = new Set([start]);
      for (const id of part) {
        seen.add(id);
        [...parents.get(id) ?? [], ...children.get(id) ?? []].forEach((other) => part.add(other));
      }
      top = place([...part], top);
    }
  }
  return cells;

  /** Returns the first free row below the part. */
  function place(part: string[], first: number): number {
    const waiting = new Map(part.map((id) => [id, parents.get(id)?.length ?? 0]));
    const wanted = (id: string): number =>
      Math.min(...(parents.get(id) ?? []).map((parent) => cells.get(parent)?.row ?? first), Infinity);
    let bottom = first;
    let layer = part.filter((id) => waiting.get(id) === 0);
    for (let column = 0; layer.length > 0; column++) {
      const next: string[] = [];
      let row = first;
      for (const id of column === 0 ? layer : layer.sort((a, b) => wanted(a) - wanted(b))) {
        row = column === 0 ? row : Math.max(row, wanted(id));
        cells.set(id, { column, row: row++ });
        for (const child of children.get(id) ?? []) {
          waiting.set(child, (waiting.get(child) ?? 0) - 1);
          if (waiting.get(child) === 0) {
            next.push(child);
          }
        }
      }
      bottom = Math.max(bottom, row);
      layer = next;
    }
    return bottom;
  }
}
