<!-- Another administrator accepts or refuses a change. -->
<script lang="ts">
  import { Act, answer, api, colon, Shown, startReading, t } from '../../office/kit'
  import Effect from './Effect.svelte'

  let { number: change, done, close }: { number: number; done: () => Promise<void>; close: () => void } = $props()
  let accept = $state(false)
  const detail = startReading((consistency) =>
    answer(api.GET('/v1/name-families/changes/{change}', { params: { path: { change }, query: { consistency } } })))
  const body = $derived({ accept, revision: detail.value?.preview?.revision ?? 0 })
</script>

<Act label={t('family.review')} go={t(accept ? 'accept' : 'family.refuse')} asksReason {body} {done} {close}
  send={({ header, reason, signal }) => answer(api.POST('/v1/name-families/changes/{change}/review', {
    params: { path: { change }, header }, body: { ...body, reason }, signal,
  }))}>
  <Shown of={detail}>
    {#snippet children(d)}
      <p><strong><bdi>{(d.change.spellings ?? []).join(', ')}</bdi></strong></p>
      <p>{t('family.source')}{colon()}<bdi>{d.change.source}</bdi></p>
      {#if d.preview}<Effect of={d.preview} />{/if}
    {/snippet}
  </Shown>
  <label class="check"><input type="checkbox" bind:checked={accept} /> {t('family.agree')}</label>
</Act>
