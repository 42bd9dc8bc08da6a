<script lang="ts">
  import { answer, api } from '../../lib/api'
  import { once, over } from '../../office/once.svelte'
  import Ask from '../../office/parts/Ask.svelte'
  import Input from '../../office/parts/Input.svelte'
  import { Sending } from '../../office/send.svelte'
  import { t } from '../../office/words'

  let { done, close }: { done: () => Promise<void>; close: () => void } = $props()
  const sending = new Sending()
  // As the field wants it: by this device's clock, without its zone.
  const here = new Date(Date.now() - new Date().getTimezoneOffset() * 60_000).toISOString().slice(0, 16)
  const typed = once.incident
  typed.known ||= here

  async function add() {
    const body = { title: typed.title.trim(), text: typed.text.trim(), known_at: typed.known ? new Date(typed.known).toISOString() : '' }
    const got = await sending.run(body, (key, signal) => answer(api.POST('/v1/incidents', { params: { header: { 'Idempotency-Key': key } }, body, signal })))
    if (got) void done()
    return !!got
  }
</script>

<Ask title={t('incidents.add')} go={t('edit.save')} {sending} submit={add} close={() => (over('incident'), close())}>
  <Input label={t('incident.what')} at="/title" bind:value={typed.title} maxlength={200} hint={t('incident.what.hint')} />
  <Input label={t('incident.known')} at="/known_at" type="datetime-local" bind:value={typed.known} hint={t('incident.known.hint')} />
  <Input label={t('incident.text')} at="/text" rows={4} bind:value={typed.text} maxlength={4000} hint={t('incident.text.hint')} />
</Ask>
