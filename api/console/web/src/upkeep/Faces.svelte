<!-- Whether faces are searched, and the state of the stored photos. -->
<script lang="ts">
  import { Act, answer, api, Card, moment, Note, type Schemas, session, t, wordReason } from '../office/kit'
  import { readAdministrators } from './administrators'
  import Check from './stored/Check.svelte'
  import Reencoding from './stored/Reencoding.svelte'

  let { status, changed }: { status: Schemas['ClusterStatus']; changed: () => Promise<void> } = $props()
  const search = $derived(status.face_search)
  // Without any decision it is on.
  const isOn = $derived(!search || search.on === true)
  const step = $derived(isOn ? 'stop' : 'start')
  const progress = $derived(status.second_encoder?.reencoding)
  const alone = $derived(status.second_encoder ? status.gallery.templates : 0)
  const mayCheck = $derived(session.may('entries.write') && !status.home)
  const administrators = readAdministrators()
</script>

<Card title={t('faces.title')}>
  {#snippet aside()}
    {#if session.may('cluster.manage')}
      <Act label={t(`faces.${step}`)} help={t(`faces.${step}.help`)} asksReason done={changed}
        send={({ reason, signal }) => answer(api.PUT('/v1/face-search', { body: { on: !isOn, reason }, signal }))} />
    {/if}
  {/snippet}
  <Note tone={isOn ? 'good' : 'warn'}>{t(isOn ? 'faces.on' : 'faces.off')}</Note>
  {#await administrators then name}
    {#if search?.since}
      <p class="hint">{t('faces.since', { at: moment(search.since), by: name(search.by), reason: wordReason(search.reason) })}</p>
    {/if}
  {/await}
</Card>
{#if progress || alone || mayCheck}
  <Card title={t('stored.title')}>
    {#if alone}<Note>{t('stored.alone', { n: alone })}</Note>{/if}
    {#if progress}<Reencoding {progress} {changed} />{/if}
    {#if mayCheck}<Check />{/if}
  </Card>
{/if}
