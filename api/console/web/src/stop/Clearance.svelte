<script lang="ts">
  import { Check } from 'lucide'
  import { session } from '../account/session.svelte'
  import { moment } from '../lib/words.svelte'
  import DateField from '../ui/DateField.svelte'
  import Icon from '../ui/Icon.svelte'
  import Problem from '../ui/Problem.svelte'
  import { ahead, type Opened } from './record.svelte'
  import { t } from './words'

  let { one }: { one: Opened } = $props()
  const form = $derived(one.clearance)
  const known = $derived(one.record?.clearance)
  const may = $derived(session.may('verdicts.decide'))

  function write(e: SubmitEvent) {
    e.preventDefault()
    void (known ? one.forget() : one.clear())
  }
</script>

{#snippet reason()}
  <div class="field">
    <label for="clear-reason">{t('clear.reason')}</label>
    <input id="clear-reason" bind:value={form.reason} required minlength="10" maxlength="300" autocomplete="off" aria-describedby="clear-reason-more" />
    <p class="hint" id="clear-reason-more">{t('clear.reason.hint')}</p>
  </div>
{/snippet}

<section class="clearance" aria-labelledby="clear-title">
  <h3 id="clear-title">{t('clear.title')}</h3>
  {#if known}
    <p class="fine"><Icon of={Check} /> {t(known.misused_identity ? 'clear.known.misused' : 'clear.known', { n: known.documents, time: moment(known.until) })}</p>
    <p class="hint">« {known.reason} »</p>
    {#if known.barred}<p class="problem">{t('clear.barred')}</p>{/if}
    {#if known.unconfirmed}<p class="problem">{t('clear.unconfirmed')}</p>{/if}
  {:else}
    <p>{t('clear.why')}</p>
  {/if}
  {#if may && !form.open}
    <button type="button" onclick={() => (form.open = true)}>{t(known ? 'clear.forget' : 'clear.remember')}</button>
  {:else if may}
    <form onsubmit={write}>
      {#if !known}
        <div class="field">
          <label for="clear-documents">{t('clear.documents')}</label>
          <textarea id="clear-documents" rows="2" bind:value={form.documents} required maxlength="170" autocomplete="off" autocapitalize="characters" spellcheck="false" aria-describedby="clear-documents-more"></textarea>
          <p class="hint" id="clear-documents-more">{t('clear.documents.hint')}</p>
        </div>
        <div class="field">
          <label for="clear-until">{t('clear.until')}</label>
          <DateField id="clear-until" bind:value={form.until} min={ahead(1)} max={ahead(365)} required />
        </div>
        <label class="check"><input type="checkbox" bind:checked={form.misused} aria-describedby="clear-misused-more" /> {t('clear.misused')}</label>
        <p class="hint" id="clear-misused-more">{t('clear.misused.hint')}</p>
      {/if}
      {@render reason()}
      <Problem of={form.problem} />
      <div class="row">
        <button type="button" onclick={() => (form.open = false)}>{t('clear.cancel')}</button>
        <button class="main" aria-disabled={form.busy}>{t(known ? 'clear.forget' : 'clear.go')}</button>
      </div>
    </form>
  {/if}
</section>
