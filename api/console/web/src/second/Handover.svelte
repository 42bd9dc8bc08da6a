<script lang="ts">
  import { answer, api, Refused, Unreachable } from '../api'
  import { readEnding } from '../facts'
  import Problem from '../parts/Problem.svelte'
  import { languages } from '../words.svelte'
  import { printPage } from './print'
  import type { Opened } from './record.svelte'
  import { t } from './words'

  let { one }: { one: Opened } = $props()
  const id = $props.id()
  const form = $derived(one.handover)
  let busy = $state(false)
  let problem = $state.raw<unknown>(null)
  let printing: AbortController | undefined

  // The browser's own print command must not find a page that the record has outdated.
  const version = $derived([one.record?.place, readEnding(one.record), one.entry?.revision, one.correction.saves].join())
  $effect(() => {
    void version
    return () => printing?.abort()
  })

  async function send(e: SubmitEvent) {
    e.preventDefault()
    if (busy) return
    const query = { recipient: form.recipient.trim(), language: form.language }
    problem = query.recipient.length < 3 ? t('handover.recipient.short') : null
    if (problem) return
    printing?.abort()
    const { signal } = (printing = new AbortController())
    const params = { path: { adjudication: one.id }, query }
    busy = true
    try {
      await printPage(await answer(api.GET('/v1/adjudications/{adjudication}/handover', { params, parseAs: 'text', signal })), signal)
    } catch (e) {
      problem = signal.aborted ? t('handover.outdated') : explain(e)
      printing.abort()
    }
    busy = false
  }

  function explain(e: unknown) {
    if (e instanceof Refused) return e.problem.code === 'not_confirmed' ? t('handover.not_confirmed') : e
    return e instanceof Unreachable ? e : t('handover.failed')
  }
</script>

<form novalidate aria-labelledby={id} onsubmit={send}>
  <h3 {id}>{t('handover.title')}</h3>
  <p class="hint">{t(one.record?.instruction?.order === 'release' ? 'handover.ended' : 'handover.help')}</p>
  <div class="fields">
    <div class="recipient">
      <label for="{id}-to">{t('handover.recipient')}</label>
      <input id="{id}-to" bind:value={form.recipient} required maxlength="200" autocomplete="off" />
    </div>
    <div>
      <label for="{id}-language">{t('handover.language')}</label>
      <select id="{id}-language" bind:value={form.language}>
        {#each Object.entries(languages) as [code, name] (code)}<option value={code} lang={code}>{name}</option>{/each}
      </select>
    </div>
    <button aria-disabled={busy}>{t(busy ? 'app.starting' : 'handover.print')}</button>
  </div>
  <Problem of={problem} />
</form>

<style>
  form { margin: .6rem 0; padding: .5rem .8rem .8rem; border: 1px solid var(--line); border-radius: .6rem; }
  h3 { margin: 0; font-size: 1.1rem; color: var(--ink); }
  .fields { display: flex; flex-wrap: wrap; align-items: flex-end; gap: .6rem; }
  .recipient { flex: 1 1 14rem; }
  label { display: block; }
</style>
