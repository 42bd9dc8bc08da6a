<script lang="ts">
  import { advice, age, Banner, begin, colon, country, Icon, moment, Problem, session, word } from '../shell/kit'
  import Progress from '../ui/Progress.svelte'
  import { looks, openStates, type State, states } from './passenger.svelte'
  import Row from './Row.svelte'
  import { screening } from './screening.svelte'
  import { t } from './words'

  let { result }: { result: NonNullable<typeof screening.result> } = $props()
  const listGroup = (state: State) => screening.passengers.filter((passenger) => passenger.state === state)
  const rest = $derived(listGroup('none'))
  const next = $derived((listGroup('ordered')[0] ?? screening.open[0])?.toWork)
  /** Thousands of travellers without a lead are only drawn, and printed, for somebody who asks. */
  let showsRest = $state(false)

  /** The lines that say what to do, the most urgent first. "No lead" stands alone, and only when everybody was screened. */
  const summary = $derived.by((): { group: keyof typeof looks; text: string }[] => {
    const lines = (['ordered', ...openStates, 'waiting'] as const).flatMap((group) => {
      const n = listGroup(group).length
      return n ? [{ group, text: t(`manifest.summary.${group}`, { n }) }] : []
    })
    if (screening.running) return lines
    if (screening.missing) return [...lines, { group: 'not_screened', text: t('manifest.summary.partial') }]
    const text = listGroup('done').length ? t('manifest.summary.done') : t('lead.title', { n: 0 })
    return lines.length ? lines : [{ group: 'done', text }]
  })
  const subject = $derived([screening.file?.name, ...(result.transport ?? []), t('manifest.travellers', { n: result.persons })])

  /** The officer is being asked whether the passengers who are still open may be lost. */
  let asksToLeave = $state(false)
  function leave() {
    screening.clear()
    begin()
  }
</script>

<p class="subject"><bdi>{subject.filter(Boolean).join(' · ')}</bdi></p>
{#if screening.running}
  <Progress text={t('manifest.progress', { done: screening.progress, all: result.persons })} done={screening.progress}
    total={result.persons} stop={() => screening.stop()} />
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
{:else if screening.obstacle}
  <p class="problem" role="alert"><Icon /> {t(`manifest.${screening.obstacle}`)}</p>
{:else}
  <Problem of={screening.problem} />
{/if}
{#if result.stamp.paused?.length}
  <p class="problem"><Icon /> {t('status.paused', { countries: result.stamp.paused.map(country).join(', ') })}</p>
{/if}
{#if !result.stamp.connected}
  <p class="problem"><Icon /> {t('manifest.cut', { age: age(result.stamp.age_ms) })}</p>
{/if}
{#each result.warnings as warning, i (i)}<p class="problem"><Icon /> {advice(warning.advice)}</p>{/each}

{#each states.filter((state) => state !== 'none') as state (state)}
  {const passengers = $derived(listGroup(state))}
  {#if passengers.length}
    <h2>{t(`manifest.state.${state}`)} ({passengers.length})</h2>
    <ul class="cards travellers {state}">{#each passengers as passenger (passenger)}<Row {passenger} />{/each}</ul>
  {/if}
{/each}
{#if rest.length}
  <details bind:open={showsRest}>
    <summary>{t('manifest.state.none')} ({rest.length})</summary>
    {#if showsRest}<ul class="cards travellers">{#each rest as passenger (passenger)}<Row {passenger} />{/each}</ul>{/if}
  </details>
{/if}
{#if result.columns}
  <details class="columns">
    <summary>{t('manifest.columns')}</summary>
    <ul>
      {#each result.columns as { header, field }, i (i)}
        <li><bdi>{header}</bdi>{colon()}{field ? word('manifest.field', field, word('kind', field)) : t('manifest.column.unused')}</li>
      {/each}
    </ul>
  </details>
{/if}

<p class="compared">{t('manifest.papers')} {t('lead.notice')}</p>
<p class="hint id">{t('manifest.record', { at: moment(screening.startedAt), who: session.me?.name ?? '', id: result.id })}</p>
{#if !screening.running}
  <div class="actions">
    <button type="button" onclick={() => print()}>{t('print')}</button>
    <button type="button" class={{ main: !next && screening.missing }} onclick={() => screening.start(true)}>{t('manifest.again')}</button>
    <button type="button" class={{ main: !next && !screening.missing }}
      onclick={() => (screening.open.length || screening.missing ? (asksToLeave = true) : leave())}>{t('manifest.another')}</button>
  </div>
  {#if next}<div class="go"><a class="button main" href={next.href} onclick={next.onclick}>{t('manifest.first')}</a></div>{/if}
{/if}

{#if asksToLeave}
  <dialog class="question" aria-labelledby="manifest-loss" onclose={() => (asksToLeave = false)} {@attach (element) => element.showModal()}>
    <h2 id="manifest-loss">{t('manifest.loss', { n: screening.open.length + screening.missing })}</h2>
    <p>{t('manifest.loss.more')} {listGroup('refer').length ? t('loss.skipped') : ''}</p>
    <form method="dialog"><button class="main">{t('loss.back')}</button></form>
    <button type="button" onclick={leave}>{t('loss.next')}</button>
  </dialog>
{/if}
