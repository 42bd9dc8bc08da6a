import { timeOfDay } from '../lib/words.svelte'
import { lang, type Schemas, t } from '../office/kit'

type Post = Schemas['PostActivity']

export const measures = ['searches', 'leads', 'referrals', 'hits'] as const
export type Measure = (typeof measures)[number]

/** Writes a count of a post: as it is, as a lower bound, or as unknown. */
export function formatCount(post: Post, measure: Measure, counts = post.total): string {
  const n = counts[measure]
  if (n === undefined) return t('today.unknown')
  const complete = measure === 'searches' || measure === 'leads' ? post.searches_complete : post.verdicts_complete
  return (complete ? '' : '≥\u00a0') + n.toLocaleString(lang())
}

/** Writes when an hour of the day starts, on the device's clock. */
export const formatHour = (day: Schemas['Today'], hour: number) => timeOfDay(Date.parse(day.since) + hour * 3_600_000).slice(0, 5)

/** Finds a post by its name. null stands for all posts together. */
export const findPost = (day: Schemas['Today'], name: string | null) => day.posts.find((p) => (p.post ?? '') === name) ?? day.all

export const namePost = (day: Schemas['Today'], post: Post) => (post === day.all ? t('post.all') : post.post || t('status.nopost'))

export const listBars = (day: Schemas['Today'], post: Post, measure: Measure) =>
  post.hours.map((counts, hour) => ({ label: formatHour(day, hour), value: counts[measure] }))
