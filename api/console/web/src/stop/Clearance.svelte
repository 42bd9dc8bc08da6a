<!-- Keeps an entry from stopping an innocent traveller again, or takes that back. Where that cannot be done, it says why. -->
<script lang="ts">
  import { ShieldCheck, ShieldOff } from 'lucide'
  import { advice, Icon, Line, moment, type Schemas, session } from '../shell/kit'
  import Actions from '../ui/Actions.svelte'
  import DateField from '../ui/DateField.svelte'
  import Act from './Act.svelte'
  import { ahead, type Opened } from './record.svelte'
  import { t } from './words'

  let { one, record }: { one: Opened; record: Schemas['Adjudication'] } = $props()
  const form = $derived(one.clearance)
  const known = $derived(record.clearance)

  function open() {
    one.closeActs()
    form.open = true
  }
</script>

{#if known}
  <Line tone="good" icon={ShieldCheck}>
    {t(known.misused_identity ? 'clear.known.misused' : 'clear.known', { n: known.documents, time: moment(known.until) })}
    <q><bdi>{known.reason}</bdi></q>
  </Line>
  {#if known.barred}<Line tone="warn">{t('clear.barred')}</Line>{/if}
  {#if known.unconfirmed}<Line tone="warn">{t('clear.unconfirmed')}</Line>{/if}
{/if}
{#if !session.may('verdicts.decide')}
  {#if !known}<Line icon={ShieldOff}>{t('clear.role')}</Line>{/if}
{:else if !known && !record.instruction?.can_clear}
  <Line icon={ShieldOff}>{record.cannot_clear ? advice(record.cannot_clear) : t('clear.changed')}</Line>
{:else if !form.open}
  <Actions>
    <button type="button" class={{ quiet: known }} onclick={open}>
      {#if known}{t('clear.forget')}{:else}<Icon of={ShieldCheck} />{t('clear.remember')}{/if}
    </button>
  </Actions>
{:else}
  <Act title={t(known ? 'clear.forget' : 'clear.title')} label={t(known ? 'clear.forget' : 'save')} isBusy={form.busy}
    problem={form.problem} save={() => (known ? one.forget() : one.clear())} cancel={() => one.closeActs()}>
    {#if !known}
      <p>{t('clear.why')}</p>
      <div class="field">
        <label for="clear-documents">{t('clear.documents')}</label>
        <textarea id="clear-documents" rows="2" bind:value={form.documents} required maxlength="170" autocapitalize="characters"
          spellcheck="false" aria-describedby="clear-documents-more"></textarea>
        <p class="hint" id="clear-documents-more">{t('clear.documents.hint')}</p>
      </div>
      <div class="field">
        <label for="clear-until">{t('clear.until')}</label>
        <DateField id="clear-until" bind:value={form.until} min={ahead(1)} max={ahead(365)} required />
      </div>
      <label class="check">
        <input type="checkbox" bind:checked={form.misused} aria-describedby="clear-misused-more" /> {t('clear.misused')}
      </label>
      <p class="hint" id="clear-misused-more">{t('clear.misused.hint')}</p>
    {/if}
    <div class="field">
      <label for="clear-reason">{t('why.reason')}</label>
      <input id="clear-reason" bind:value={form.reason} required minlength="10" maxlength="300" aria-describedby="clear-reason-more" />
      <p class="hint" id="clear-reason-more">{t('clear.reason.hint')}</p>
    </div>
  </Act>
{/if}
