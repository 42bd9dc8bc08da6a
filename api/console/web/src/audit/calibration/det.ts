import { listed, number, type Schemas, t, word } from '../../office/kit'

type Report = Schemas['CalibrationReport']
export type Curve = Schemas['DetCurve']

/** A group of people as one says it, or all of them. */
export const group = (name?: string) => (name ? word('cohort', name) : t('cohort.all'))

/** On whom a calibration was measured, in words. */
export const cohort = (r: Report) => (r.groups.length ? listed(r.groups.map((g) => t('cohort.of', { name: group(g.name), n: number(g.persons) }))) : r.cohort)

/** Of each group the test with the most persons. */
export const folds = (r: Report) => [...new Set(r.folds.map((f) => f.group))].map((g) => r.folds.filter((f) => f.group === g).reduce((a, b) => (b.persons > a.persons ? b : a)))

/** The curve of each group; a file of an earlier release knows two points of each. */
export const curves = (r: Report): readonly Curve[] => (r.det?.length ? r.det : folds(r).map((f) => ({
  ...f, points: [{ fmr: 1e-3, fnmr: f.fnmr_at_fmr_1e3 }, { fmr: 1e-4, fnmr: f.fnmr_at_fmr_1e4 }],
})))

/** The share of mates that a group misses at a false match rate, between its points on log axes; beyond them that of the last one. */
export function missed({ points }: Curve, fmr: number): number {
  const after = points.findIndex((p) => p.fmr <= fmr)
  if (after < 1) return points.at(after)!.fnmr
  const [a, b] = [points[after - 1]!, points[after]!]
  return a.fnmr + (b.fnmr - a.fnmr) * (Math.log(fmr / a.fmr) / Math.log(b.fmr / a.fmr))
}

/** A small share as one in so many. */
export const oneIn = (share: number, none = '–') => (share > 0 ? t('figures.onein', { n: number(Math.round(1 / share)) }) : none)
export const ofHundred = (share: number) => number(Math.round(share * 1000) / 10)

/** 1, 2 and 5 times the powers of ten, from the last one below all values to the first one above. There are two at least. */
export function decades(values: number[]): number[] {
  const all = [-2, -1, 0, 1, 2].flatMap((ten) => [1, 2, 5].map((n) => Number((n * 10 ** ten).toPrecision(1))))
  const low = all.findLastIndex((n) => n <= Math.min(...values))
  const high = all.findIndex((n) => n >= Math.max(...values))
  const from = Math.max(0, values.length ? low : 3)
  return all.slice(from, Math.max(from + 2, high + 1))
}
