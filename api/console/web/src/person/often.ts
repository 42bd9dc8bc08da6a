import { age, number, t } from '../office/kit'

const day = 86_400_000

/** How often something happens that is expected so many times a day, in words that need no arithmetic. */
export function often(perDay: number) {
  if (perDay >= 1) return t('impact.daily', { n: number(Math.round(perDay)) })
  return perDay * 3650 < 1 ? t('impact.never') : t('impact.every', { age: age(day / perDay) })
}
