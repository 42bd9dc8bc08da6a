<script lang="ts">
  import Checks from '../../feed/Checks.svelte'
  import { Input, listActions, listCategories, t } from '../../office/kit'
  import { type Draft, safetyWarnings } from './draft.svelte'

  /** isShort leaves the longer texts to the page of the new entry. */
  let { draft, isShort }: { draft: Draft; isShort: boolean } = $props()
</script>

<div class="grid">
  <Input label={t('column.category')} at="/category" required bind:value={draft.category}
    options={[['', t('choose')], ...listCategories()]} />
  <Input label={t('column.action')} at="/action" required bind:value={draft.action} options={[['', t('choose')], ...listActions()]} />
  <Input label={t('column.offence')} at="/offence" required bind:value={draft.offence} maxlength={4000} />
  <Input label={t('column.case_reference')} at="/case_reference" required bind:value={draft.reference} maxlength={200} />
  <Input label={t('column.legal_basis')} at="/legal_basis" required bind:value={draft.basis} maxlength={4000} hint={t('edit.basis.hint')} />
  <Input label={t('column.contact')} at="/contact" bind:value={draft.contact} maxlength={200} hint={t('edit.contact.hint')} />
  <Input label={t('column.issued')} at="/issued" required bind:value={draft.issued} maxlength={100} />
  <Input label={t('column.review_by')} at="/review_by" required bind:value={draft.review} maxlength={100}
    onchange={() => draft.typed.readAhead('future_day', draft.review)} />
  <Input label={t('column.expires_at')} at="/expires_at" required bind:value={draft.expires} maxlength={100}
    onchange={() => draft.typed.readAhead('future_day', draft.expires)} />
</div>
<Checks legend={t('column.warnings')} all={safetyWarnings} name={(warning) => t(`entry.warning.${warning}`)} bind:ticked={draft.warnings} />
{#if !isShort}
  <Input label={t('column.caveats')} at="/caveats" rows={2} bind:value={draft.caveats} hint={t('edit.caveats.hint')} />
  <Input label={t('entry.facts')} at="/facts" rows={3} bind:value={draft.facts} maxlength={4000} hint={t('edit.facts.hint')} />
  <Input label={t('column.assessments')} at="/assessments" rows={3} bind:value={draft.assessments} maxlength={4000}
    hint={t('edit.assessments.hint')} />
{/if}
<label class="check"><input type="checkbox" bind:checked={draft.specimen} /> {t('edit.specimen')}</label>
