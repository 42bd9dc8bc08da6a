<!-- The form of the chosen measure, or of the handover page alone. -->
<script lang="ts">
  import type { Standing } from '../referral/standing'
  import { languages, session } from '../shell/kit'
  import Act from './Act.svelte'
  import type { Choice, FollowUpForm } from './followup.svelte'
  import { isHarmless } from './offers'
  import { t } from './words'

  let { record, form, choice }: { record: Standing; form: FollowUpForm; choice: Choice } = $props()
  const isPrint = $derived(choice === 'print')
  const isOnWord = $derived(form.isOnWord && record.instruction?.takes_word && choice !== 'escaped' && !isPrint)
  const isInDoubt = $derived(record.instruction?.needs_owner || record.instruction?.asks_call || !session.me?.stamp.connected)
  const label = $derived(isPrint ? 'handover.print' : form.savesAndPrints ? 'follow.print' : 'follow.save')
</script>

<Act title={t(choice === 'print' ? 'handover.sheet' : `measure.${choice}`)} label={t(label)} isBusy={form.busy} problem={form.problem}
  ignoresEnter={!isPrint} save={() => form.save(record)} cancel={() => form.choose('', record)}>
  <p class="hint">{t(choice === 'print' || isHarmless(choice) ? `follow.cost.${choice}` : 'follow.cost')}</p>
  {#if isPrint || choice === 'handed_over'}
    {#if record.instruction?.order === 'release'}<p>{t('handover.ended')}</p>{/if}
    <div class="fields">
      <label class="recipient">{t('handover.recipient')}<input bind:value={form.recipient} maxlength="200" /></label>
      <label>
        {t('handover.language')}
        <select bind:value={form.language}>
          {#each Object.entries(languages) as [code, name] (code)}<option value={code} lang={code}>{name}</option>{/each}
        </select>
      </label>
    </div>
  {/if}
  {#if isOnWord}
    <label>{t('custody.whose')}<input bind:value={form.orderedBy} maxlength="200" /></label>
    <p class="hint">{t('custody.alone.hint')}</p>
  {:else if isInDoubt && !isPrint && !isHarmless(choice)}
    <label class="check"><input type="checkbox" bind:checked={form.ownerAgreed} /> {t('follow.checked')}</label>
    {#if record.instruction?.asks_call && !record.instruction.needs_owner && !form.ownerAgreed}<p class="hint">{t('follow.uncalled')}</p>{/if}
  {/if}
</Act>

<style>
  .fields { display: flex; flex-wrap: wrap; gap: var(--gap); }
  .fields label { flex: 1 1 9rem; display: grid; gap: .2rem; }
  .fields .recipient { flex: 4 1 14rem; }
</style>
