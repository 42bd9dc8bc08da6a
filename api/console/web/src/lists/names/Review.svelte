<script lang="ts">
  import { onMount } from 'svelte'
  import { answer, api, type Schemas } from '../../lib/api'
  import { colon } from '../../lib/words.svelte'
  import Ask from '../../office/parts/Ask.svelte'
  import Shown from '../../office/parts/Shown.svelte'
  import { Reading } from '../../office/read.svelte'
  import { Sending } from '../../office/send.svelte'
  import { t } from '../../office/words'
  import Effect from './Effect.svelte'

  /** Another administrator accepts or refuses a change. */
  type Props = { number: number; done: () => Promise<void>; close: () => void }
  let { number: change, done, close }: Props = $props()
  const sending = new Sending()
  let accept = $state(false)
  const detail = new Reading<Schemas['FamilyChangeDetail']>((consistency) => answer(api.GET('/v1/name-families/changes/{change}', { params: { path: { change }, query: { consistency } } })))
  onMount(() => detail.look())

  async function review(reason: string) {
    const body = { accept, reason, revision: detail.value?.preview?.revision ?? 0 }
    const got = await sending.run([change, body], (key, signal) => answer(api.POST('/v1/name-families/changes/{change}/review', { params: { path: { change }, header: { 'Idempotency-Key': key } }, body, signal })))
    if (got) void done()
    return !!got
  }
</script>

<Ask title={t('family.review')} go={t(accept ? 'family.accept' : 'family.refuse')} {sending} submit={review} {close} reason={t('reason')} hint={t('reason.hint')}>
  <Shown of={detail}>
    {#snippet children(d)}
      <p><strong><bdi>{(d.change.spellings ?? []).join(', ')}</bdi></strong></p>
      <p>{t('family.source')}{colon()}<bdi>{d.change.source}</bdi></p>
      {#if d.preview}<Effect of={d.preview} />{/if}
    {/snippet}
  </Shown>
  <label class="check"><input type="checkbox" bind:checked={accept} /> {t('family.agree')}</label>
</Ask>
