<script lang="ts">
  import { ArrowRight } from 'lucide'
  import { readWhy } from '../desk/request.svelte'
  import Why from '../desk/Why.svelte'
  import { answer, api, Banner, Problem, Refused, type Schemas, word } from '../shell/kit'
  import Finding from './Finding.svelte'
  import { t } from './words'

  const kinds = ['vehicle', 'boat', 'phone'] as const
  let kind = $state<Schemas['ObjectKind']>('vehicle')
  let value = $state('')
  /** The search for what the form shows now. Any change drops it, so that no answer stands beside another object. */
  let search = $state.raw<Promise<Schemas['Lead']>>()

  function submit(e: SubmitEvent) {
    e.preventDefault()
    search = answer(api.POST('/v1/match', { body: { ...readWhy(), objects: [{ kind, value }] } }))
  }
  const refusesValue = (e: unknown) => e instanceof Refused && e.problem.errors?.some((f) => f.pointer?.startsWith('/objects/'))
</script>

<main id="content" class="column">
  <h1 tabindex="-1">{t('objects.title')}</h1>
  <form onsubmit={submit} oninput={() => (search = undefined)} autocomplete="off">
    <div class="field">
      <label for="object-kind">{t('object.kind')}</label>
      <select id="object-kind" bind:value={kind}>{#each kinds as k (k)}<option value={k}>{t(`object.${k}`)}</option>{/each}</select>
    </div>
    <div class="field">
      <label for="object-value">{t(`object.value.${kind}`)}</label>
      <input id="object-value" bind:value required maxlength="80" inputmode={kind === 'phone' ? 'tel' : 'text'} spellcheck="false"
        dir="auto" />
      {#if kind === 'boat'}<p class="hint">{t('objects.boat.hint')}</p>{/if}
    </div>
    <Why />
    <button class={{ main: !search }}>{t('form.search')}</button>
  </form>
  <div aria-live="polite">
    {#if search}
      {#await search}
        <p>{t('form.searching')}</p>
      {:then lead}
        <div {@attach (result) => result.scrollIntoView({ block: 'nearest' })}>
          {#each lead.objects ?? [] as found (found.entry_id)}<Finding {found} />
          {:else}
            {#if lead.outcome === 'none'}<Banner icon={ArrowRight} tone="plain"><p>{t('objects.none')}</p></Banner>{/if}
          {/each}
          {#each lead.cues as cue (cue.code)}<Banner tone="warn"><p>{word('cue', cue.code, cue.reason)}</p></Banner>{/each}
          {#if lead.truncated}<p>{t('objects.more')}</p>{/if}
        </div>
      {:catch problem}
        {#if refusesValue(problem)}<p class="problem" role="alert">{t('objects.unreadable')}</p>{:else}<Problem of={problem} />{/if}
      {/await}
    {/if}
  </div>
</main>

<style>
  form { margin-bottom: var(--pad); }
</style>
