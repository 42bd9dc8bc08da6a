<script lang="ts">
  import { ArrowRight, CircleQuestionMark, type IconNode, TriangleAlert } from 'lucide'
  import { advice, age, Banner, begin, colon, country, Icon, moment, type Schemas, session, word } from '../shell/kit'
  import type { Tone } from '../ui/tone'
  import Row from './Row.svelte'
  import { screening } from './screening.svelte'
  import { findGroup, type Group, groups } from './travellers'
  import { t } from './words'

  let { result }: { result: Schemas['ManifestResult'] } = $props()
  const listGroup = (group: Group) => result.travellers.filter((traveller) => findGroup(traveller) === group)
  const rest = $derived(listGroup('none'))
  /** Thousands of travellers without a lead are only drawn, and printed, for somebody who asks. */
  let showsRest = $state(false)

  type Summed = Exclude<Group, 'warned'>
  const looks: Record<Summed, [IconNode, Tone]> = {
    refer: [TriangleAlert, 'danger'],
    not_screened: [TriangleAlert, 'warn'],
    need_more: [CircleQuestionMark, 'calm'],
    none: [ArrowRight, 'plain'],
  }
  /** The lines that say what to do, the most urgent first. "No lead" stands alone, and only when everybody was screened. */
  const summary = $derived.by((): { group: Summed; text: string }[] => {
    const lines = (['refer', 'not_screened', 'need_more'] as const).flatMap((group) => {
      const n = listGroup(group).length
      return n ? [{ group, text: t(`manifest.summary.${group}`, { n }) }] : []
    })
    if (screening.running) return lines
    if (screening.missing) return [...lines, { group: 'not_screened', text: t('manifest.summary.partial') }]
    return lines.length ? lines : [{ group: 'none', text: t('manifest.summary.none') }]
  })
  const subject = $derived([screening.file?.name, ...(result.transport ?? []), t('manifest.travellers', { n: result.persons })])

  /** What the officer chose to do, while they are asked whether alerts without a verdict may be lost. */
  let pending = $state.raw<(() => void) | null>(null)
  function leave(step: () => void, asked = false) {
    pending = screening.undecided.length && !asked ? step : null
    if (pending) return
    step()
    begin()
  }
</script>

<p class="subject"><bdi>{subject.filter(Boolean).join(' · ')}</bdi></p>
{#if screening.running}
  <div class="progress">
    <label>
      {t('manifest.progress', { done: result.travellers.length, all: result.persons })}
      <progress max={result.persons} value={result.travellers.length}></progress>
    </label>
    <button type="button" onclick={() => screening.stop()}>{t('manifest.stop')}</button>
  </div>
{/if}
<div role="status">
  {#if summary[0]}
    <Banner icon={looks[summary[0].group][0]} tone={looks[summary[0].group][1]}>
      <p class="lead-count">{summary[0].text}</p>
      {#each summary.slice(1) as { text } (text)}<p>{text}</p>{/each}
    </Banner>
  {/if}
</div>
{#if screening.missing && !screening.running}
  <p class="problem" role="alert"><Icon /> {t('manifest.missing', { n: screening.missing })}</p>
{/if}
{#if result.stamp.paused?.length}
  <p class="problem"><Icon /> {t('status.paused', { countries: result.stamp.paused.map(country).join(', ') })}</p>
{/if}
{#if !result.stamp.connected}
  <p class="problem"><Icon /> {t('manifest.cut', { age: age(result.stamp.age_ms) })}</p>
{/if}
{#each result.warnings as warning, i (i)}<p class="problem"><Icon /> {advice(warning.advice)}</p>{/each}

{#each groups.filter((group) => group !== 'none') as group (group)}
  {const travellers = $derived(listGroup(group))}
  {#if travellers.length}
    <h2>{t(`manifest.group.${group}`)} ({travellers.length})</h2>
    <ul class="cards travellers {group}">{#each travellers as traveller (traveller.position)}<Row {traveller} />{/each}</ul>
  {/if}
{/each}
{#if rest.length}
  <details bind:open={showsRest}>
    <summary>{t('manifest.group.none')} ({rest.length})</summary>
    {#if showsRest}<ul class="cards travellers">{#each rest as traveller (traveller.position)}<Row {traveller} />{/each}</ul>{/if}
  </details>
{/if}
{#if result.columns}
  <details class="columns">
    <summary>{t('manifest.columns')}</summary>
    <ul>
      {#each result.columns as { header, field }, i (i)}
        <li><bdi>{header}</bdi>{colon()}{field ? word('manifest.field', field) : t('manifest.column.unused')}</li>
      {/each}
    </ul>
  </details>
{/if}

<p class="compared">{t('manifest.papers')} {t('lead.notice')}</p>
<p class="hint id">{t('manifest.record', { at: moment(screening.startedAt), who: session.me?.name ?? '', id: result.id })}</p>
{#if !screening.running}
  <div class="actions">
    <button type="button" onclick={() => print()}>{t('manifest.print')}</button>
    {#if screening.missing}<button type="button" onclick={() => leave(() => screening.start())}>{t('manifest.again')}</button>{/if}
    <button type="button" onclick={() => leave(() => screening.clear())}>{t('manifest.another')}</button>
  </div>
{/if}

{#if pending}
  {const step = $derived(pending)}
  <dialog class="question" aria-labelledby="manifest-loss" onclose={() => (pending = null)} {@attach (element) => element.showModal()}>
    <h2 id="manifest-loss">{t('manifest.loss', { n: screening.undecided.length })}</h2>
    <p>{t('manifest.loss.more')} {t('loss.skipped')}</p>
    <form method="dialog"><button class="main">{t('loss.back')}</button></form>
    <button type="button" onclick={() => leave(step, true)}>{t('loss.next')}</button>
  </dialog>
{/if}
