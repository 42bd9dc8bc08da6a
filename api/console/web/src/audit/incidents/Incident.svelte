<script lang="ts">
  import { Act, answer, api, clearTyped, Input, keepTyped, t } from '../../office/kit'

  let { done, close }: { done: () => Promise<void>; close: () => void } = $props()
  // As the field wants it: by this device's clock, without its zone.
  const here = new Date(Date.now() - new Date().getTimezoneOffset() * 60_000).toISOString().slice(0, 16)
  const typed = keepTyped('incident', () => ({ title: '', known: '', text: '' }))
  typed.known ||= here

  const body = $derived({
    title: typed.title.trim(), text: typed.text.trim(), known_at: typed.known && new Date(typed.known).toISOString(),
  })
</script>

<Act label={t('incidents.add')} go={t('save')} {body} {done} close={() => (clearTyped(typed), close())}
  send={({ header, signal }) => answer(api.POST('/v1/incidents', { params: { header }, body, signal }))}>
  <Input label={t('incident.what')} at="/title" bind:value={typed.title} maxlength={200} hint={t('incident.what.hint')} />
  <Input label={t('incident.known')} at="/known_at" type="datetime-local" bind:value={typed.known} hint={t('incident.known.hint')} />
  <Input label={t('incident.text')} at="/text" rows={4} bind:value={typed.text} maxlength={4000} hint={t('incident.text.hint')} />
</Act>
