<script lang="ts">
  import { country } from '../../words.svelte'
  import Input from '../parts/Input.svelte'
  import { t } from '../words'
  import { type Draft, safetyWarnings } from './draft.svelte'

  let { draft }: { draft: Draft } = $props()
  const categories = (['smuggler', 'trafficker', 'document_fraud', 'facilitator'] as const).map((c) => [c, t(`category.${c}`)] as const)
  const actions = (['locate', 'discreet_check', 'inquiry_check', 'specific_check', 'refuse', 'seize_document', 'arrest'] as const).map((a) => [a, t(`action.${a}`)] as const)
  const read = $derived(draft.releasable.toUpperCase().split(/[\s,;]+/).filter(Boolean).map(country).join(', '))
</script>

<Input label={t('entry.category')} at="/category" bind:value={draft.category} options={categories} />
<Input label={t('entry.action')} at="/action" bind:value={draft.action} options={[['', t('choose')], ...actions]} />
<fieldset>
  <legend>{t('entry.warnings')}</legend>
  <div class="grid">
    {#each safetyWarnings as warning (warning)}
      <label class="check"><input type="checkbox" value={warning} bind:group={draft.warnings} /> {t(`entry.warning.${warning}`)}</label>
    {/each}
  </div>
</fieldset>
<Input label={t('entry.contact')} at="/contact" bind:value={draft.contact} maxlength={200} hint={t('edit.contact.hint')} />
<Input label={t('entry.offence')} at="/offence" bind:value={draft.offence} maxlength={4000} />
<Input label={t('entry.basis')} at="/legal_basis" bind:value={draft.basis} maxlength={4000} hint={t('edit.basis.hint')} />
<Input label={t('entry.reference')} at="/case_reference" bind:value={draft.reference} maxlength={200} />
<div class="grid">
  <Input label={t('entry.issued')} at="/issued" type="date" bind:value={draft.issued} />
  <Input label={t('entry.review')} at="/review_by" type="date" bind:value={draft.review} />
  <Input label={t('entry.expires')} at="/expires_at" type="date" bind:value={draft.expires} />
</div>
<details open={!!(draft.facts || draft.assessments || draft.caveats || draft.releasable)}>
  <summary>{t('edit.more')}</summary>
  <Input label={t('entry.facts')} at="/facts" rows={3} bind:value={draft.facts} maxlength={4000} hint={t('edit.facts.hint')} />
  <Input label={t('entry.assessments')} at="/assessments" rows={3} bind:value={draft.assessments} maxlength={4000} hint={t('edit.assessments.hint')} />
  <Input label={t('entry.caveats')} at="/caveats" rows={2} bind:value={draft.caveats} hint={t('edit.caveats.hint')} />
  <Input label={t('entry.releasable')} at="/releasable_to" bind:value={draft.releasable} hint={read || t('edit.releasable.hint')} />
</details>
<label class="check"><input type="checkbox" bind:checked={draft.specimen} /> {t('edit.specimen')}</label>
