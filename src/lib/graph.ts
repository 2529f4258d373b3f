// Order of things that come after other things: components, failure rules.
//
// It keeps the given order wherever the dependencies leave a choice, so that plans and logs read the
// same every time. Names in `after` that are not nodes are ignored (a component that is not deployed).
// A cycle is an error that names it: a → b → a.

export class CycleError extends Error {
  readonly cycle: readonly string[];

  constructor(cycle: readonly string[]) {
    super(`these depend on each other in a circle: ${cycle.join(' → ')}`);
    this.name = 'CycleError';
    this.cycle = cycle;
  }
}

/** Every node after all that `after` names for it. Throws CycleError. */
export function topologicalOrder(
  nodes: readonly string[],
  after: (node: string) => readonly string[],
): readonly string[] {
  const known = new Set(nodes);
  const before = new Map([...known].map((node) => [node, after(node).filter((other) => known.has(other))] as const));
  const order: string[] = [];
  const done = new Set<string>();
  for (const root of known) {
    // Depth first with a stack of its own: long chains must not exhaust the call stack.
    const path: { readonly node: string; next: number }[] = done.has(root) ? [] : [{ node: root, next: 0 }];
    const onPath = new Set(path.map(({ node }) => node));
    for (let top = path.at(-1); top !== undefined; top = path.at(-1)) {
      const dependency = before.get(top.node)?.[top.next++];
      if (dependency === undefined) {
        order.push(top.node);
        done.add(top.node);
        onPath.delete(top.node);
        path.pop();
      } else if (onPath.has(dependency)) {
        const names = path.map(({ node }) => node);
        throw new CycleError([...names.slice(names.indexOf(dependency)), dependency].toReversed());
      } else if (!done.has(dependency)) {
        path.push({ node: dependency, next: 0 });
        onPath.add(dependency);
      }
    }
  }
  return order;
}
