<!-- What happened in a stop: the search that raised the lead, the verdicts and the measures. -->
<script lang="ts">
  import { Search } from 'lucide'
  import Evidence from '../lead/Evidence.svelte'
  import { verdictIcons } from '../lead/verdict.svelte'
  import { colon, listed, moment, type Schemas, session, Tag } from '../shell/kit'
  import Custody from './Custody.svelte'
  import Event from './Event.svelte'
  import Events from './Events.svelte'
  import { nameAccount, nameStep } from './names'
  import type { Opened } from './record.svelte'
  import { t } from './words'

  type Step = Schemas['VerdictStep']
  let { one, record }: { one: Opened; record: Schemas['Adjudication'] } = $props()
  const kinds = $derived(record.carried_by.length ? colon() + listed(record.carried_by.map((kind) => t(`kind.${kind}`))) : '')
  const searcher = $derived(`${t('record.role.officer')} ${nameAccount(record.searched_by, record.searched_by_login)}`)
  const sign = (who: string, post: string | undefined, at: string) =>
    `${who}, ${t('queue.at', { post: post || t('status.nopost'), time: moment(at) })}`
  const nameAuthor = (step: Step) =>
    step.by === session.me?.id ? t('record.you') : `${t(`record.role.${step.role}`)} ${nameAccount(step.by, step.by_login)}`

  function explainEffect(step: Step): string {
    if (step.void) return t(step.given_on ? 'record.void.linked' : 'record.void')
    if (step.dissents) return t('record.dissents')
    return step.late && !step.splits && !step.free_again ? t('record.late') : ''
  }
</script>

<Events title={t('record.search')}>
  <Event icon={Search} what={t(`card.band.${record.band}`) + kinds} by={sign(searcher, record.post, record.searched_at)}>
    <Evidence persons={one.evidence} part="rest" />
  </Event>
</Events>
<Events title={t('record.steps')}>
  {#each record.steps as step, i (i)}
    <Event icon={verdictIcons[step.verdict]} what={record.object ? t('record.object') : nameStep(step, !!record.document)}
      by={sign(nameAuthor(step), step.post, step.at)} isVoid={step.void}>
      {#if step.grounds?.length}<p>{step.grounds.map((ground) => t(`ground.${ground}`)).join(' · ')}</p>{/if}
      {#if step.note}<p><q><bdi>{step.note}</bdi></q></p>{/if}
      {#if step.kept}<Tag>{t('record.kept')}</Tag>{/if}
      {#if explainEffect(step)}<Tag tone="warn">{explainEffect(step)}</Tag>{/if}
    </Event>
  {:else}
    <li class="hint">{t('record.nobody')}</li>
  {/each}
</Events>
<Custody steps={record.view?.custody} form={one.followUp} />
<p class="hint id">{t('record.until', { time: moment(record.keep_until) })} · {t('lead.query')} {record.query_id}</p>
