const query = matchMedia('(min-width: 60rem)')
let isWide = $state(query.matches)
query.addEventListener('change', () => (isWide = query.matches))

/** Reports whether the window has room for two columns. */
export const hasTwoColumns = () => isWide
