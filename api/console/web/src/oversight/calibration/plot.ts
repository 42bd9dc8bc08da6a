/** Room around the drawing for what stands at the axes, in pixels. */
export const edge = { left: 46, right: 14, top: 12, bottom: 40 }

/** The forms that tell lines apart without colour, around 0,0. */
export const forms = ['M-5 -5h10v10h-10z', 'M0 -6l6.5 11h-13z', 'M0 -6.5l6.5 6.5l-6.5 6.5l-6.5 -6.5z', 'M-6 0a6 6 0 1 0 12 0a6 6 0 1 0 -12 0'] as const
export const dashes = ['none', '8 4', '3 4', '10 3 2 3'] as const

/** Round values from 0 to the highest one or a little beyond, at most five steps. */
export function steps(highest: number): number[] {
  const rough = Math.max(highest, 1) / 5
  const ten = 10 ** Math.floor(Math.log10(rough))
  const step = Math.max(1, [1, 2, 5, 10].map((n) => n * ten).find((s) => s >= rough)!)
  return Array.from({ length: Math.ceil(Math.max(highest, 1) / step) + 1 }, (_, i) => i * step)
}

/** 1, 2 and 5 times the powers of ten, from the last one below all values to the first one above; a span to draw in even for one value. */
export function decades(values: number[]): number[] {
  const all = [-2, -1, 0, 1, 2].flatMap((ten) => [1, 2, 5].map((n) => Number((n * 10 ** ten).toPrecision(1))))
  const low = all.findLastIndex((n) => n <= Math.min(...values))
  const high = all.findIndex((n) => n >= Math.max(...values))
  const from = Math.max(0, values.length ? low : 3)
  return all.slice(from, Math.max(from + 2, high + 1))
}
