/** Returns the place to which a key moves in a row or a column of choices, or undefined for any other key. */
export function findPlace(key: string, from: number, count: number, direction: 'row' | 'column'): number | undefined {
  const [back, forth] = direction === 'row' ? ['ArrowLeft', 'ArrowRight'] : ['ArrowUp', 'ArrowDown']
  return { [back]: (from + count - 1) % count, [forth]: (from + 1) % count, Home: 0, End: count - 1 }[key]
}
