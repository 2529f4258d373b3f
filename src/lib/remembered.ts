/** Asks `answer` once for each key. The answers stay for as long as the function that is returned. */
export function remembered<K, V>(answer: (key: K) => V): (key: K) => V {
  return keptIn(new Map<K, V>(), answer);
}

/** The same for an object that does not change. The answer stays for as long as the object. */
export function rememberedFor<K extends object, V>(answer: (key: K) => V): (key: K) => V {
  return keptIn(new WeakMap<K, V>(), answer);
}

interface Answers<K, V> {
  get(key: K): V | undefined;
  has(key: K): boolean;
  set(key: K, value: V): unknown;
}

function keptIn<K, V>(answers: Answers<K, V>, answer: (key: K) => V): (key: K) => V {
  return (key) => {
    const known = answers.get(key);
    if (known !== undefined || answers.has(key)) return known as V;
    const found = answer(key);
    answers.set(key, found);
    return found;
  };
}
