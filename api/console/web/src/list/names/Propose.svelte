<script lang="ts">
  import { answer, api, Ask, Input, type Schemas, Sending, t } from '../../office/kit'
  import Effect from './Effect.svelte'

  let { done, close }: { done: () => Promise<void>; close: () => void } = $props()
  const sending = new Sending()
  const form = $state({ kind: 'add', part: 'surname', spellings: '', family: '', change: '', source: '', justification: '', shared: false })
  const { kind, part, spellings, family, change, source, justification, shared } = $derived(form)
  let seen = $state.raw<{ of: string; preview: Schemas['FamilyPreview'] } | null>(null)

  const body = $derived({
    kind: kind as Schemas['FamilyChangeKind'], source: source.trim(), justification: justification.trim(), allow_shared: shared,
    ...(kind !== 'withdraw' && { spellings: spellings.split(/[\s,;]+/).filter(Boolean) }), ...(kind === 'add' && { part: part as Schemas['FamilyPart'] }),
    ...(kind === 'extend' && { family: family.trim() }), ...(kind === 'withdraw' && { change: Number(change) }),
  })
  // What was seen is decided on, nothing else.
  const ready = $derived(seen?.of === JSON.stringify(body))

  async function propose() {
    const of = JSON.stringify(body)
    const dry_run = !ready
    const got = await sending.run([of, dry_run], (key, signal) => answer(api.POST('/v1/name-families/changes', { params: { header: { 'Idempotency-Key': key } }, body: { ...body, dry_run }, signal })))
    if (!got) return false
    if (got.dry_run) {
      seen = { of, preview: got.preview }
      return false
    }
    void done()
    return true
  }
</script>

<Ask title={t('family.propose')} go={t(ready ? 'family.propose' : 'family.try')} {sending} submit={propose} {close}>
  <Input label={t('staff.change')} at="/kind" bind:value={form.kind}
    options={(['add', 'extend', 'withdraw'] as const).map((k) => [k, t(`family.kind.${k}`)])} />
  {#if kind === 'add'}<Input label={t('family.part')} at="/part" bind:value={form.part}
    options={(['surname', 'given'] as const).map((k) => [k, t(`family.${k}`)])} />{/if}
  {#if kind === 'extend'}<Input label={t('family.known')} at="/family" bind:value={form.family} maxlength={60} />{/if}
  {#if kind === 'withdraw'}<Input label={t('family.number')} at="/change" bind:value={form.change} inputmode="numeric" />
  {:else}<Input label={t('family.spellings')} at="/spellings" bind:value={form.spellings}
    spellcheck="false" hint={t('family.spellings.hint')} />{/if}
  <Input label={t('family.source')} at="/source" bind:value={form.source} maxlength={1000} hint={t('family.source.hint')} />
  <Input label={t('family.why')} at="/justification" bind:value={form.justification} maxlength={1000} hint={t('reason.hint')} />
  {#if kind !== 'withdraw'}<label class="check"><input type="checkbox" bind:checked={form.shared} /> {t('family.shared')}</label>{/if}
  {#if ready && seen}<Effect of={seen.preview} />{/if}
</Ask>
