<script lang="ts">
  import type { Schemas } from '../api'
  import { to } from '../route.svelte'
  import { colon, listed, moment } from '../words.svelte'
  import { nameAccount, nameStatus, nameSubject } from './names'
  import { t } from './words'

  let { of: a, open }: { of: Schemas['Adjudication']; open: boolean } = $props()
  const subject = $derived(nameSubject(a))
  const task = $derived.by(() => {
    if (a.status !== 'possible') return nameStatus(a)
    if (a.discreet) return t('queue.discreet.short')
    return a.action && !a.document ? t('card.action') + colon() + t(`action.${a.action}`) : t('queue.examine')
  })
  const evidence = $derived(a.carried_by.length ? colon() + listed(a.carried_by.map((k) => t(`kind.${k}`))) : '')
</script>

<a class="entry" href={to('second', a.id)} aria-current={open ? 'true' : undefined}>
  {#if subject}<strong class="subject"><bdi>{subject}</bdi></strong>{/if}
  <strong>{task}</strong>
  <span>
    {t('queue.by', { post: a.post || t('status.nopost'), officer: nameAccount(a.searched_by, a.searched_by_login) })},
    {moment(a.searched_at)}
  </span>
  <span class="hint">{t(`card.band.${a.band}`)}{evidence}</span>
  {#if a.discreet}<span class="mark"><span aria-hidden="true">▲</span> {t('queue.discreet')}</span>{/if}
  {#if a.awaits}<span class="mark"><span aria-hidden="true">▲</span> {t('queue.awaits')}</span>{/if}
  {#if a.status === 'confirmed' && !a.follow_ups?.length}<span class="mark">{t('follow.missing')}</span>{/if}
</a>
